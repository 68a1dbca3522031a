"""Check a ballot book with Python's standard library alone.

    python -m voting.verify BOOK [--sheet TOTALS]        (or: python verify.py BOOK --sheet TOTALS)
    python -m voting.verify --joint JOINT [BOOK ...]     (several halls or weighted groups)

With the signed sheet of totals it checks that the book is the one whose SHA-256 the scrutineers signed, and that
counting its ballots again gives the figures and grades on the sheet. Exit status 0: valid, 1: not valid.
Without the sheet it can only check that the book is consistent: whoever changes a ballot can recompute every digest in
the book, but not the one on signed paper.

It reads every book that was ever written: ballot-book/5 (the grade with most votes),
ballot-book/4 (a veto), ballot-book/3 (criteria, scores, ranks and seats),
ballot-book/2, and ballot-book/1 of both earlier releases.

用法：python -m voting.verify 票册文件 --sheet 结果文件。请再与纸质报告单上印的摘要核对。
"""

import argparse
import hashlib
import io
import json
import re
import sys
from fractions import Fraction
from pathlib import Path
from typing import Any, NoReturn

from voting.count.joint import check_joint, joint_lines
from voting.count.rules import ABSTAIN, INVALID, count
from voting.count.statement import line_result, spec_of, subject_results

FIGURES = ("issued", "returned", "valid", "invalid")
TRACKER = re.compile(r"[2-9A-HJ-NP-Z]{10}(-[0-9]+)?")
SHEET_OF = {f"ballot-book/{number}": f"totals/{number}" for number in (1, 2, 3, 4, 5)}
PERCENT = re.compile(r"[0-9]+\.([0-9]+)")
MAX_SIZE = 256 * 1024 * 1024  # bytes; 20,000 ballots with 400 lines need two thirds of it
MAX_LISTED = 20  # errors
NOT_CHECKED = (
    "Not checked: whether the book holds what people cast. Each voter can look that up with the trackers. / "
    "未核验：票册是否就是大家投出的内容，这一点由投票人凭回执码查对"
)
NOT_CHECKED_BY_BALLOT = (
    "Not checked, because lines are not tied to each other: whether each single ballot kept to the rules, and which "
    "scores made which total. / 未核验（各行互不关联）：单张票是否符合规则，每个总分由哪些分项得分相加而成"
)
ONE_BOX = (
    "This is one box. If it was counted with other halls or groups, its grades and ranks are not the result: use "
    "--joint. / 本票册只是一个票箱；合并计票的，其等次、名次不是最终结果，请用 --joint 核验"
)
VOTE = ("poll", "round", "title", "scale", "rules", "due", "present", "printed")  # equal in book and sheet
FIRST_VOTE = ("session", "round", "title", "scale")  # the same in the first release
RESULT = {  # parts of the result of one question, each with the error when it differs
    "recused": ("other people leave the line blank", "回避人数不符"),
    "recused_absent": ("other recused people are absent", "回避人员缺席人数不符"),
    "grades": ("a fresh count gives other figures", "重新计票不符"),
    "abstain": ("a fresh count gives other abstentions", "弃权票数不符"),
    "invalid": ("a fresh count gives other invalid lines", "无效票数不符"),
    "bases": ("the bases do not follow from the figures", "各项基数不符"),
    "base": ("not the base that the rule names", "百分比基数不符"),
    "percent": ("a percentage does not fit its count", "百分比与票数不符"),
    "criterion": ("not the criterion that the rules name", "测评项目不符"),
    "scores": ("a fresh count gives other scores", "重新计分不符"),
    "points": ("the scores add up to another sum", "得分合计不符"),
    "grade": ("the grade does not follow from the rule", "等次与规则不符"),
}
FIRST_RESULT = ("grades", "abstain", "invalid", "base", "percent")
Json = dict[str, Any]


class UnreadableError(ValueError):
    """The file cannot be compared; the message says why."""


def read(path: Path) -> bytes:
    """The file's bytes. Raises UnreadableError."""
    try:
        with path.open("rb") as file:
            raw = file.read(MAX_SIZE + 1)
    except OSError as error:
        raise UnreadableError(f"{path} cannot be opened ({error.strerror}) / 无法打开文件") from None
    if len(raw) > MAX_SIZE:
        raise UnreadableError(f"{path} is too large for a ballot book / 文件过大，不是票册")
    return raw


def parse(raw: bytes) -> Json:
    """JSON without duplicate keys and with whole numbers only. Raises UnreadableError or ValueError."""
    content = json.loads(raw.decode(), object_pairs_hook=_unique_keys, parse_float=_refuse, parse_constant=_refuse)
    if not isinstance(content, dict):
        raise UnreadableError("this is not a ballot book or a sheet / 不是票册或结果文件")
    return content


def _unique_keys(pairs: list[tuple[str, Any]]) -> Json:
    content = dict(pairs)
    if len(content) != len(pairs):
        raise UnreadableError("something in it is said twice / 同一内容出现两次")
    return content


def _refuse(number: str) -> NoReturn:
    raise UnreadableError(f"{number[:20]} is not a whole number / 不是整数")


def check_number(value: object) -> int:
    """A number of people or ballots. Raises UnreadableError for anything else, such as True or -1."""
    if type(value) is not int or value < 0:
        raise UnreadableError("a figure is not a number of ballots or people / 有的数字不是票数或人数")
    return value


def is_of_first_release(content: Json) -> bool:
    """Its book and sheet have no grading rule and no printed ballots. The second release wrote the same number."""
    return content["format"] in {"ballot-book/1", "totals/1"} and "session" in content and "poll" not in content


def check_book(book: Json) -> list[str]:
    """Errors in the book alone."""
    if str(book.get("format")) not in SHEET_OF:
        if str(book.get("format")).startswith("ballot-book/"):
            return ["this book is of a newer version: use its verifier / 票册由更新的版本生成，请使用该版本的核验程序"]
        return ["this is not a ballot book / 不是票册"]
    scale, errors = book["scale"], list[str]()
    if not isinstance(scale, list) or len(set(scale)) != len(scale):
        return ["the scale is no list of different grades / 等次表不成立"]
    spec = spec_of(book)
    if book["format"].removeprefix("ballot-book/") not in (
        ("1", "2", "5") if spec.is_plain else ("4" if spec.veto else "3",)
    ):
        return ["the format does not fit the kind of ballot / 票册格式与票型不符"]
    if not spec.is_plain:
        spec.check(len(scale), len(book["subjects"]))
    for name, question in enumerate(book["questions"], start=1):
        rows = question["ballots"]
        if type(question["number"]) is not int or question["number"] != name:
            errors.append(f"question {name} is missing or out of order / 第 {name} 题缺失或次序有误")
        body = json.dumps(rows, separators=(",", ":")).encode()
        if hashlib.sha256(body).hexdigest() != question["sha256"]:
            errors.append(f"question {name}: the digest does not fit / 第 {name} 题摘要不符")
        wrong = check_rows(name, rows, {*range(spec.codes_on_line(name - 1, len(scale))), ABSTAIN, INVALID})
        errors += wrong if wrong or is_of_first_release(book) else check_result(book, question, name - 1)
    if len({len(question["ballots"]) for question in book["questions"]}) > 1:
        errors.append("questions have different numbers of ballots / 各题测评票数不一致")
    return errors if errors or spec.is_plain else check_subjects(book)


def check_subjects(book: Json) -> list[str]:
    """The lines of each subject belong together, and its score, rank and seat follow from them."""
    spec, lines, errors = spec_of(book), book["questions"], []
    size = len(spec.line_names)
    if len(lines) != size * len(book["subjects"]):
        return ["a subject has not all its lines / 有的对象缺少测评项目"]
    for index, (counted, stated) in enumerate(zip(subject_results(book, lines), book["subjects"], strict=True)):
        name, own = index + 1, lines[index * size : (index + 1) * size]
        shared = ("title", "abstain", "invalid") if spec.is_scored else ("title",)
        if not all(same(own[0], line, part) for line in own for part in shared):
            errors.append(f"subject {name}: its lines do not belong together / 第 {name} 个对象的各行不一致")
        if spec.is_scored and size > 1 and sum(line["points"] for line in own[:-1]) != own[-1]["points"]:
            errors.append(f"subject {name}: criteria and totals differ / 第 {name} 个对象的分项之和不等于总分")
        if ("vetoed_by" in counted) != ("vetoed_by" in stated) or not all(
            same(counted, stated, part) for part in counted
        ):
            errors.append(f"subject {name}: score, rank or seat do not follow / 第 {name} 个对象的得分、名次或结果不符")
    return errors


def check_result(book: Json, question: Json, index: int = 0) -> list[str]:
    """Count one question again and apply the grading rule of the book. `index`: its place, from 0."""
    for people in (book["due"], book["present"], book["rules"]["members"]):
        check_number(people)
    counted = count((row[1] for row in question["ballots"]), spec_of(book).codes_on_line(index, len(book["scale"])))
    recused, absent = check_number(question["recused"]), check_number(question["recused_absent"])
    return differences(line_result(book, index, counted, recused, absent), question)


def check_first_result(question: Json, signed: Json, sheet: Json) -> list[str]:
    """Count one question of the first release again: only its sheet states the result."""
    counted = count((row[1] for row in question["ballots"]), len(sheet["scale"]))
    base = check_number(signed["base"])
    bases = {"returned": counted.total, "valid": counted.total - counted.invalid, "marks": sum(counted.grades)}
    bases |= {"present": sheet["present"], "due": sheet["due"], "members": base}  # no file says how many members
    again = {"grades": counted.grades, "abstain": counted.abstain, "invalid": counted.invalid}
    fitting = [text for text, part in zip(signed["percent"], counted.grades, strict=True) if fits(text, part, base)]
    return differences(signed | again | {"base": bases[sheet["base"]], "percent": fitting}, signed, FIRST_RESULT)


def fits(printed: str, part: int, base: int) -> bool:
    """Whether it is the exact share, rounded, and 0, 50 or 100 only where the share is exactly that."""
    if not base:
        return printed == "–"
    form, exact = PERCENT.fullmatch(printed), Fraction(100 * part, base)
    if form is None or abs(Fraction(printed) - exact) * 2 * 10 ** len(form[1]) > 1:
        return False
    return Fraction(printed) == exact or Fraction(printed) not in {0, 50, 100}


def differences(counted: Json, stated: Json, parts: tuple[str, ...] = tuple(RESULT)) -> list[str]:
    """An error for each part in which two results of a question differ."""
    name = stated["number"]
    wrong = [RESULT[part] for part in parts if part in counted and not same(counted, stated, part)]
    return [f"question {name}: {english} / 第 {name} 题{chinese}" for english, chinese in wrong]


def same(one: Json, other: Json, part: str) -> bool:
    """Compared as JSON, because in Python 1 == True."""
    return json.dumps(one[part], sort_keys=True) == json.dumps(other[part], sort_keys=True)


def check_rows(name: int, rows: list[Any], grades: set[int]) -> list[str]:
    """Errors in the ballots of one question: rows of tracker and grade."""
    if not all(isinstance(row, list) and len(row) == 2 for row in rows):  # noqa: PLR2004 - a pair
        return [f"question {name}: a line is not a tracker and a grade / 第 {name} 题有的行不是追踪码和等次"]
    trackers, errors = [row[0] for row in rows], []
    if not all(isinstance(tracker, str) and TRACKER.fullmatch(tracker) for tracker in trackers):
        return [f"question {name}: what stands there is no tracker / 第 {name} 题有的追踪码不成立"]
    if trackers != sorted(trackers):
        errors.append(f"question {name}: not sorted by tracker / 第 {name} 题未按追踪码排序")
    if len(set(trackers)) != len(trackers):
        errors.append(f"question {name}: a tracker stands twice / 第 {name} 题追踪码重复")
    if any(type(row[1]) is not int or row[1] not in grades for row in rows):
        errors.append(f"question {name}: a grade that is not on the scale / 第 {name} 题有不存在的等次")
    return errors


def check_sheet(raw_book: bytes, book: Json, sheet: Json) -> list[str]:
    """Errors between the book and the signed sheet."""
    if sheet.get("format") != SHEET_OF[book["format"]]:
        return ["this is not a sheet of totals / 不是结果文件"]
    errors, first = list[str](), is_of_first_release(book)
    if first:
        sheet = sheet | {"total": sheet["together"], "discrepancies": sheet["breaches"]}
    if hashlib.sha256(raw_book).hexdigest() != sheet["book_sha256"]:
        errors.append("the book is not the one that was signed / 票册不是签字确认的那一册")
    differ = [part for part in (FIRST_VOTE if first else VOTE) if not same(book, sheet, part)]
    errors += [f"book and sheet differ in: {part} / 票册与结果文件不一致：{part}" for part in differ]
    if len(book["questions"]) != len(sheet["questions"]):
        errors.append("book and sheet have different questions / 题目数量不一致")
    returned = check_number(sheet["total"]["returned"])
    for question, signed in zip(book["questions"], sheet["questions"], strict=False):
        name = question["number"]
        if not same(question, signed, "number") or not same(question, signed, "title"):
            errors.append(f"question {name}: number or title differ / 第 {name} 题题目不符")
        if len(question["ballots"]) != returned:
            errors.append(f"question {name}: not as many ballots as were returned / 第 {name} 题票数与收回数不符")
        errors += check_first_result(question, signed, sheet) if first else differences(question, signed)
    errors += check_signed_subjects(book, sheet)
    names = sheet["signed_by"] if isinstance(sheet["signed_by"], list) else []
    if len({name for name in names if isinstance(name, str) and name.strip()}) < 2:  # noqa: PLR2004 - two people
        errors.append("the sheet is not signed by two / 结果文件未经两人签字")
    if sheet["discrepancies"] != []:
        errors.append("the sheet names a broken rule / 结果文件载明有违反规则之处")
    return errors + check_figures(sheet, with_printed=not first)


def check_signed_subjects(book: Json, sheet: Json) -> list[str]:
    spec, errors = spec_of(book), []
    if not spec.is_plain and not same(book, sheet, "subjects"):
        errors.append("book and sheet differ in scores, ranks or seats / 票册与结果文件的得分、名次或结果不一致")
    most = spec.most_choices * check_number(sheet["total"]["valid"])
    if spec.most_choices and sum(question["grades"][0] for question in book["questions"]) > most:
        errors.append("more votes in favour than the valid ballots can hold / 赞成票总数超过有效票可投的总数")
    return errors


def check_figures(sheet: Json, *, with_printed: bool = True) -> list[str]:
    """收回 ≤ 发出 ≤ 实到 ≤ 应到; 有效 + 废 = 收回; the channels add up."""
    parts = [
        {figure: check_number(part[figure]) for figure in FIGURES} for part in [*sheet["channels"], sheet["total"]]
    ]
    *channels, total = parts
    errors: list[str] = []
    for part in parts:
        if part["returned"] > part["issued"]:
            errors.append("more ballots returned than issued / 收回多于发出")
        if part["valid"] + part["invalid"] != part["returned"]:
            errors.append("valid and invalid are not the returned / 有效加废票不等于收回")
    sums = {figure: sum(part[figure] for part in channels) for figure in FIGURES}
    errors += [f"the channels do not add up: {f} / 各渠道之和不符：{f}" for f in FIGURES if sums[f] != total[f]]
    if with_printed:
        errors += check_printed(sheet["printed"], total["issued"])
    if not total["issued"] <= check_number(sheet["present"]) <= check_number(sheet["due"]):
        errors.append("issued ≤ present ≤ due does not hold / 发出≤实到≤应到不成立")
    return errors


def check_printed(slips: Json, issued: int) -> list[str]:
    missing = check_number(slips["printed"]) - issued - check_number(slips["destroyed"])
    if type(slips["missing"]) is not int or slips["missing"] != missing:
        return ["printed is not issued and destroyed / 印制数不等于发出数与销毁数之和"]
    if missing and not str(slips["reason"]).strip():
        return ["ballots are missing without a reason / 有票缺少而未说明原因"]
    return []


def verify_joint(raw_joint: bytes, raw_books: list[bytes]) -> list[str]:
    """All errors of a joint count and of its books."""
    errors = [error for raw_book in raw_books for error in verify(raw_book)]
    try:
        return errors or check_joint(
            parse(raw_joint), {hashlib.sha256(raw).hexdigest(): parse(raw) for raw in raw_books}
        )
    except UnreadableError as error:
        return [str(error)]
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, MemoryError, ArithmeticError):
        return ["a part is missing or has not the form that it should have / 缺少内容或格式不符，无法读取"]


def main_joint(joint: Path, books: list[Path]) -> int:
    try:
        raw_joint = read(joint)
        errors = verify_joint(raw_joint, [read(book) for book in books])
    except UnreadableError as error:
        errors = [str(error)]
    if errors:
        write_lines(["NOT VALID / 核验未通过", *(f"- {error}" for error in errors[:MAX_LISTED])])
        return 1
    write_lines(["VALID: the joint count, counted again / 核验通过：合并计票重算相符", *joint_lines(parse(raw_joint))])
    return 0


def write_lines(lines: list[str]) -> None:
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # a console that cannot show Chinese
    sys.stdout.write("\n".join(lines) + "\n")


def verify(raw_book: bytes, raw_sheet: bytes | None = None) -> list[str]:
    """All errors; an empty list means that everything is correct."""
    try:
        book = parse(raw_book)
        errors = check_book(book)
        if raw_sheet is not None and not errors:
            errors = check_sheet(raw_book, book, parse(raw_sheet))
    except UnreadableError as error:
        return [str(error)]
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, MemoryError, ArithmeticError):
        return ["a part is missing or has not the form that it should have / 缺少内容或格式不符，无法读取"]
    return errors


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="voting.verify", description="Check a ballot book / 核验票册")
    parser.add_argument("books", type=Path, nargs="*", help="ballot-book-*.json")
    parser.add_argument("--sheet", type=Path, help="totals-*.json")
    parser.add_argument("--joint", type=Path, help="joint-count-*.json")
    try:
        options = parser.parse_args(arguments)
        if options.sheet if options.joint else len(options.books) != 1:
            parser.error("give one book, or --joint with its books / 请提供一份票册，或用 --joint 提供合并计票文件")
    except SystemExit as error:
        return 1 if error.code else 0
    if options.joint:
        return main_joint(options.joint, options.books)
    lines: list[str] = []
    try:
        raw_book = read(options.books[0])
        lines.append(f"SHA-256 {hashlib.sha256(raw_book).hexdigest()}")
        errors = verify(raw_book, read(options.sheet) if options.sheet else None)
    except UnreadableError as error:
        errors = [str(error)]
    if errors:
        lines += ["NOT VALID / 核验未通过", *(f"- {error}" for error in errors[:MAX_LISTED])]
    elif options.sheet:
        lines += ["VALID: the signed book, counted again / 核验通过：与本票箱签字的计票数一致", ONE_BOX, NOT_CHECKED]
        lines += [] if spec_of(parse(raw_book)).is_plain else [NOT_CHECKED_BY_BALLOT]
    else:
        lines += ["internally consistent only: give --sheet / 仅自身一致：请同时提供结果文件"]
    write_lines(lines)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

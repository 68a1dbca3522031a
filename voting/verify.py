"""Check a ballot book with Python's standard library alone.

    python -m voting.verify BOOK [--sheet TOTALS]        (or: python verify.py BOOK --sheet TOTALS)

With the signed sheet of totals it checks that the book is the one whose SHA-256 the scrutineers signed, and that
counting its ballots again gives the figures and grades on the sheet. Exit status 0: valid, 1: not valid.
Without the sheet it can only check that the book is consistent: whoever changes a ballot can recompute every digest in
the book, but not the one on signed paper.

It reads every book that was ever written: ballot-book/2, and ballot-book/1 of both earlier releases.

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

from voting.rules import ABSTAIN, INVALID, count, result_facts

FIGURES = ("issued", "returned", "valid", "invalid")
TRACKER = re.compile(r"[2-9A-HJ-NP-Z]{10}(-[0-9]+)?")
SHEET_OF = {"ballot-book/1": "totals/1", "ballot-book/2": "totals/2"}
PERCENT = re.compile(r"[0-9]+\.([0-9]+)")
MAX_SIZE = 256 * 1024 * 1024  # bytes; 20,000 ballots with 99 questions need a sixth of it
MAX_LISTED = 20  # errors
NOT_CHECKED = (
    "Not checked: whether the book holds what people cast. Each voter can look that up with the trackers. / "
    "未核验：票册是否就是大家投出的内容，这一点由投票人凭回执码查对"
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
    for name, question in enumerate(book["questions"], start=1):
        rows = question["ballots"]
        if type(question["number"]) is not int or question["number"] != name:
            errors.append(f"question {name} is missing or out of order / 第 {name} 题缺失或次序有误")
        body = json.dumps(rows, separators=(",", ":")).encode()
        if hashlib.sha256(body).hexdigest() != question["sha256"]:
            errors.append(f"question {name}: the digest does not fit / 第 {name} 题摘要不符")
        wrong = check_rows(name, rows, {*range(len(scale)), ABSTAIN, INVALID})
        errors += wrong if wrong or is_of_first_release(book) else check_result(book, question)
    if len({len(question["ballots"]) for question in book["questions"]}) > 1:
        errors.append("questions have different numbers of ballots / 各题测评票数不一致")
    return errors


def check_result(book: Json, question: Json) -> list[str]:
    """Count one question again and apply the grading rule of the book."""
    for people in (book["due"], book["present"], book["rules"]["members"]):
        check_number(people)
    counted = count((row[1] for row in question["ballots"]), len(book["scale"]))
    recused, absent = check_number(question["recused"]), check_number(question["recused_absent"])
    return differences(result_facts(book, recused, counted, recused_absent=absent), question)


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
    name, wrong = stated["number"], [RESULT[part] for part in parts if not same(counted, stated, part)]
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
    names = sheet["signed_by"] if isinstance(sheet["signed_by"], list) else []
    if len({name for name in names if isinstance(name, str) and name.strip()}) < 2:  # noqa: PLR2004 - two people
        errors.append("the sheet is not signed by two / 结果文件未经两人签字")
    if sheet["discrepancies"] != []:
        errors.append("the sheet names a broken rule / 结果文件载明有违反规则之处")
    return errors + check_figures(sheet, with_printed=not first)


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


def verify(raw_book: bytes, raw_sheet: bytes | None = None) -> list[str]:
    """All errors; an empty list means that everything is correct."""
    try:
        book = parse(raw_book)
        errors = check_book(book)
        if raw_sheet is not None and not errors:
            errors = check_sheet(raw_book, book, parse(raw_sheet))
    except UnreadableError as error:
        return [str(error)]
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, MemoryError):
        return ["a part is missing or has not the form that it should have / 缺少内容或格式不符，无法读取"]
    return errors


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="voting.verify", description="Check a ballot book / 核验票册")
    parser.add_argument("book", type=Path, help="ballot-book-*.json")
    parser.add_argument("--sheet", type=Path, help="totals-*.json")
    try:
        options = parser.parse_args(arguments)
    except SystemExit as error:
        return 1 if error.code else 0
    lines: list[str] = []
    try:
        raw_book = read(options.book)
        lines.append(f"SHA-256 {hashlib.sha256(raw_book).hexdigest()}")
        errors = verify(raw_book, read(options.sheet) if options.sheet else None)
    except UnreadableError as error:
        errors = [str(error)]
    if errors:
        lines += ["NOT VALID / 核验未通过", *(f"- {error}" for error in errors[:MAX_LISTED])]
    elif options.sheet:
        lines += ["VALID: the signed book, counted again / 核验通过：与签字结果一致", NOT_CHECKED]
    else:
        lines += ["internally consistent only: give --sheet / 仅自身一致：请同时提供结果文件"]
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # a console that cannot show Chinese
    sys.stdout.write("\n".join(lines) + "\n")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

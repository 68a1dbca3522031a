"""A second count of every kind of ballot, with a pencil. It imports nothing of the product.

A ballot is a list with an entry for each subject: the list of its marks. A mark is a number, "-" or "x".
`rules` are the stored rules of the vote.
"""

from fractions import Fraction


def read(ballot, rules):
    """Each mark becomes a number, "abstain" or "invalid"."""
    asked = rules["ballot"]
    everything = [mark for marks in ballot for mark in marks]
    judged = []
    for marks in ballot:
        row = [rules["blank_is"] if mark == "-" else "invalid" if mark == "x" else mark for mark in marks]
        if asked["kind"] == "choose" and marks == ["-"] and everything.count("-") < len(everything):
            row = [1]
        if asked["kind"] == "score" and marks.count("-") < len(marks):
            for mark, criterion in zip(marks, asked["criteria"], strict=True):
                if mark in ("-", "x") or mark > criterion["maximum"]:
                    row = ["invalid"] * len(marks)
        judged.append(row)
    if is_void(judged, rules):
        return [["invalid"] * len(marks) for marks in ballot]
    return judged


def is_void(judged, rules):
    asked, marks = rules["ballot"], [mark for row in judged for mark in row]
    if rules["void_scope"] == "ballot" and "invalid" in marks:
        return True
    allowed = asked["choices"] or (asked["seats"] if asked["kind"] == "choose" else 0)
    if allowed and marks.count(0) > allowed:
        return True
    if asked["kind"] != "score" or "invalid" in marks or "abstain" in marks:
        return False
    full = [criterion["maximum"] for criterion in asked["criteria"]]
    if asked["void_all_full"] and all(row == full for row in judged):
        return True
    return asked["void_all_same"] and all(sum(row) == sum(judged[0]) for row in judged)


def merit(rows, asked):
    """Of one subject, from its row on each ballot: the score, or the votes in favour."""
    if asked["kind"] == "score":
        totals = [sum(row) for row in rows if isinstance(row[0], int)]
        for _ in range(asked["trim"]):
            for extreme in (max, min):
                if totals:
                    totals.remove(extreme(totals))
        parts = len(asked["criteria"]) if asked["averaged"] else 1
        return Fraction(sum(totals), len(totals)) / parts if totals else None
    marks = [mark for row in rows for mark in (row[-1:] if asked["overall"] else row) if isinstance(mark, int)]
    if not marks:
        return None
    if asked["points"]:
        return Fraction(sum(asked["points"][mark] for mark in marks), len(marks))
    return marks.count(0)


def placed(merits, seats):
    """Hand out the seats from the top; equals who do not all fit get a question mark."""
    ranks, chosen, ahead = [None] * len(merits), [False] * len(merits), 0
    for value in sorted({value for value in merits if value is not None}, reverse=True):
        equals = [subject for subject, own in enumerate(merits) if own == value]
        for subject in equals:
            ranks[subject] = ahead + 1
            if ahead < seats:
                chosen[subject] = True if ahead + len(equals) <= seats else None
        ahead += len(equals)
    return ranks, chosen


def recount(ballots, rules):
    """For each subject: merit, rank, whether it has a seat, and whether it is among the last."""
    asked, judged = rules["ballot"], [read(ballot, rules) for ballot in ballots]
    merits = [merit([ballot[subject] for ballot in judged], asked) for subject in range(len(ballots[0]))]
    ranks, chosen = placed(merits, asked["seats"])
    _ranks, last = placed([None if value is None else -value for value in merits], asked["last"])
    return list(zip(merits, ranks, chosen, last, strict=True))

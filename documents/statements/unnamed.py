"""When a figure over deputies who are not named would tell of one of them."""

FEWEST_UNNAMED = 3  # of two, each could work out the other's result


def leaving_out(summary: str, withheld: int, unit: str) -> str:
    """Add to a count of grades how many results it leaves out. Where it counts none, nothing is said."""
    return f"{summary}（另有{withheld}{unit}的结果不予公开，未计入）" if summary and withheld else summary

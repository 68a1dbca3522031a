"""Reads the table of an import's preview: what stands under each heading, and what each column means."""


def rows_shown(page):
    """Return each row of the first table as heading → text."""
    table = page.as_read.tables[0]
    return [dict(zip((column.heading for column in table.columns), texts, strict=True)) for _row, texts in table.rows]


def meanings_shown(page):
    """Return heading → the meaning that the page shows as chosen."""
    return {column.heading: column.choices[0][1] for column in page.as_read.columns}


def choice(page, heading, meaning):
    """Return what the form sends when this meaning is chosen under the last such heading."""
    column = [column for column in page.as_read.columns if column.heading == heading][-1]
    return {column.question: next(answer for answer, label in column.choices if label == meaning)}

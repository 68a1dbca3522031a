"""What the benchmarks must stay within. Being further within a budget earns nothing."""

CASTS_OF_LIMIT = 0.15  # ballots through the real endpoint ÷ pgbench's statement of twelve rows, at least
CAST_P99_MS = 300  # at 256 clients, and beside 1,000 live pages
HALL_P99_SECONDS = 2  # for the ballot with all its files, when 300 phones load it from `serve`
PAPERS_OF_PYTHON_DOCX = 5  # papers a second ÷ python-docx from a template, at least
PAGE_MS = 100  # processor time of a page at city size
SHEET_MS = 300  # to show a sheet of 400 rows
SAVE_SECONDS = {12: 1, 120: 8}  # processor time to save a whole sheet, by the number of deputies
QUERIES_A_ROW = 12  # of the same
TERM_PAPER_MS = 300  # of the term's table of 600 deputies in Word
PAGE_QUERIES = 25  # a query for each row would be far more
TENFOLD = 10  # time and memory of an import or an archive at ten times the size
MOST_MEGABYTES = 500  # of the same
COPY_DELAY_SECONDS = 1  # of any page, while a laptop makes the daily copy of a county's data
BALLOT_WAIT_SECONDS = 1  # for SQLite's write lock, beside any background job
IDLE_MEGABYTES = 350
FIRST_START = 3.5  # to the first page: the first start with the demonstration ÷ a later one
LATER_START = 1.5  # to the first page ÷ `manage.py check`

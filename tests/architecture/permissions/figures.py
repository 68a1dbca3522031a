"""The address of the yearly figures; `tests/architecture/test_permissions.py` tells how to read this."""

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
figures            GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
"""

from typing import Any

from django.db.backends.sqlite3 import base, operations

from config.backends.compiler import RememberingCompiler


class Operations(operations.DatabaseOperations):
    def compiler(self, compiler_name: str) -> Any:
        return RememberingCompiler if compiler_name == "SQLCompiler" else super().compiler(compiler_name)


class DatabaseWrapper(base.DatabaseWrapper):
    ops_class = Operations

from typing import Any

from django.db.backends.postgresql import base, compiler, operations  # type: ignore[attr-defined]  # no stubs

from config.backends.compiler import RememberingCompiler

PREPARED = 500  # statements a connection; the driver's 100 are those of a dozen pages


class Compiler(RememberingCompiler, compiler.SQLCompiler):  # type: ignore[misc]  # no stubs
    pass


class Operations(operations.DatabaseOperations):
    def compiler(self, compiler_name: str) -> Any:
        return Compiler if compiler_name == "SQLCompiler" else super().compiler(compiler_name)


class DatabaseWrapper(base.DatabaseWrapper):
    ops_class = Operations

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """PostgreSQL takes longer to plan most queries of a page than to run them."""
        connection = super().get_new_connection(conn_params)
        connection.prepared_max = PREPARED
        return connection

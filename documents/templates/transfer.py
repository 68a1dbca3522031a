"""A compiled template as JSON, on its way out of the process that opened the file. Only the listed classes are made."""

from base64 import b64decode, b64encode
from dataclasses import fields, is_dataclass
from typing import Any

from documents.layout.page import Page
from documents.templates import Template, nodes, variables
from documents.templates.errors import ErrorKind, Location, TemplateError

_CLASSES: dict[str, Any] = {
    each.__name__: each
    for each in (
        Template,
        TemplateError,
        Location,
        Page,
        variables.Attribute,
        variables.Counter,
        variables.Itself,
        *(node for node in vars(nodes).values() if isinstance(node, type) and is_dataclass(node)),
    )
}


def to_data(value: Any) -> object:
    """Strings and numbers as they are; all else as [class, content…]."""
    if isinstance(value, bytes):
        return ["bytes", b64encode(value).decode()]
    if isinstance(value, ErrorKind):
        return ["ErrorKind", value.value]
    if is_dataclass(value):
        return [type(value).__name__, *(to_data(getattr(value, field.name)) for field in fields(value))]
    if isinstance(value, tuple | list | frozenset):
        return ["frozenset" if isinstance(value, frozenset) else "tuple", *map(to_data, value)]
    return value


def from_data(data: object) -> Any:
    if not isinstance(data, list):
        return data
    name, *content = map(from_data, data)
    match name:
        case "bytes":
            return b64decode(content[0])
        case "ErrorKind":
            return ErrorKind(content[0])
        case "tuple":
            return tuple(content)
        case "frozenset":
            return frozenset(content)
    return _CLASSES[name](*content)

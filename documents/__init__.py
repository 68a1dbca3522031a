"""Facts in, Word files out; text from uploaded files; archive bundles."""

from documents.moved import keep_names

keep_names(
    {
        "documents.pdf": {
            "*": "documents.libreoffice",
            "converter": "documents.libreoffice.find_libreoffice",
            "NoConverter": "documents.libreoffice.LibreOfficeMissing",
        },
        "documents.reading": {
            "read": "documents.extraction.extract_text",
            "Reading": "documents.extraction.ExtractedText",
            "Note": "documents.extraction.Note",
            "errors": "documents.reading.errors",
        },
        "documents.reading.errors": {
            "*": "documents.extraction.errors",
            "OfficeMissing": "documents.libreoffice.LibreOfficeMissing",
            "ConversionFailed": "documents.libreoffice.ConversionFailed",
        },
        "documents.templates": {
            "default": "documents.templates.default_file",
            "standard": "documents.templates.default_template",
            "check": "documents.templates.find_errors",
            "compiled": "documents.templates.compile_template",
            "FaultyTemplate": "documents.templates.InvalidTemplate",
            "Fault": "documents.templates.TemplateError",
            "Place": "documents.templates.Location",
            "Wrong": "documents.templates.ErrorKind",
        },
        "documents.workbooks": {"write": "documents.tables.to_xlsx"},
    }
)

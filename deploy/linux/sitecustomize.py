"""Tells this Python whom to trust for mail and https: its OpenSSL would look in the folder in which it was built."""

import os

_OF_THE_SYSTEM = "/etc/ssl/certs/ca-certificates.crt"
_BROUGHT_ALONG = f"{os.path.dirname(__file__)}/certifi/cacert.pem"  # noqa: PTH120 - pathlib would slow every start
os.environ.setdefault("SSL_CERT_FILE", _OF_THE_SYSTEM if os.path.exists(_OF_THE_SYSTEM) else _BROUGHT_ALONG)  # noqa: PTH110

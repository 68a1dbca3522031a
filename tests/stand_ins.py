"""Servers on 127.0.0.1 that answer as the documentation of outside services says."""

import base64
import hashlib
import hmac
import json
import socketserver
import ssl
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from threading import Thread
from urllib.parse import parse_qsl, urlsplit

SECRET = "SEC0123abcd"
AN_HOUR = 3600


def certificate(folder: Path) -> Path:
    """With its key, in one file."""
    file = folder / "server.pem"
    names = "subjectAltName=IP:127.0.0.1,DNS:oss.localhost,DNS:files.oss.localhost"
    command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    command += ["-subj", "/CN=stand-in", "-addext", names, "-keyout", "-", "-out", "-"]
    file.write_bytes(subprocess.run(command, check=True, capture_output=True).stdout)
    return file


@contextmanager
def serving(handler: type, pem: Path | None = None) -> Iterator[socketserver.ThreadingTCPServer]:
    """The server has `port`, `received` for what it accepted, and `answers` that a test wants given first."""
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
    server.daemon_threads, server.port, server.received, server.answers = True, server.server_address[1], {}, {}
    if pem:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(pem)
        server.socket = context.wrap_socket(server.socket, server_side=True)
    Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    with server:
        yield server
        server.shutdown()


class Http(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def body(self) -> bytes:
        return self.rfile.read(int(self.headers.get("Content-Length", 0)))

    def answer(self, status: int, content: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Connection", "close")
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(content)

    def log_message(self, *_arguments: object) -> None:
        """A test's output stays clean."""


def signed(key: str, text: str) -> str:
    return base64.b64encode(hmac.new(key.encode(), text.encode(), hashlib.sha256).digest()).decode()


class Robots(Http):
    """WeCom, DingTalk and Feishu. The last two check signatures, and DingTalk a keyword too."""

    def do_POST(self) -> None:
        query, message = dict(parse_qsl(urlsplit(self.path).query)), json.loads(self.body())
        if self.server.answers:
            self.answer(*self.server.answers.popitem())
            return
        service = (
            self.feishu if "/bot/v2/hook/" in self.path else self.dingtalk if "access_token" in query else self.wecom
        )
        self.answer(200, json.dumps(service(query, message)).encode())

    def accept(self, text: str) -> None:
        self.server.received[len(self.server.received)] = text

    def wecom(self, query: dict, message: dict) -> dict:
        if query["key"] != "token":
            return {"errcode": 93000, "errmsg": "invalid webhook url"}
        if len(message[message["msgtype"]]["content"].encode()) > 2048:
            return {"errcode": 40058, "errmsg": "text.content exceed max length 2048"}
        self.accept(message["text"]["content"])
        return {"errcode": 0, "errmsg": "ok"}

    def dingtalk(self, query: dict, message: dict) -> dict:
        stamp = query.get("timestamp", "0")
        if abs(int(stamp) / 1000 - time.time()) > AN_HOUR or query["sign"] != signed(SECRET, f"{stamp}\n{SECRET}"):
            return {"errcode": 310000, "errmsg": "sign not match"}
        if "人大履职" not in message[message["msgtype"]]["content"]:
            return {"errcode": 310000, "errmsg": "keywords not in content"}
        self.accept(message["text"]["content"])
        return {"errcode": 0, "errmsg": "ok"}

    def feishu(self, _query: dict, message: dict) -> dict:
        stamp = message.get("timestamp", "0")
        if abs(int(stamp) - time.time()) > AN_HOUR or message["sign"] != signed(f"{stamp}\n{SECRET}", ""):
            return {"code": 19021, "msg": "sign match fail or timestamp is not within one hour from current time"}
        self.accept(message["content"][message["msg_type"]])
        return {"code": 0, "msg": "success", "data": {}}


class Mailbox(socketserver.StreamRequestHandler):
    """As NetEase: an authorisation code, and no sender but the account. `answers`: by command, "." after the text."""

    USER, CODE = "office@example.org", "a#b/c?d"

    def handle(self) -> None:
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            command = line[:4].decode().upper()
            reply = self.server.answers.get(command) or self.reply(command, line.decode())
            self.wfile.write(reply.encode("gbk") + b"\r\n")

    def reply(self, command: str, line: str) -> str:
        if command == "EHLO":
            return "250-mail\r\n250 AUTH PLAIN"
        if command == "AUTH":
            is_right = base64.b64decode(line.split()[2]).decode() == f"\0{self.USER}\0{self.CODE}"
            return "235 Authentication successful" if is_right else "535 Error: 请使用授权码登录"
        if command == "MAIL" and f"<{self.USER}>" not in line:
            return "553 Mail from must equal authorized user"
        if command == "DATA":
            self.wfile.write(b"354 go on\r\n")
            letter = b"".join(iter(self.rfile.readline, b".\r\n"))
            if "." in self.server.answers:
                return self.server.answers["."]
            self.server.received[len(self.server.received)] = letter
        return "221 Bye" if command == "QUIT" else "250 OK"


class ObjectStorage(Http):
    """As OSS and COS: the bucket in the host's name, and no checksums of Amazon's."""

    def refuse(self, status: int, code: str) -> None:
        self.answer(status, f"<Error><Code>{code}</Code><Message>{code}</Message></Error>".encode())

    def do_GET(self) -> None:
        files, content = self.server.received, self.body()
        if not self.headers["Host"].startswith("files."):
            self.refuse(403, "SecondLevelDomainForbidden")
        elif "aws-chunked" in self.headers.get("Content-Encoding", ""):
            self.refuse(400, "NotImplemented")
        elif self.command in self.server.answers:
            self.refuse(*self.server.answers[self.command])
        elif self.command == "PUT":
            files[self.path] = content
            self.answer(200)
        elif self.command == "DELETE":
            files.pop(self.path, None)
            self.answer(204)
        elif self.path in files:
            self.answer(200, files[self.path])
        else:
            self.refuse(404, "NoSuchKey")

    do_HEAD = do_PUT = do_DELETE = do_GET  # noqa: N815 - the names that http.server calls

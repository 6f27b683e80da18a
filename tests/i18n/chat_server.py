"""An OpenAI-compatible test server that can misbehave on demand."""

import json
import re
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

_CYRILLIC = str.maketrans("abcdefghijklmnopqrstuvwxyz", "абцдєфгхіжклмнопщрстувшчйз")
_PROSE = re.compile(r"`[^`]*`|<[^<>]*>|\"[^\" ]*\"|(?<![^\s(])(NOT|NEVER|[A-Z]?[a-z]+(?:'t)?)(?=[.,;:)]*(?:\s|$))")
_NEGATION = re.compile(r"no|not|never|none|nothing|neither|nor|cannot|without|unless|\w+n't")


def transliterate(text):
    """Imitate a faithful Ukrainian translation: other words, but the same code, names, numbers and negations."""

    def convert(match):
        word = (match[1] or "").lower()
        return (
            "не" if _NEGATION.fullmatch(word) else {"alpha": "альфа"}.get(word, word).translate(_CYRILLIC) or match[0]
        )

    return _PROSE.sub(convert, text)


def completion(text, finish_reason="stop", **fields):
    choice = {"index": 0, "message": {"role": "assistant", "content": text, **fields}, "finish_reason": finish_reason}
    return 200, json.dumps({"object": "chat.completion", "choices": [choice]})


class ChatServer(ThreadingHTTPServer):
    """Answers with `respond(task)`, a (status, body) pair, or with a transliteration if that returns None."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/v1"
        self.respond = lambda _task: None
        self.bodies, self.chats, self.tasks, self.keys = [], [], [], set()
        self.released = threading.Event()

    def hang(self):
        self.released.wait(120)


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.bodies.append(request)
        chat = request["messages"]
        task = json.loads(chat[1]["content"])
        self.server.chats.append(chat)
        self.server.tasks.append(task)
        self.server.keys.add(self.headers["Authorization"])
        text = transliterate(task["text"])
        if "plural_forms" in task:
            text = json.dumps([transliterate(task["plural_text"])] * len(task["plural_forms"]))
        status, body = self.server.respond(task) or completion(text)
        with suppress(ConnectionError):
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Retry-After", "0.01")
            self.end_headers()
            self.wfile.write(body.encode())

    def log_message(self, *_arguments):
        pass

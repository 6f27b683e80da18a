"""An OpenAI-compatible test server that can misbehave on demand."""

import json
import re
import threading
from contextlib import contextmanager, suppress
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


def reverse_words(text):
    """Imitate a faithful German translation in the same way."""

    def convert(match):
        word = (match[1] or "").lower()
        return (
            "nicht"
            if _NEGATION.fullmatch(word)
            else {"alpha": "Alpha", "beta": "Beta"}.get(word, word[::-1]) or match[0]
        )

    return _PROSE.sub(convert, text)


def completion(text, finish_reason="stop", **fields):
    choice = {"index": 0, "message": {"role": "assistant", "content": text, **fields}, "finish_reason": finish_reason}
    usage = {"prompt_tokens": 700, "completion_tokens": 30}
    return 200, json.dumps({"object": "chat.completion", "choices": [choice], "usage": usage})


def imitate(task):
    """Return an imitated translation of a message: a string, or a list of plural forms."""
    if "plural_forms" in task:
        return [transliterate(task["plural_text"])] * len(task["plural_forms"])
    return transliterate(task["text"])


class ChatServer(ThreadingHTTPServer):
    """Answers each message with `translate(message)`, which imitates Ukrainian by default.

    `respond(task)` can return a (status, body) pair for a single message instead. Batches get a reply in prose, unless
    `follows_batches` is set; `edit_batch(items)` can then spoil it. `intercept(request)` comes before all of these.
    """

    def __init__(self):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/v1"
        self.translate = imitate
        self.respond = self.intercept = lambda _task: None
        self.follows_batches = False
        self.edit_batch = lambda items: items
        self.headers = {"Retry-After": "0.01"}
        self.requests, self.all_chats, self.keys = [], [], set()
        self.bodies, self.chats, self.tasks = [], [], []
        """Of the requests for a single message."""
        self.released = threading.Event()

    @property
    def batches(self):
        return [request for request in self.requests if "messages" in request]

    def hang(self):
        self.released.wait(120)

    def answer(self, body):
        task = json.loads(body["messages"][1]["content"])
        self.requests.append(task)
        self.all_chats.append(body["messages"])
        if response := self.intercept(task):
            return response
        if "messages" in task:
            return completion(self._answer_batch(task["messages"]) if self.follows_batches else "Гаразд.")

        self.bodies.append(body)
        self.chats.append(body["messages"])
        self.tasks.append(task)
        text = self.translate(task)
        return self.respond(task) or completion(text if isinstance(text, str) else json.dumps(text))

    def _answer_batch(self, messages):
        items = [{"id": each["id"], "english": each["text"], "translation": self.translate(each)} for each in messages]
        edited = self.edit_batch(items)
        return edited if isinstance(edited, str) else json.dumps(edited, ensure_ascii=False)


@contextmanager
def serve_chat():
    with ChatServer() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.released.set()
            server.shutdown()


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.keys.add(self.headers["Authorization"])
        status, body = self.server.answer(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        with suppress(ConnectionError):
            self.send_response(status)
            for name, value in {"Content-Type": "application/json", **self.server.headers}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body.encode())

    def log_message(self, *_arguments):
        pass

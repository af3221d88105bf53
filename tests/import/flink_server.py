# SPDX-License-Identifier: GPL-3.0-or-later
"""Replays the recorded responses of Flink on 127.0.0.1."""
import gzip
import http.server
import json
import pathlib
import threading

RESPONSES = pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink' / 'responses'
RECORDINGS = {path.name[:-len('.json.gz')]: json.loads(gzip.decompress(path.read_bytes()))
              for path in sorted(RESPONSES.glob('*.json.gz'))}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'
    disable_nagle_algorithm = True

    def parse_request(self):
        is_valid = super().parse_request()
        if is_valid:
            self.server.requests.append((self.command, self.path, self.headers['Authorization']))
        return is_valid

    def do_GET(self):  # noqa: N802 - the name is given by http.server
        server = self.server
        if server.authorization not in (None, self.headers['Authorization']):
            return self.reply(401, '<html>Sign in</html>')
        path = self.path[len(server.prefix):] if self.path.startswith(server.prefix) else ''
        response = server.responses.get(path, (404, '{"errors":["File not found."]}'))
        return response(self) if callable(response) else self.reply(*response)

    def reply(self, status, body, headers=None):
        data = body.encode() if isinstance(body, str) else body
        self.send_response(status)
        for name, value in {'Content-Length': len(data), **(headers or {})}.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    """`responses` maps a path to the arguments of Handler.reply, or to a function of a Handler."""

    def __init__(self, responses, prefix='', authorization=None, tls=None):
        super().__init__(('127.0.0.1', 0), Handler)
        self.responses, self.prefix, self.authorization = dict(responses), prefix, authorization
        self.requests = []
        self.closing = threading.Event()
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.url = f'{"https" if tls else "http"}://127.0.0.1:{self.server_port}{prefix}'
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def edit(self, path, change):
        """Replaces a JSON response with what `change` makes of it in place."""
        document = json.loads(self.responses[path][1])
        change(document)
        self.responses[path] = (200, json.dumps(document))

    def handle_error(self, *_):
        pass  # clients hang up on purpose

    def close(self):
        self.closing.set()
        self.shutdown()
        self.server_close()

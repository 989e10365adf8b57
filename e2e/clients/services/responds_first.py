"""It takes orders by HTTP, and responds before they are acknowledged. Its port is in a file."""

import os
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from common import FIXED, producer

out = producer()


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        errors = []
        out.produce(
            "orders", self.path, on_delivery=lambda error, _: error and errors.append(error)
        )
        is_unsent = out.flush(5 if FIXED else 0) > 0 or errors
        self.send_response(503 if FIXED and is_unsent else 200)
        self.end_headers()


server = HTTPServer(("127.0.0.1", 0), Orders)
Path(os.environ["HIGHWATER_DIR"], "port").write_text(str(server.server_port))
server.serve_forever()

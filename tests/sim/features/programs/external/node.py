"""A node for Maelstrom's protocol. Its arguments are Python statements: one to run before init_ok, and one for each request."""
import json
import os  # noqa: F401
import signal  # noqa: F401
import sys
import time  # noqa: F401
from typing import Any


def send(src: str, dest: str, **body: Any) -> None:
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


def reply(**fields: Any) -> None:
    send(me, message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)


for line in sys.stdin:
    message = json.loads(line)
    me, body = message["dest"], message["body"]
    if body["type"] == "init":
        exec(sys.argv[1])
        reply()
    else:
        exec(sys.argv[2])

#!/usr/bin/env python3
"""commands.py PROGRAM [SEED]: predicts three commands on 200 files from a sample of 20, and runs them on one and two workers.

xz is bound by the processor, sha256sum of files outside the page cache by the disk, and curl by a slow local server.
The real runs are those of xargs, so the truth shares no code with the product. Run it on an idle computer.
"""
import http.server
import json
import os
import random
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

FILES, SAMPLE = 200, 20


class SlowServer(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        size = len(self.rfile.read(int(self.headers["Content-Length"])))
        time.sleep(0.05 + size / 4e6 * random.uniform(0.7, 1.3))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *arguments: object) -> None:
        pass


def write_inputs(folder: Path, rng: random.Random, median: float) -> None:
    folder.mkdir()
    words = [rng.randbytes(rng.randint(2, 6)).hex() for _ in range(20000)]
    text = " ".join(rng.choices(words, k=400000)).encode()
    for number in range(FILES):
        size = int(median * rng.lognormvariate(0, 0.5))
        (folder / str(number)).write_bytes((text * (size // len(text) + 1))[:size])
    os.sync()


def drop_from_cache(folder: Path) -> None:
    for path in folder.iterdir():
        with path.open() as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def time_with_xargs(command: str, inputs: Path, workers: int) -> float:
    drop_from_cache(inputs)
    begin = time.perf_counter()
    subprocess.run(["xargs", f"-P{workers}", "-I{}", *command.split()], input="\n".join(map(str, inputs.iterdir())), text=True,
                   stdout=subprocess.DEVNULL, check=True)
    return time.perf_counter() - begin


def main() -> None:
    program, rng = os.path.abspath(sys.argv[1]), random.Random(sys.argv[2] if len(sys.argv) > 2 else "1")
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), SlowServer)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    upload = f"curl -s --noproxy 127.0.0.1 --data-binary @{{}} http://127.0.0.1:{server.server_port}/"
    for command, median in (("xz -6 -T1 -c {}", 2e5), ("sha256sum {}", 1.5e7), (upload, 1e5)):
        with tempfile.TemporaryDirectory(dir="/var/tmp") as name:
            inputs = Path(name, "in")
            write_inputs(inputs, rng, median)
            for workers in (1, 2):
                drop_from_cache(inputs)
                words = [program, "real", "--command", command, "--inputs", inputs, f"--sample={SAMPLE}", f"--workers={workers}"]
                said = json.loads(subprocess.check_output([*words, "--json"], stderr=subprocess.DEVNULL))
                real, again = (time_with_xargs(command, inputs, workers) for _ in range(2))
                predicted, low, high = said["predicted"], said["range"]["low"], said["range"]["high"]
                print(f"{command.split()[0]:10} {workers} workers: predicted {predicted:.1f} s ({low:.1f} to {high:.1f}), "
                      f"real {real:.1f} s, {100 * (predicted / real - 1):+.1f} %, "
                      f"{'in' if low <= real <= high else 'OUT OF'} range{', busy' * said['measured']['busy']}; "
                      f"a second real run took {again:.1f} s", flush=True)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""hosts_test.py PROGRAM [TEST...]: sweeps, plans and real runs under mpirun on three hosts.

A host is a network namespace with a name, a working folder and a temporary folder of its own. The hosts and their bridge lie
within namespaces that the test creates, so nothing leaves them and nothing remains.
"""
import contextlib
import json
import os
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv[1]).resolve())
ISOLATED = ["unshare", *(["--map-root-user"] if os.geteuid() else []), "--net", "--mount", "--pid", "--fork", "--kill-child",
            "--mount-proc"]
HOSTS = {f"host{number}": f"192.0.2.{number}" for number in (1, 2, 3)}  # RFC 5737 reserves these addresses for examples
SCENARIOS = {"sweep.json": "38-sweep-on-a-cluster", "plan.json": "22-night-report", "real.json": "02-image-recognition"}
SWEEP = ["sweep", "sweep.json", "--vary=cluster.nodes=2..33", "--csv"]
# It takes the place of ssh. Each host sees only its own files, at the same path.
LOGIN = """#!/bin/sh
host=$1; shift
exec ip netns exec "$host" unshare --uts sh -c \\
    "hostname $host && mount --bind {folder}/$host {folder}/here && cd {folder}/here && export TMPDIR={folder}/here/.tmp && $*"
"""


def shell(script):
    subprocess.run(["sh", "-ec", script], check=True)


class ThreeHosts(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / "hosts").write_text("127.0.0.1 localhost\n" + "".join(f"{ip} {name}\n" for name, ip in HOSTS.items()))
        (cls.folder / "login").write_text(LOGIN.format(folder=cls.folder))
        (cls.folder / "login").chmod(0o755)
        shell(f"mount -t tmpfs none /run; mount --bind {cls.folder}/hosts /etc/hosts; mkdir {cls.folder}/here;"
              "ip link add switch type bridge; ip link set switch up")
        for name, address in HOSTS.items():
            shell(f"ip netns add {name}; ip link add {name} type veth peer name eth0 netns {name};"
                  f"ip link set {name} master switch up; ip -n {name} address add {address}/24 dev eth0;"
                  f"ip -n {name} link set eth0 up; ip -n {name} link set lo up")
        for name in (*HOSTS, "alone"):
            (cls.folder / name / ".tmp").mkdir(parents=True)
            for file, example in SCENARIOS.items():
                shutil.copy(ROOT / "examples" / example / "scenario.json", cls.folder / name / file)

    def start(self, words, hosts=HOSTS):
        login = str(self.folder / "login")
        settings = {"OMPI_MCA_plm_rsh_agent": login, "PRTE_MCA_plm_ssh_agent": login,  # Open MPI 4 and 5
                    "OMPI_MCA_pml": "ob1", "OMPI_MCA_btl": "self,tcp", "OMPI_MCA_rtc": "^hwloc"}
        command = f"mpirun --allow-run-as-root --bind-to none --host {','.join(hosts)} {PROGRAM} {' '.join(words)}"
        return subprocess.Popen([login, "host1", command], env=os.environ | settings, text=True, stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def on_hosts(self, words, hosts=HOSTS):
        with self.start(words, hosts) as job:
            output, errors = job.communicate(timeout=600)
        self.assertEqual(job.returncode, 0, errors)
        return output, errors

    def alone(self, words):
        return subprocess.run([PROGRAM, *words], cwd=self.folder / "alone", capture_output=True, text=True, check=True).stdout

    def bytes_sent_by(self, host):
        return json.loads(subprocess.check_output(["ip", "-json", "-stats", "link", "show", host]))[0]["stats64"]["rx"]["bytes"]

    def finished_runs(self, results):
        count = 0
        for file in (self.folder / "host1" / results).glob("*"):
            with contextlib.suppress(sqlite3.Error), contextlib.closing(sqlite3.connect(f"file:{file}?mode=ro", uri=True)) as db:
                count += db.execute("SELECT count(*) FROM runs").fetchone()[0]
        return count

    def test_a_sweep_gives_the_table_of_one_process(self):
        words = [*SWEEP, "--repeat=5"]
        self.assertEqual(self.on_hosts(words)[0], self.alone(words))
        self.assertEqual([path.parent.name for path in self.folder.glob("host?/sweep.results")], ["host1"])

    def test_a_plan_gives_the_answer_of_one_process(self):
        words = ["plan", "plan.json", "--runs=20"]
        self.assertEqual(self.on_hosts(words)[0], self.alone(words))

    def test_a_real_run_gives_the_labels_of_one_process(self):
        ours = json.loads(self.on_hosts(["real", "real.json", "--json"])[0])
        theirs = json.loads(self.alone(["real", "real.json", "--workers=3", "--json"]))
        self.assertEqual((ours["workers"], sum(ours["labels"].values())), (3, 240))
        self.assertEqual((ours["labels"], ours["right"]), (theirs["labels"], theirs["right"]))

    def test_a_real_all_reduce_crosses_the_network(self):
        before = self.bytes_sent_by("host3")
        self.on_hosts(["real", "'collective[kind=all-reduce,bytes=6MB,algorithm=ring]'"])
        # In a ring of three, each rank sends two thirds of the buffer in each of two phases.
        self.assertGreater(self.bytes_sent_by("host3") - before, 8e6)

    def test_a_sweep_resumes_after_a_host_is_killed(self):
        words = [*SWEEP, "--repeat=200"]
        with self.start([*words, "--results=killed"]) as job:
            while (finished := self.finished_runs("killed")) == 0 and job.poll() is None:
                time.sleep(0.02)
            for process in subprocess.check_output(["ip", "netns", "pids", "host3"]).split():
                os.kill(int(process), signal.SIGKILL)
            table, errors = job.communicate(timeout=600)
        self.assertEqual(table, "")
        if "PRTE has lost communication" not in errors:  # Open MPI 5.0.7 says this, and then exits with 0
            self.assertNotEqual(job.returncode, 0)
        table, errors = self.on_hosts([*words, "--results=killed"], ["host1", "host2"])
        reused, simulated = map(int, re.search(r"(\d+) runs were there, (\d+) were simulated", errors).groups())
        self.assertGreaterEqual(reused, finished)
        self.assertGreater(simulated, 0)
        self.assertEqual(reused + simulated, 32 * 200)
        self.assertEqual(table, self.alone(words))


def obstacle():
    """Why the test cannot run here, or None."""
    for command in ("unshare", "ip", "hostname", "mpirun"):
        if not shutil.which(command):
            return f"the command {command} is missing"
    if "Open MPI" not in subprocess.run(["mpirun", "--version"], capture_output=True, text=True).stdout:
        return "mpirun is not Open MPI's"
    trial = "mount -t tmpfs none /run; ip netns add one; ip link add type bridge; ip link add type veth; ip netns exec one true"
    done = subprocess.run([*ISOLATED, "sh", "-ec", trial], capture_output=True, text=True)
    return f"network namespaces are not allowed here: {done.stderr.strip()}" if done.returncode else None


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    if os.getpid() == 1 and os.environ.get("LOOM_ISOLATED"):
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
    elif reason := obstacle():
        print("skipped:", reason)
    else:
        os.execvpe(ISOLATED[0], [*ISOLATED, sys.executable, *sys.argv], os.environ | {"LOOM_ISOLATED": "1"})

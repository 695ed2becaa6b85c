"""What changed in this checkout, as git knows it. Paths are relative to the project's root."""
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent
STYLE_SINCE = "d013941"  # files that are older than this commit keep their style


def git(*words: str) -> list[str]:
    """The lines that git prints; none where it fails, as for a commit that a shallow clone lacks."""
    settings = ["-c", "core.quotePath=false", "-c", "diff.renameLimit=0"]  # a commit may move every file
    done = subprocess.run(["git", *settings, *words], cwd=ROOT, capture_output=True, text=True)
    return done.stdout.splitlines() if done.returncode == 0 else []


def has_commit(commit: str) -> bool:
    return bool(git("rev-parse", "--verify", "--quiet", commit + "^{commit}"))


def changed_since(commit: str) -> list[str]:
    """Files that differ from `commit` and still exist, the latest changed first, what is not committed before all."""
    latest = git("diff", "--name-only", "HEAD") + git("log", "--format=", "--name-only", f"{commit}..HEAD")
    differ = set(git("diff", "--name-only", commit))
    return [path for path in dict.fromkeys(latest) if path in differ and (ROOT / path).is_file()]


def first_names(paths: list[str], commit: str) -> dict[str, str]:
    """What each path was called at `commit`, or when it was added later: moves are followed one commit after the other."""
    names = {path: path for path in paths}
    renames = ["--name-status", "--diff-filter=R", "--find-renames"]
    for line in git("diff", *renames, "HEAD") + git("log", "--format=", *renames, f"{commit}..HEAD"):
        if line:
            _, old, new = line.split("\t")
            names = {path: old if name == new else name for path, name in names.items()}
    return names


def added_since(commit: str) -> list[str]:
    """Those of them that are new since `commit`; a file that was only moved is not, however much it has changed besides."""
    added = set(git("diff", "--name-only", "--diff-filter=A", "--find-renames", commit))
    paths = [path for path in changed_since(commit) if path in added]
    there = set(git("ls-tree", "-r", "--name-only", commit))
    untracked = git("ls-files", "--others", "--exclude-standard")
    return untracked + [path for path, first in first_names(paths, commit).items() if first not in there]

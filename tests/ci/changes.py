"""What changed in this checkout, as git knows it. Paths are relative to the project's root."""
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent


def git(*words: str) -> list[str]:
    """The lines that git prints; none where it fails, as for a commit that a shallow clone lacks."""
    settings = ["-c", "core.quotePath=false", "-c", "diff.renameLimit=0"]  # a commit may move every file
    done = subprocess.run(["git", *settings, *words], cwd=ROOT, capture_output=True, text=True)
    return done.stdout.splitlines() if done.returncode == 0 else []


def has_commit(commit: str) -> bool:
    return bool(git("rev-parse", "--verify", "--quiet", commit + "^{commit}"))


def untracked() -> list[str]:
    return git("ls-files", "--others", "--exclude-standard")


def latest_changes() -> list[str]:
    """The files that are not committed, and then those of the last 100 commits, the latest first. Deleted ones are left out."""
    paths = untracked() + git("diff", "--name-only", "HEAD") + git("log", "--format=", "--name-only", "--max-count=100")
    return [path for path in dict.fromkeys(paths) if (ROOT / path).is_file()]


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
    """The files that are new since `commit`; a file that was only moved is not, however much it has changed besides."""
    added = git("diff", "--name-only", "--diff-filter=A", "--find-renames", commit)
    there = set(git("ls-tree", "-r", "--name-only", commit))
    return untracked() + [path for path, first in first_names(added, commit).items() if first not in there]

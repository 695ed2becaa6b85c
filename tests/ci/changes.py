"""What changed in this checkout, as git knows it. Paths are relative to the project's root."""
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent
LAST_CLEAN = "tests/ci/last_clean.txt"  # a commit that passed CI, and a hash of the lint's settings


def git(*words: str) -> list[str]:
    """The lines that git prints; none where it fails, as for a commit that a shallow clone lacks."""
    settings = ["-c", "core.quotePath=false", "-c", "diff.renameLimit=0"]  # a commit may move every file
    done = subprocess.run(["git", *settings, *words], cwd=ROOT, capture_output=True, text=True)
    return done.stdout.splitlines() if done.returncode == 0 else []


def has_commit(commit: str) -> bool:
    return bool(git("rev-parse", "--verify", "--quiet", commit + "^{commit}"))


def untracked() -> list[str]:
    return git("ls-files", "--others", "--exclude-standard")


def differing_from(commit: str) -> list[str]:
    return untracked() + git("diff", "--name-only", "--no-renames", commit)


def unchanged_since(commit: str) -> set[str]:
    """The files that have the path and the content that they had in `commit`; none if this clone lacks it."""
    return set(git("ls-tree", "-r", "--name-only", commit)) - set(differing_from(commit))


def changed_since_last_clean() -> list[str]:
    """The files that differ from the commit in LAST_CLEAN; all files if this clone lacks it."""
    commit = (ROOT / LAST_CLEAN).read_text(encoding="utf-8").split()[0]
    return differing_from(commit) if has_commit(commit) else untracked() + git("ls-files")


def latest_changes() -> list[str]:
    """The files that are not committed, and then those of the last 100 commits, the latest first. Deleted ones are left out."""
    paths = untracked() + git("diff", "--name-only", "HEAD") + git("log", "--format=", "--name-only", "--max-count=100")
    return [path for path in dict.fromkeys(paths) if (ROOT / path).is_file()]


def kept_since(commit: str) -> set[str]:
    """Today's paths of the files that `commit` had. Moves are followed back one commit after the other."""
    today = {path: path for path in git("ls-files")}  # by the name that each file had at the point that the walk has reached
    changes = ["--name-status", "--diff-filter=AR", "--find-renames"]
    lines = git("diff", *changes, "HEAD") + git("log", "--format=", "--topo-order", *changes, f"{commit}..HEAD")
    for line in filter(None, lines):
        status, *names = line.split("\t")
        path = today.pop(names[-1], None)
        if path and status != "A":
            today[names[0]] = path
    return {today[name] for name in git("ls-tree", "-r", "--name-only", commit) if name in today}


def added_since(commit: str) -> list[str]:
    """The files that were created after `commit`. That includes a file in the place of an old one that was moved or deleted."""
    kept = kept_since(commit)
    differing = git("diff", "--name-only", "--diff-filter=AM", "--find-renames", commit)
    return untracked() + [path for path in differing if path not in kept]

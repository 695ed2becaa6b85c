#!/usr/bin/env bash
# check.sh [--headers FOLDER] BINARY [NAME...]: replays commands.txt with this build and says what changed since 1.10.0; status 1 if anything did.
# check.sh --accept BINARY NAME...: takes what these commands print now as what is expected. Only for a change that was meant.
exec python3 "$(dirname "$0")/../compat-1.7/replay.py" "$(dirname "$0")" 1.10.0 "$@"

#!/usr/bin/env bash
# Pictures to look at: lessons 1, 6 and 10 from start to end in both languages. The test program finds the controls in the window,
# and xdotool clicks them. Needs xvfb and xdotool.
#   usage: xvfb-run -a -s '-screen 0 1280x720x24' tests/app/lesson_pictures.sh TEST_APP FOLDER [NUMBER...]
set -euo pipefail
program=$1 out=$2
shift 2
(($#)) || set -- 1 6 10
lessons=$(cd "$(dirname "$0")/../../resources/lessons" && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir -p "$out"

rows=()
for number in "$@"; do
  for file in "$lessons/$(printf %02d $((10#$number)))"-*.md; do
    rows+=("everyLessonIsPlayedToItsEnd:$(basename "$file" .md)")
  done
done
XDG_CONFIG_HOME=$scratch XDG_STATE_HOME=$scratch QT_QPA_PLATFORM=xcb LOOM_LESSON_PICTURES=$out "$program" test_lesson_course "${rows[@]}"

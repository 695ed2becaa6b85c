#!/usr/bin/env bash
# The first five minutes by real clicks at 1280x720, in both languages and themes. Needs xvfb, xdotool and imagemagick.
#   usage: xvfb-run -a -s '-screen 0 1280x720x24' tests/app/first_minutes.sh CLUSTERLOOM_GUI FOLDER
set -euo pipefail
program=$1 out=$2
example=$(cd "$(dirname "$0")/../../examples" && pwd)/02-image-recognition/scenario.json
mkdir -p "$out"

walk() (  # LANGUAGE THEME
  scratch=$(mktemp -d) prefix=$out/first-$1-$2
  options=(--lang "$1" --size 1280x720)
  if [ "$2" = dark ]; then options+=(--dark); fi
  XDG_CONFIG_HOME=$scratch XDG_STATE_HOME=$scratch QT_QPA_PLATFORM=xcb "$program" "${options[@]}" --play "$example" &
  window=$!
  trap 'kill "$window"; wait "$window" || true; rm -rf "$scratch"' EXIT
  picture() {  # NAME WORDS FOR XDOTOOL...
    xdotool "${@:2}" mousemove 900 706 sleep 1
    import -window root -crop 1280x720+0+0 +repage "$prefix-$1.png"
  }
  run_command() {
    xdotool key ctrl+k sleep 1 type "$1"
    xdotool sleep 1 key Return sleep 1
  }
  xdotool sleep 2 search --sync --onlyvisible --name Clusterloom windowmove 0 0 windowfocus
  picture 1-playing sleep 3
  picture 2-real-run mousemove 1110 106 click 1 sleep 4
  run_command addNode
  picture 3-node key End mousemove 1240 106 click 1
  run_command round-robin
  picture 4-scheduler key End mousemove 1240 106 click 1
  picture 5-crash key ctrl+z sleep 1 key End mousemove 300 520 click --repeat 2 --delay 50 1 sleep 1 key x sleep 1 key End
  run_command view/costs
  picture 6-costs sleep 1
)
for theme in light dark; do
  walk en $theme
  walk zh_CN $theme
done

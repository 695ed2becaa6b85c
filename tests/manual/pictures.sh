#!/usr/bin/env bash
# tests/manual/pictures.sh BIN [PAGE...]: makes the manual's outputs and pictures with the programs in the folder BIN.
# With the names of pages, such as "networks", it makes only their outputs and figures. Needs xvfb, xdotool and imagemagick.
set -euo pipefail
[ -n "${LOOM_OWN_DISPLAY:-}" ] || LOOM_OWN_DISPLAY=1 exec xvfb-run -a -s '-screen 0 1280x720x24' "$0" "$@"
root=$(cd "$(dirname "$0")/../.." && pwd)
manual=$root/resources/manual
scratch=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf "$scratch"' EXIT
PATH=$(cd "$1" && pwd):$PATH
export QT_QPA_PLATFORM=xcb
cd "$scratch"
ln -s "$root/examples" .
recognition=examples/02-image-recognition/scenario.json

follow() {  # TUTORIAL FILE: saves the tutorial's FILE and runs its commands, except those of the window
  sed -n "/\`$2\`:\$/,/^[^ ]/s/^    //p" "$manual/tutorials/$1.md" >"$2"
  grep -E '^    (clusterloom |    --)' "$manual/tutorials/$1.md" | bash -e >/dev/null
}
window() { XDG_CONFIG_HOME=$scratch/$language XDG_STATE_HOME=$scratch/$language exec clusterloom-gui --size "${size:-1280x720}" --lang "$language" "$@"; }
keep() { convert shot.png -strip +dither -colors 96 "PNG8:$manual/pictures/$1$suffix.png"; }
still() { (window "${@:2}" --screenshot shot.png); keep "$1"; }
after_keys() { xdotool "${@:2}"; import -window root shot.png; keep "$1"; }

pages=("${@:2}")
"$root/tests/manual/pages.py" "$(command -v clusterloom)" pages "${pages[@]}"
suffix=
while read -r -u 3 page input figure options; do
  [[ $page != '#' && -d pages/$page ]] || continue
  # shellcheck disable=SC2086
  QT_QPA_PLATFORM=offscreen XDG_CONFIG_HOME=$scratch/figures XDG_STATE_HOME=$scratch/figures \
    clusterloom-gui "pages/$page/$input" --lang en --figure "$figure" --width 860px --caption '' --out shot.png $options
  keep "$page"
done 3<"$root/tests/manual/figures.txt"
[ ${#pages[@]} -eq 0 ] || exit 0

follow size-a-cluster night.json
follow compare-schedulers my.lua
clusterloom search 'quorum[bug=no-overlap]' --out stale-read.json >/dev/null || test -f stale-read.json
grep '^    clusterloom ' "$manual/how-to/watch-a-model-server.md" | bash -e >/dev/null
for language in zh en; do
  suffix=.$language
  suffix=${suffix%.en}
  still overview $recognition --at 4.1
  [ $language = zh ] || still election examples/13-raft-partition/scenario.json --at 0.85
  [ $language = zh ] || still build examples/01-canonical-graph/scenario.json --view workflow
  still night-crash crash.loom --at 9h
  still night-plan plan.json --view plan
  still service-spike examples/56-web-service/scenario.json --at 25
  still compare examples/01-canonical-graph/scenario.json --view compare --at 122
  still tournament ranks.json
  [ $language = zh ] || still gallery examples/gallery/04-fraud-detection/scenario.json --at 25min
  [ $language = zh ] || still requests chat.loom --at 4.55
  [ $language = zh ] || still protocol-bug stale-read.json

  window --lesson 1 &
  xdotool search --sync --onlyvisible --name Clusterloom windowmove 0 0 windowfocus mousemove 0 719 sleep 3
  after_keys lesson-question key Next sleep 15 key Next sleep 2 key F4 1 1 1 2 3 sleep 1
  after_keys lesson-answer key Next sleep 15
  kill $!
  wait $! || true
done

# A very wide gallery has all applications in one row, which is cut out and folded.
(QT_QPA_PLATFORM=offscreen size=2900x1100 window --view gallery --screenshot shot.png)
convert shot.png -crop 2876x278+12+444 +repage -crop 2x1@ +repage -append shot.png
keep gallery-cards

# The first transfers are short, so they get more frames, as in playback.
for time in $(LC_ALL=C seq -f %06.3f 0.04 0.04 0.24; LC_ALL=C seq -f %06.3f 0.3 0.25 15.3); do
  (window $recognition --at "$time" --screenshot "frame-$time.png")
done
convert -delay 16 frame-*.png +dither +remap -layers optimize "$manual/pictures/overview.gif"

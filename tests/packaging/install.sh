#!/usr/bin/env bash
# tests/packaging/install.sh BUILD: installs BUILD into a scratch folder, moves it, uses it from another folder, and makes the package.
# Validators that are not installed are skipped.
set -euo pipefail
build=$(cd "$1" && pwd)
version=$(<"$(dirname "$0")/../../VERSION")
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export HOME=$scratch/home QT_QPA_PLATFORM=offscreen
mkdir -p "$HOME"

fail() { echo "error: $*" >&2; exit 1; }
validate() { ! command -v "$1" >/dev/null || "$@" >"$scratch/log" || { cat "$scratch/log"; fail "$1 refuses ${*: -1}"; }; }

cmake --install "$build" --prefix "$scratch/first" --component Runtime >/dev/null
mv "$scratch/first" "$scratch/any where"  # what is found must not hang on the prefix
top="$scratch/any where"
cd /
for file in bin/clusterloom share/man/man1/clusterloom.1.gz share/bash-completion/completions/clusterloom share/zsh/site-functions/_clusterloom \
            share/fish/vendor_completions.d/clusterloom.fish share/clusterloom/{platforms/torus.json,schema/scenario.schema.json,lessons/01-fifth-computer.zh.md}; do
  [ -s "$top/$file" ] || fail "$file is not installed"
done
"$top/bin/clusterloom" run "$top/share/clusterloom/examples/06-cholesky-four-schedulers/scenario.json" --platform stock:torus --save "$scratch/run.loom" >/dev/null
"$top/bin/clusterloom" replay "$scratch/run.loom" --check | grep -q "saved by clusterloom $version" || fail "the saved run does not name its program"

if [ -x "$top/bin/clusterloom-gui" ]; then
  validate desktop-file-validate "$top/share/applications/org.clusterloom.Clusterloom.desktop"
  validate appstreamcli validate --no-net "$top/share/metainfo/org.clusterloom.Clusterloom.metainfo.xml"
  for size in 16 48 512; do [ -s "$top/share/icons/hicolor/${size}x$size/apps/clusterloom.png" ] || fail "no icon of $size pixels"; done
  "$top/bin/clusterloom-gui" --help-all | grep -- --screenshot >/dev/null || fail "--help-all does not list the options"
  "$top/bin/clusterloom-gui" --screenshot "$scratch/window.png" --size 800x600 "$scratch/run.loom"
fi

if command -v dpkg-shlibdeps >/dev/null && command -v file >/dev/null; then  # cpack needs both
  (cd "$scratch" && cpack --config "$build/CPackConfig.cmake" >log 2>&1) || { cat "$scratch/log"; fail "cpack"; }
  package=$(echo "$scratch"/clusterloom_*.deb)
  [[ $(dpkg-deb -f "$package" Depends) == *libsqlite3-0* ]] || fail "the package does not name its libraries"
  [[ $(dpkg-deb -c "$package") == *" ./usr/bin/clusterloom"$'\n'* ]] || fail "the package lacks the program"
fi
echo "installed, moved, used, packed"

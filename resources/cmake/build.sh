#!/usr/bin/env bash
# resources/cmake/build.sh PRESET [-DNAME=VALUE...] [TARGET...]: configures the preset and builds it in build/PRESET, with progress.
# With --configure as the target, it builds nothing.
set -euo pipefail
cd "$(dirname "$0")/../.."
preset=$1 settings=() targets=()
for word in "${@:2}"; do
  if [[ $word == -D* ]]; then settings+=("$word"); else targets+=("$word"); fi
done
folder=build/$preset
mkdir -p "$folder"

# The folders of sources come from variables, or else stay as they were, even if the cache is replaced.
for name in LOOM_QCUSTOMPLOT_SOURCES LOOM_MD4C_SOURCES; do
  value=${!name-$(sed -n "s/^$name:[A-Z]*=//p" "$folder/CMakeCache.txt" 2>/dev/null || true)}
  settings=("-D$name=$value" "${settings[@]}")
done

# Two builds in one folder would damage each other's files.
exec 9>"$folder/build.lock"
flock --nonblock 9 || { echo "Waiting for another build in $folder to end."; flock 9; }

# A cache that was made for another place of the checkout, or by another generator, is replaced. So is one of another compiler,
# which CMake would replace by itself, but without the settings of the preset.
configure() { cmake "$@" --preset "$preset" "${settings[@]}" >"$folder/configure.log" 2>&1; }
if ! { configure && ! grep -q 'require your cache to be deleted' "$folder/configure.log"; } && ! configure --fresh; then
  awk '/^CMake Error/ { shown = 1 } /^(Call Stack|-- )/ { shown = 0 } shown && NF && ++lines <= 20' "$folder/configure.log" >&2
  echo "error: CMake cannot configure the build; $folder/configure.log has all messages" >&2
  echo failed >"$folder/progress"
  exit 1
fi
[ "${targets[*]:-}" = --configure ] || exec python3 resources/cmake/build.py "$folder" "${targets[@]}"

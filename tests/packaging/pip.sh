#!/usr/bin/env bash
# tests/packaging/pip.sh BUILD PYTHON: installs with pip into a new environment, from the checkout and from a git URL, and uses the
# module from another folder. The wheels take the module from BUILD.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
build=$(cd "$1" && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
unset PYTHONPATH CLUSTERLOOM_GUI
export PIP_NO_INDEX=1 PIP_NO_CACHE_DIR=1 PIP_DISABLE_PIP_VERSION_CHECK=1 CLUSTERLOOM_COMPRESS=no

fail() { echo "error: $*" >&2; exit 1; }
pip() { env/bin/python -m pip --quiet "$@"; }

"$2" -m venv --system-site-packages --without-pip env  # the system's pip saves the seconds of installing one
if ! env/bin/python -c "import numpy, pip" 2>/dev/null; then
  echo "skipped: a new environment of $2 lacks pip or NumPy (python3-pip, python3-numpy)"
  exit
fi
package=$(echo "$scratch"/env/lib/python3.*/site-packages)/clusterloom
cp "$root"/tests/packaging/{user,mistakes}.py .

pip install "$root" --config-settings build="$build"
figure=()
[ ! -x "$build/bin/clusterloom-gui" ] || figure=(timeline.svg)
PATH=$scratch env/bin/python user.py "$package" "${figure[@]}"  # no program but the wheel's own can draw it
! command -v mypy >/dev/null || mypy --strict --python-executable env/bin/python user.py mistakes.py
pip uninstall --yes clusterloom
[ ! -e "$package" ] || fail "uninstalling leaves $(ls -A "$package")"

# The repository is made of the sdist, so it has what is not committed yet.
sdist=$(PYTHONPATH=$root/packaging env/bin/python -B -c "import backend; print(backend.build_sdist('.'))")
mkdir repository
tar -xf "$sdist" -C repository --strip-components=1
lacking=$(git -C "$root" ls-files 2>/dev/null | while read -r file; do
  [[ $file == .* || -e repository/$file || ! -e $root/$file ]] || echo "$file"
done || true)
[ -z "$lacking" ] || fail "the sdist lacks $lacking"
git init --quiet repository
git -C repository -c core.compression=0 add .
git -C repository -c user.name=test -c user.email=test@localhost -c commit.gpgSign=false -c gc.auto=0 commit --quiet --message sources
CLUSTERLOOM_BUILD=$build CLUSTERLOOM_FIGURES=no pip install --ignore-installed --no-deps "git+file://$scratch/repository"
env/bin/python user.py "$package"
[ ! -e "$package/bin" ] || fail "the wheel has the program for figures against its settings"

! CMAKE_ARGS=-DCMAKE_DISABLE_FIND_PACKAGE_pybind11=ON CLUSTERLOOM_FIGURES=no pip wheel --no-deps ./repository >log 2>&1 ||
  fail "a wheel was built without pybind11"
grep -q pybind11-dev log || { cat log; fail "the missing package is not named"; }
echo "installed from the checkout and from a git URL, used, typed, removed"

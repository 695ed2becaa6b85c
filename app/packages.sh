# Sourced by app/start.sh, tests/run.sh and packaging/backend: the Debian/Ubuntu packages Clusterloom needs, and how to get them.

LOOM_LIBRARY_PACKAGES="g++ cmake ninja-build
  libboost-graph-dev nlohmann-json3-dev libsqlite3-dev zlib1g-dev libzstd-dev libpugixml-dev libyaml-dev liblua5.4-dev libotf2-trace-dev"
LOOM_PYTHON_PACKAGES="pybind11-dev python3-dev libboost-context-dev"
LOOM_PROGRAM_PACKAGES="pkg-config
  qt6-base-dev qt6-svg-dev libqt6svg6 qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools libgl1-mesa-dev libqcustomplot-dev
  libcli11-dev libopencv-dnn-dev libopencv-imgproc-dev libstb-dev libmd4c-dev libmd4c-html0-dev"
LOOM_BUILD_PACKAGES="ccache $LOOM_LIBRARY_PACKAGES $LOOM_PYTHON_PACKAGES $LOOM_PROGRAM_PACKAGES"
LOOM_RUN_PACKAGES="fonts-dejavu-core fonts-wqy-microhei qt6-translations-l10n qt6-qpa-plugins tzdata python3-numpy"
LOOM_TEST_PACKAGES="git lld clang libgtest-dev libgmock-dev librapidcheck-dev python3-jsonschema file dpkg-dev desktop-file-utils
  openmpi-bin python3-pandas python3-pip python3-venv mypy"
LOOM_CI_PACKAGES="libclang-rt-dev clang-format clang-tidy flake8"

# missing_packages NAME...: prints those that are not installed.
missing_packages() {
  local name
  for name in "$@"; do
    dpkg-query -W -f='${Status}' "$name" 2>/dev/null | grep -q 'ok installed' || echo "$name"
  done
}

# ensure_packages NAME...: installs what is missing, or says in one sentence what cannot be had.
ensure_packages() {
  local missing
  mapfile -t missing < <(missing_packages "$@")
  [ ${#missing[@]} -eq 0 ] && return 0
  if ! command -v apt-get >/dev/null; then
    echo "error: these packages are missing and this system has no apt-get to install them: ${missing[*]}" >&2
    return 1
  fi
  local root=()
  if [ "$(id -u)" -ne 0 ]; then
    if ! command -v sudo >/dev/null; then
      echo "error: these packages are missing; install them as root and start again: ${missing[*]}" >&2
      return 1
    fi
    root=(sudo)
  fi
  echo "Installing ${#missing[@]} Debian packages that Clusterloom needs: ${missing[*]}"
  local log
  log=$(mktemp)
  if ! { "${root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get update &&
         "${root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}"; } >"$log" 2>&1; then
    tail -n 5 "$log" >&2
    echo "error: apt-get could not install: ${missing[*]}" >&2
    rm -f "$log"
    return 1
  fi
  rm -f "$log"
}

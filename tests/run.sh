#!/usr/bin/env bash
# Installs what is missing, adds the tests to the release that app/start.sh builds, and runs them all. No argument.
#   LOOM_CI=1    also format and lint, the sanitizers on the engine and the command line, and the fingerprints of g++ beside clang's;
#                the properties of the schedulers draw 100 cases instead of 25, and Chromium plays the recorded pages
#   LOOM_ALL=1   the same, with all tests of the sanitizer presets, the window and the Python module under both, and the live pages
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
cd "$root"
. app/packages.sh
export QT_QPA_PLATFORM=offscreen
export ASAN_OPTIONS=exitcode=99 UBSAN_OPTIONS=exitcode=99  # their usual status, 1, is also that of a run that failed as a test expects
parts=()
failed=0
ci=${LOOM_CI:-}${LOOM_ALL:-}

part() {  # NAME COMMAND...: runs it, keeps how long it took, and goes on when it fails
  local name=$1 begin=$SECONDS state=done
  shift
  echo "== $name"
  "$@" || { state=FAILED; failed=1; }
  parts+=("$(printf '%5d s  %s%s' $((SECONDS - begin)) "$name" "$([ $state = done ] || echo ': FAILED')")")
  [ $state = done ]
}

# A test of CTest is a whole file, so the cases are counted from what GoogleTest and Qt Test printed.
run_tests() {  # PRESET [OPTION...]
  local status=0 log=build/$1/Testing/Temporary/LastTest.log
  ctest --progress -j $(($(nproc) + 2)) --preset "$@" || status=$?  # two more than the cores, as some tests mostly wait
  awk '/^\[ +OK \]/ { passed++ } /^\[  SKIPPED \].* ms\)$/ { skipped++ } /^\[  FAILED  \].* ms\)$/ { failed++ }
       /^Totals: / { passed += $2; failed += $4; skipped += $6 }
       END { printf "cases in C++: %d passed, %d failed, %d skipped\n", passed, failed, skipped }' "$log"
  echo "the slowest tests:"
  awk 'sub(/^[0-9]+\/[0-9]+ Test: /, "") { name = $0 } /^Test time = / { printf "%5d s  %s\n", $4 + 0.5, name }' "$log" |
    sort -rn | sed -n 1,20p
  return $status
}

# Under a sanitizer, CI leaves out the long statistical tests.
run_short_tests() {  # PRESET [OPTION...]
  GTEST_FILTER=-$(grep -v '^#' tests/ci/long_tests.txt | paste -sd:) run_tests "$@"
}

# Under the thread sanitizer, the window needs all cores to answer before its tests give up.
run_tests_in_turn() {  # PRESET
  run_tests "$1" -j 1
}

run_third_of_short_tests() {  # PRESET
  local share
  share=$(python3 tests/ci/share.py "build/$1") && run_short_tests "$1" -I "$share"
}

drive_pages() {  # BROWSER SCRIPT...
  local script status=0
  for script in "${@:2}"; do
    LOOM_BROWSER=$1 node "tests/player/$script.js" build/release/bin/clusterloom "build/pages/$1/$script" || status=1
  done
  return $status
}

sanitize() {  # RUNNER PRESET [-DNAME=VALUE...]
  part "$2: build" resources/cmake/build.sh "${@:2}" && part "$2: tests" "$1" "$2"
}

# These options shorten CI's builds and leave what a sanitizer detects unchanged. Its stack traces have no line numbers.
sanitizer_flags() {  # PRESET
  local flags="-g0 -fno-sanitize-ignorelist"  # matching every name with clang's list of exemptions is slow
  case $1:$(clang++ -dumpversion) in
    # Before version 15, clang emits the code that finds a use after return, but does not run it by default.
    asan:14.*) flags+=" -fsanitize-address-use-after-return=never" ;;
    # The asan build checks the warnings.
    tsan:*) flags+=" -w" ;;
  esac
  echo "-DCMAKE_CXX_FLAGS_DEBUG=$flags"
}

# Many tests wait, so these presets are built meanwhile at the lowest priority. A later build of the same preset waits for this one,
# does what is left and reports the errors.
build_in_background() {  # PRESET...
  set -m  # a process group of its own lets the compilers end with this script
  for preset; do nice -n 19 resources/cmake/build.sh "$preset" "$(sanitizer_flags "$preset")" || true; done </dev/null &>/dev/null &
  set +m
  trap 'for job in $(jobs -pr); do kill -- "-$job" || true; done' EXIT
}

# shellcheck disable=SC2086
part "packages" ensure_packages $LOOM_BUILD_PACKAGES $LOOM_RUN_PACKAGES $LOOM_TEST_PACKAGES ${ci:+$LOOM_CI_PACKAGES} \
  ${LOOM_ALL:+firefox-esr} || exit 1
part "release: build" resources/cmake/build.sh release -DLOOM_TESTS=ON -DLOOM_QUICK_TESTS="$([ -n "$ci" ] && echo OFF || echo ON)" \
  ${ci:+-DLOOM_GUI_ASSERTIONS=ON} || exit 1
if [ -n "$ci" ] && [ -z "${LOOM_ALL:-}" ]; then build_in_background asan tsan; fi
part "release: tests" run_tests release || true
if [ -n "$ci" ]; then
  part "recorded pages in Chromium" drive_pages chromium drive drive_lessons || true
  if [ -n "${LOOM_ALL:-}" ]; then
    if part "browser: build" app/features/browser/build.sh; then
      for browser in chromium firefox; do part "live pages in $browser" drive_pages $browser drive_live drive_lab || true; done
    fi
    sanitize run_tests asan -DLOOM_GUI=ON -DLOOM_PYTHON=ON -DLOOM_SANITIZE_EXCEPT= || true
    sanitize run_tests_in_turn tsan -DLOOM_GUI=ON -DLOOM_PYTHON=ON || true
    part "dev: build" resources/cmake/build.sh dev || true
  else
    ASAN_OPTIONS+=:malloc_context_size=10  # the frames kept of each allocation for a report; the usual 30 slow the tests
    sanitize run_third_of_short_tests asan "$(sanitizer_flags asan)" || true
    sanitize run_short_tests tsan "$(sanitizer_flags tsan)" || true
  fi
  part "fingerprints of g++ and clang" tests/compilers.sh || true
  part "the engine compiles for 32 bits" python3 tests/ci/wasm32.py build/release || true
  part "format and lint" python3 tests/ci/lint.py build/release || true  # last, since it needs as much memory as a build
fi
echo "== how long each part took"
printf '%s\n' "${parts[@]}" "$(printf '%5d s  in all' "$SECONDS")"
exit $failed

#!/usr/bin/env bash
# Compares the command line of the presets dev (clang++, assertions) and release (g++, optimised), which must be built: the
# fingerprints of every example under every network model, twelve schedulers (some: fewer, or their system) and three seeds, by one
# thread and by two. An argument names another preset in place of release, a second one in place of dev.
set -euo pipefail
cd "$(dirname "$0")/.."
release=${1:-release} debug=${2:-dev}

prints() {  # FOLDER JOBS
    local scenario schedulers cases
    for scenario in examples/*/scenario.json; do
        schedulers=fifo,round-robin,random,heft,cpop,peft,dls,etf,min-min,max-min,sufferage,mct
        # Those that plan before the run cannot follow an autoscaler.
        if grep -qE '"(autoscaler|estimate)"' "$scenario"; then schedulers=fifo,easy-count,conservative-machines,multifactor; fi
        if grep -qE '"(storage|monitoring|timeout)": [{"]' "$scenario"; then schedulers=fifo,heft; fi  # long runs
        cases=(--schedulers "$schedulers")
        if grep -q '"system":' "$scenario"; then cases=(); fi
        # A run that loses its input fails with status 1, and must do so alike.
        { "build/$1/bin/clusterloom" sweep "$scenario" --vary seed=1..3 --networks all --jobs "$2" --json "${cases[@]}" || [ $? = 1 ]; } |
            grep -E '"(fingerprint|makespan)"'
    done
}

prints "$debug" 2 >build/prints-debug
for other in "$release 1" "$release 2"; do
    read -r folder jobs <<<"$other"
    prints "$folder" "$jobs" >build/prints-other
    cmp build/prints-debug build/prints-other || { echo "error: $folder with $jobs threads differs from $debug" >&2; exit 1; }
done
echo "$(grep -c fingerprint build/prints-debug) runs: the same makespans and fingerprints from clang++ Debug and g++ Release, by one thread and by two"

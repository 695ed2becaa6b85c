// What the ranks of an MPI job do: for each a list of operations, whether it was written, generated or recorded.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/features/ranks/collectives/collective.h"
#include "core/workloads/job_form_kind.h"

namespace loom {

inline constexpr std::uint32_t kMaxProgramRanks = 100'000;

// As in the MPI standard, section 3.4. A standard send is eager or a rendezvous by its size.
enum class SendMode : std::uint8_t { standard, synchronous, buffered };

struct RankOperation {
    static constexpr std::uint32_t kAny = 0xFFFFFFFFU;       // wildcard for the peer or tag of a receive
    static constexpr std::uint32_t kBlocking = 0xFFFFFFFFU;  // the request of a blocking call
    enum class Kind : std::uint8_t {
        compute,     // `amount` flop
        computeFor,  // `amount` s, on a core of the reference speed
        send,        // `amount` B
        receive,
        collective,
        wait,     // waits for `request`
        waitAll,  // waits for all open requests of the rank
        save,     // a checkpoint; all ranks make the same ones
        repeat,   // repeats what follows, up to its `end`, `amount` times; they nest
        end,
    };
    Kind kind = Kind::compute;
    SendMode mode = SendMode::standard;
    std::uint32_t peer = kAny;  // a rank of the whole job
    std::uint32_t tag = 0;
    std::uint32_t group = 0;            // the communicator
    std::uint32_t request = kBlocking;  // identifies a non-blocking call until it is waited for
    std::uint32_t line = 0;             // the line in the program's text or trace, from 1; 0: it has none
    double amount = 0;
    Collective collective = {};
    friend bool operator==(const RankOperation&, const RankOperation&) = default;
};

// Peers, roots and groups are in range, `repeat` and `end` pair up, and every `wait` names an open request. Whether the ranks'
// messages and collectives match shows only when they run.
struct RankPrograms {
    std::vector<std::vector<RankOperation>> ranks;
    std::vector<std::vector<std::uint32_t>> groups;  // each group's ranks in order; the first group holds all
};

// Immutable. Like an MPI program, it may run on any number of ranks.
struct RankJob {
    static constexpr JobFormKind kForm{
        .name = Text("a program of ranks"), .examples = Text("'collective' or 'stencil'"), .failsInFiles = true};

    std::string name;                    // the name of its file or generator, for messages
    std::optional<std::uint32_t> ranks;  // if unset, the system chooses
    // Thread-safe. Errors name the line.
    Function<Result<std::shared_ptr<const RankPrograms>>(std::uint32_t ranks)> programs;
    std::optional<double> recordedSeconds = {};  // the duration of a trace with times
    std::string format = {};                     // the detected format
    Messages warnings = {};                      // parts of a trace that were left out or simplified
    bool timesAreSleeps = false;                 // they are the same on any core
};

}  // namespace loom

#include "app/cli/common/launched.h"

#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>

#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "sim/parallel/processes/mpi_group.h"

namespace loom::cli {

namespace {

struct LaunchedRank {
    std::optional<MpiLaunch> launch = findMpiLaunch([](const char* name) { return std::getenv(name); });
    bool awaited = false;  // the other ranks are waiting for this one to join
    std::unique_ptr<ProcessGroup> group;
};

LaunchedRank& launchedRank() {
    static LaunchedRank rank;
    return rank;
}

Status joinWith(const Status& mine) {
    LaunchedRank& self = launchedRank();
    self.awaited = false;
    Result<std::unique_ptr<ProcessGroup>> group = joinMpiGroup(*self.launch);
    if (!group) return group.error();
    self.group = std::move(*group);
    return self.group->agree(mine);
}

}  // namespace

bool isFirstRank() { return !launchedRank().launch || launchedRank().launch->rank == 0; }

Result<ProcessGroup*> joinRanks() {
    if (launchedRank().awaited)
        if (const Status joined = joinWith(Done{}); !joined) return joined.error();
    return launchedRank().group.get();
}

bool beginRank(const std::string& command) {
    LaunchedRank& self = launchedRank();
    if (!self.launch) return true;
    const CommandRow* row = findCommand(command);
    self.awaited = row != nullptr && row->usesRanks;
    if (!isFirstRank()) {
        keepQuiet();
        return self.awaited;
    }
    if (!self.awaited && self.launch->size > 1)
        reportWarning(
            Message("only real, sweep and plan use ranks, so rank 0 of %1 works alone; with CLUSTERLOOM_MPI=off every process "
                    "runs its own command",
                    {self.launch->size}));
    return true;
}

// mpirun kills all ranks as soon as one fails, so only rank 0 returns a failure; otherwise its message could be cut off.
int endRank(int status) {
    LaunchedRank& self = launchedRank();
    if (self.awaited) {
        const Status mine = status == kDone ? Status(Done{}) : unreportedError().value_or(failure("the command has failed"));
        const Status all = joinWith(mine);
        if (!all && self.group && status == kDone) status = reportError(all.error());
    }
    self.group.reset();
    return isFirstRank() ? status : kDone;
}

int abandonRanks(const Error& error) {
    const LaunchedRank& self = launchedRank();
    const std::string where = isFirstRank() ? "" : " (on rank " + std::to_string(self.launch->rank) + ")";
    const Message why = Message("%1%2", {oneLine(error.text()), where});
    if (self.group)
        self.group->abandon(why);
    else
        std::fprintf(stderr, "error: %s\n", why.english().c_str());
    return kRunFailed;
}

}  // namespace loom::cli

// pack() and unpack() of export.h.
#include <utility>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/include/clusterloom/export.h"

namespace clusterloom {

Result<std::string> pack(const Run& run) {
    return guarded({}, [&]() -> Result<std::string> {
        const RunOrigin& origin = RunAccess::origin(run);
        loom::Result<std::string> bytes =
            loom::packRun(*RunAccess::inside(run), {origin.file, origin.savedForm, run.scheduler()});
        if (!bytes) return errorOf(bytes.error());
        return std::move(*bytes);
    });
}

Result<Run> unpack(std::string_view bytes) {
    return guarded({}, [&]() -> Result<Run> {
        RunOrigin origin;
        loom::Result<loom::RunPtr> run = loom::unpackRun(bytes, origin);
        if (!run) return errorOf(run.error());
        return RunAccess::made(std::move(*run), std::move(origin));
    });
}

}  // namespace clusterloom

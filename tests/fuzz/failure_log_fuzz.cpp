// Any bytes as a log of failures: an error that names a cause, or outages that do not end before they begin.
#include <cstdint>
#include <cstdlib>

#include "core/features/jobs/clusters/failure_log.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto log = loom::readFailureLog({reinterpret_cast<const char*>(data), size});
    if (!log && log.error().cause.empty()) std::abort();
    if (!log) return 0;
    for (const loom::LoggedFailure& row : log->rows)
        if (!(row.end >= row.begin && row.factor >= 1)) std::abort();
    return 0;
}

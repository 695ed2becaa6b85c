// Any bytes as a table of carbon intensities or prices: an error that names a cause, or values that are not negative.
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "core/features/readers/table/trace_sheet.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto values = loom::traceOfSheet({reinterpret_cast<const char*>(data), size}, "", size % 2 == 0);
    if (!values) {
        if (values.error().cause.empty()) std::abort();
        return 0;
    }
    for (const auto& [time, value] : *values)
        if (!(value >= 0)) std::abort();
    return 0;
}

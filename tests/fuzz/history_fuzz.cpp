// Any bytes as a history: an error that says something, or a history that can be checked, measured and written.
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "core/features/programs/protocols/checkers/history_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const loom::Result<loom::HistoryFile> file = loom::parseHistory({reinterpret_cast<const char*>(data), size});
    if (!file.ok() && file.error().cause.empty()) std::abort();
    if (!file.ok()) return 0;
    const loom::HistoryCheck check = loom::checkHistory(*file->workload, file->history);
    if (check.position > size || check.text.empty() != (check.validity == loom::Validity::valid)) std::abort();
    if (loom::historyFigures(*file->workload, file->history).empty() || loom::writeHistory(file->history).empty()) std::abort();
    return 0;
}

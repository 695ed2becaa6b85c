// Any bytes as a table of a model's predictions.
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "core/features/crowd/workload/guess_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view content(reinterpret_cast<const char*>(data), size);
    (void)loom::isGuessTable(content);
    const auto table = loom::parseGuessTable(content);
    if (!table) return 0;
    const loom::LabelJob& job = table->job;
    for (std::size_t item = 0; item < job.items.size(); ++item) {
        const double confidence = job.models.front().guesses.at(item).confidence;
        if (job.items[item].truth >= job.classes.size() || !(confidence >= 0 && confidence < 1)) std::abort();
    }
    return 0;
}

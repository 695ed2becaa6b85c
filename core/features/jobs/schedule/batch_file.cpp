#include "core/features/jobs/schedule/batch_file.h"

#include <nlohmann/json.hpp>

#include "core/io/fields/json_values.h"
#include "core/schedule/batch/batch_fields.h"

namespace loom {

std::vector<std::pair<std::string, std::string>> addedBatchRules(const BatchRules& before, const BatchRules& after) {
    const auto keysOf = [](BatchRules rules) { return writeFields([&](Fields& f) { describeBatchRules(f, rules); }); };
    const Json had = keysOf(before), has = keysOf(after);
    std::vector<std::pair<std::string, std::string>> added;
    for (const auto& [key, value] : has.items())
        if (!had.contains(key)) added.emplace_back(key, compactJson(value));
    return added;
}

}  // namespace loom

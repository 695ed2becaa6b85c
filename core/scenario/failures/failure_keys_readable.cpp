#include "core/scenario/failures/failure_keys_readable.h"

namespace loom {

Status checkFailureKeysReadable(const ScenarioFile& file) {
    ScenarioFile keys;
    const auto take = [&](auto... member) { ((keys.*member = file.*member), ...); };
    using File = ScenarioFile;
    take(&File::failures, &File::retry, &File::secondAttempts, &File::copies, &File::checksums, &File::shedding, &File::giveUp,
         &File::detection, &File::savePoints, &File::schedulerHost, &File::features);
    const Result<ScenarioFile> read = parseScenario(formatScenario(keys), {});
    if (!read) return read.error();
    return Done{};
}

}  // namespace loom

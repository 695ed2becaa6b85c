// Workload files that many scenarios name, read once.
#pragma once

#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/import/importer.h"
#include "core/scenario/scenario.h"

namespace loom {

// Thread-safe. It does not notice a file that changes.
class ImportCache {
public:
    // Like importWorkload(). The results share their graph and recording.
    Result<ImportedWorkload> read(const std::string& path, const Assumptions& assume);
    // The result of `fold`, which must depend only on the other arguments. Clusters of several sizes share it.
    std::shared_ptr<const TaskGraph> folded(const std::shared_ptr<const TaskGraph>& graph, std::uint32_t widestNode,
                                            const Function<std::shared_ptr<const TaskGraph>()>& fold);
    // The result of `fit`, which finds the batch policy of the log that `past` replays. Two threads may both call it.
    Spec policyOf(const ScenarioFile& past, const Function<Spec()>& fit);

private:
    struct Entry {
        std::string path;
        Assumptions assume;
        Result<ImportedWorkload> workload;
    };
    struct Folded {
        std::shared_ptr<const TaskGraph> source, result;
        std::uint32_t widestNode = 0;
    };
    std::mutex mutex_;
    std::vector<Entry> entries_;
    Folded lastFolded_;
    std::vector<std::pair<ScenarioFile, Spec>> policies_;
};

// Like resolveScenario(), with workload files from `imports`. `like` may be null.
Result<ScenarioPtr> resolveScenario(ScenarioFile file, const Scenario* like, ImportCache& imports);

}  // namespace loom

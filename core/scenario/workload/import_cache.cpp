#include "core/scenario/workload/import_cache.h"

#include <filesystem>
#include <system_error>

namespace loom {

Result<ImportedWorkload> ImportCache::read(const std::string& path, const Assumptions& assume) {
    std::error_code failed;
    const std::filesystem::path absolute = std::filesystem::absolute(path, failed);
    const std::string key = failed ? path : absolute.string();
    const std::lock_guard lock(mutex_);
    for (const Entry& entry : entries_)
        if (entry.path == key && entry.assume == assume) return entry.workload;
    entries_.push_back({key, assume, importWorkload(path, assume)});
    return entries_.back().workload;
}

std::shared_ptr<const TaskGraph> ImportCache::folded(const std::shared_ptr<const TaskGraph>& graph, std::uint32_t widestNode,
                                                     const Function<std::shared_ptr<const TaskGraph>()>& fold) {
    const std::lock_guard lock(mutex_);
    if (lastFolded_.source != graph || lastFolded_.widestNode != widestNode) lastFolded_ = {graph, fold(), widestNode};
    return lastFolded_.result;
}

Spec ImportCache::policyOf(const ScenarioFile& past, const Function<Spec()>& fit) {
    std::unique_lock lock(mutex_);
    for (const auto& [file, policy] : policies_)
        if (file == past) return policy;
    lock.unlock();  // the fit reads from this cache
    Spec policy = fit();
    lock.lock();
    return policies_.emplace_back(past, std::move(policy)).second;
}

}  // namespace loom

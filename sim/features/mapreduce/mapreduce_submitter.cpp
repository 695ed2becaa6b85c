#include "sim/features/mapreduce/mapreduce_submitter.h"

#include <algorithm>
#include <utility>

#include "core/base/function.h"

namespace loom {

MapReduceSubmitter::MapReduceSubmitter(SystemRuntime& runtime, const MapReduceChain& chain, Function<void(std::uint32_t)> submit)
    : runtime_(runtime),
      chain_(chain),
      submit_(std::move(submit)),
      jobs_(chain.jobs.size()),
      actions_(chain.flow->actions.size()),
      jobsLeft_(chain.jobs.size()) {
    for (std::uint32_t j = 0; j < jobs_.size(); ++j) {
        jobs_[j].parentsLeft = chain.jobs[j].parents.size();
        for (const std::uint32_t parent : chain.jobs[j].parents) jobs_[parent].readers.push_back(j);
    }
    for (std::uint32_t a = 0; a < actions_.size(); ++a) {
        actions_[a].afterLeft = chain.flow->actions[a].after.size();
        for (const std::uint32_t earlier : chain.flow->actions[a].after) actions_[earlier].followers.push_back(a);
    }
}

void MapReduceSubmitter::start() {
    for (std::uint32_t a = 0; a < actions_.size(); ++a)
        if (actions_[a].afterLeft == 0) await(a);
}

void MapReduceSubmitter::await(std::uint32_t action) {
    const DataflowAction& row = chain_.flow->actions[action];
    runtime_.after(std::max(Time::fromSeconds(row.pause), Time::fromSeconds(row.submit) - runtime_.now()),
                   [this, action] { begin(action); });
}

void MapReduceSubmitter::begin(std::uint32_t action) {
    const std::uint32_t last = chain_.lastJobs[action];
    if (jobs_[last].complete) return end(action);
    jobs_[last].actions.push_back(action);
    std::vector<std::uint32_t> due;
    for (std::vector<std::uint32_t> open{last}; !open.empty();) {
        const std::uint32_t job = open.back();
        open.pop_back();
        if (std::exchange(jobs_[job].wanted, true)) continue;
        if (jobs_[job].parentsLeft == 0) due.push_back(job);
        open.insert(open.end(), chain_.jobs[job].parents.begin(), chain_.jobs[job].parents.end());
    }
    std::sort(due.begin(), due.end());
    for (const std::uint32_t job : due) submit_(job);
}

void MapReduceSubmitter::end(std::uint32_t action) {
    for (const std::uint32_t follower : actions_[action].followers)
        if (--actions_[follower].afterLeft == 0) await(follower);
}

void MapReduceSubmitter::complete(std::uint32_t job) {
    jobs_[job].complete = true;
    if (--jobsLeft_ == 0) return runtime_.finish();
    for (const std::uint32_t reader : jobs_[job].readers)
        if (--jobs_[reader].parentsLeft == 0 && jobs_[reader].wanted) submit_(reader);
    for (const std::uint32_t action : jobs_[job].actions) end(action);
}

}  // namespace loom

#include "core/features/spark/import/spark_replay.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "core/base/stable_sort.h"

namespace loom {
namespace {

constexpr std::size_t kMaxTriggersSought = 256;  // how many earlier stages of a job are searched

class ReplayGrouper {
public:
    explicit ReplayGrouper(const SparkLog& log) : log_(log), ran_(log) {
        for (std::size_t job = 0; job < log.jobs.size(); ++job)
            for (const std::uint64_t stage : log.jobs[job].stages) listedBy_[stage].push_back(job);
    }

    SparkReplay run() {
        gatherStages();
        // By job of the log; a stage that none lists is a job of its own.
        std::map<std::size_t, std::vector<std::uint32_t>> stagesOf;
        for (std::uint32_t s = 0; s < replay_.stages.size(); ++s) {
            std::vector<std::uint32_t>& ofJob = stagesOf[ownerOf(replay_.stages[s]).value_or(log_.jobs.size() + s)];
            findParents(s, ofJob);
            ofJob.push_back(s);
        }
        for (const auto& [job, stages] : stagesOf) addJobs(job < log_.jobs.size() ? &log_.jobs[job] : nullptr, stages);
        sortJobs();
        return std::move(replay_);
    }

private:
    void gatherStages() {
        std::map<LoggedStageAttempt, ReplayedStage> tries;
        for (const SparkAttempt& attempt : log_.attempts) {
            if (attempt.resubmitted || std::isnan(attempt.finish - attempt.launch)) continue;
            const LoggedStageAttempt key{attempt.stage, attempt.stageAttempt};
            const auto times = log_.stageTimes.find(key);
            // Nothing waits for an attempt that outlasts its stage: a speculative attempt that lost, or one of a stage that has
            // failed.
            double completion = times == log_.stageTimes.end() ? attempt.finish : times->second.completion;
            if (attempt.launch > completion && !attempt.success) continue;
            if (!(completion >= attempt.launch)) completion = attempt.finish;
            tries[key].tasks.push_back({&attempt, std::min(attempt.finish, completion)});
        }
        for (auto& [key, stage] : tries) {
            stableSort(stage.tasks, {},
                       [](const ReplayedTask& task) { return std::pair(task.attempt->launch, task.attempt->index); });
            stage.name = "stage " + std::to_string(key.first) + (key.second > 0 ? " retry " + std::to_string(key.second) : "");
            stage.end = std::ranges::max(stage.tasks, {}, &ReplayedTask::finish).finish;
            const auto times = log_.stageTimes.find(key);
            stage.submission = stage.firstLaunch();
            if (times != log_.stageTimes.end() && times->second.submission < stage.submission)
                stage.submission = times->second.submission;
            replay_.stages.push_back(std::move(stage));
        }
        stableSort(replay_.stages, {}, &ReplayedStage::firstLaunch);
    }

    // Of the jobs that need a stage, the earliest that is active makes it run (DAGScheduler.activeJobForStage).
    [[nodiscard]] std::optional<std::size_t> ownerOf(const ReplayedStage& stage) const {
        const auto listed = listedBy_.find(stage.tasks.front().attempt->stage);
        if (listed == listedBy_.end()) return std::nullopt;
        std::optional<std::size_t> latest;
        for (const std::size_t job : listed->second) {
            if (log_.jobs[job].submission > stage.firstLaunch()) continue;
            if (!(log_.jobs[job].end < stage.firstLaunch())) return job;
            latest = job;
        }
        return latest;
    }

    void findParents(std::uint32_t number, const std::vector<std::uint32_t>& earlierOfJob) {
        std::vector<ReplayedStage>& stages = replay_.stages;
        ReplayedStage& stage = stages[number];
        const std::uint64_t id = stage.tasks.front().attempt->stage;
        std::set<std::uint32_t> parents;
        for (const std::uint64_t parent : log_.stages.at(id).parents) {
            const std::vector<std::uint32_t>& tries = triesOf_[ran_.standingFor(parent)];
            for (std::size_t i = tries.size() - std::min(tries.size(), kMaxTriggersSought); i < tries.size(); ++i)
                if (i == 0 || stages[tries[i]].end <= stage.firstLaunch()) parents.insert(tries[i]);
        }
        // A stage is submitted with its job or when another has ended. That tells the parent where the log names none, as before
        // Spark 1.4, and the failed reader for whose sake a stage runs again.
        std::optional<std::uint32_t> trigger;
        for (std::size_t i = earlierOfJob.size() - std::min(earlierOfJob.size(), kMaxTriggersSought); i < earlierOfJob.size();
             ++i)
            if (const double end = stages[earlierOfJob[i]].end;
                end <= stage.submission && (!trigger || end >= stages[*trigger].end))
                trigger = earlierOfJob[i];
        const bool explained = !parents.empty() && stage.tasks.front().attempt->stageAttempt == 0;
        if (trigger && !explained) parents.insert(*trigger);
        stage.parents.assign(parents.begin(), parents.end());
        for (const std::uint32_t parent : parents) stages[parent].isRead = true;
        triesOf_[id].push_back(number);
    }

    // A job has one last stage. One that failed may have several that nothing follows; each further one is a job of its own.
    void addJobs(const SparkJob* logged, const std::vector<std::uint32_t>& own) {
        std::vector<ReplayedStage>& stages = replay_.stages;
        double submission = logged != nullptr ? logged->submission : stages[own.front()].submission;
        std::set<std::uint32_t> open(own.begin(), own.end());
        for (const std::uint32_t s : own) submission = std::fmin(submission, stages[s].submission);
        for (bool first = true; !open.empty(); first = false) {
            const std::uint32_t last = *open.rbegin();
            ReplayedJob job{logged != nullptr ? "job " + std::to_string(logged->id) : "", logged != nullptr ? logged->pool : "",
                            last, submission, stages[last].firstLaunch()};
            if (!first || logged == nullptr || !names_.insert(job.name).second)
                job.name += (job.name.empty() ? "" : ", ") + stages[last].name;
            for (std::vector<std::uint32_t> walk{last}; !walk.empty();) {
                ReplayedStage& stage = stages[walk.back()];
                const bool fresh = open.erase(walk.back()) > 0;
                walk.pop_back();
                if (!fresh) continue;
                stage.job = static_cast<std::uint32_t>(replay_.jobs.size());
                job.firstLaunch = std::min(job.firstLaunch, stage.firstLaunch());
                job.end = std::max(job.end, stage.end);
                walk.insert(walk.end(), stage.parents.begin(), stage.parents.end());
            }
            replay_.jobs.push_back(std::move(job));
        }
    }

    void sortJobs() {
        std::vector<std::uint32_t> order(replay_.jobs.size()), place(replay_.jobs.size());
        std::iota(order.begin(), order.end(), 0U);
        stableSort(order, {}, [&](std::uint32_t job) { return replay_.jobs[job].submission; });
        std::vector<ReplayedJob> sorted;
        for (const std::uint32_t job : order) {
            place[job] = static_cast<std::uint32_t>(sorted.size());
            sorted.push_back(std::move(replay_.jobs[job]));
        }
        replay_.jobs = std::move(sorted);
        for (ReplayedStage& stage : replay_.stages) stage.job = place[stage.job];
    }

    const SparkLog& log_;
    SparkStagesThatRan ran_;
    std::map<std::uint64_t, std::vector<std::size_t>> listedBy_;   // jobs, by stage id
    std::map<std::uint64_t, std::vector<std::uint32_t>> triesOf_;  // the attempts so far, by stage id
    std::set<std::string> names_;                                  // job names in use
    SparkReplay replay_;
};

}  // namespace

SparkReplay replayOfLog(const SparkLog& log) { return ReplayGrouper(log).run(); }

}  // namespace loom

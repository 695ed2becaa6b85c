// Rigid jobs as scenarios, for the tests of batch policies.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/features/checker/checker.h"
#include "sim/session/session.h"

namespace loom::test {

// Times in seconds.
struct RigidJob {
    double submit = 0;
    std::uint32_t cores = 1;
    double runtime = 1, estimate = 0;
    std::string user = {}, queue = {};
};

// Jobs j1, j2 ... on so many nodes of one core.
inline ScenarioFile jobsOn(const std::vector<RigidJob>& jobs, std::size_t nodes, const std::string& scheduler) {
    InlineWorkload workload;
    for (const RigidJob& job : jobs) {
        InlineTask& task = workload.tasks.emplace_back();
        task.id = "j" + std::to_string(workload.tasks.size());
        task.work = job.runtime * 1e9;
        task.release = job.submit;
        task.terms.parts = job.cores;
        task.job = {job.estimate, 0, job.user, job.queue};
    }
    ScenarioFile file;
    file.workload = std::move(workload);
    file.platform = Spec{"star", {{"nodes", std::to_string(nodes)}}};
    file.scheduler = parseSpec(scheduler).value();
    return file;
}

inline InlineTask& jobOf(ScenarioFile& file, std::size_t number) {
    return std::get<InlineWorkload>(file.workload).tasks[number - 1];
}

// Which must finish, and satisfy the checker.
inline RunPtr judgedRun(const ScenarioFile& file) {
    RunControl control;
    RunPtr run = simulate(resolveScenario(file).value(), control).value();
    EXPECT_EQ(run->outcome, Outcome::finished) << run->failure;
    for (const Violation& violation : checkTrace(*run)) ADD_FAILURE() << violation.text;
    return run;
}

// Of the last attempts, by task.
inline std::vector<double> startsOf(const Run& run) {
    std::vector<double> starts(run.scenario->graph->taskCount());
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (const Record& record = (*run.trace)[i]; record.kind == RecordKind::computeBegin)
            starts[record.subject] = record.time.seconds();
    return starts;
}
inline std::vector<double> startsOf(const ScenarioFile& file) { return startsOf(*judgedRun(file)); }

}  // namespace loom::test

// The metrics of admission, of tardiness and of fairness among users.
#include <algorithm>
#include <vector>

#include "core/base/statistics.h"
#include "core/results/measures/measures.h"
#include "core/results/measures/task_statistic.h"

namespace loom {

namespace {

std::optional<double> readRejectedJobs(const RunMeasures& of) { return static_cast<double>(rejectedJobs(of)); }

// Of each finished job that has a deadline, in s.
std::vector<double> tardinessOfJobs(const RunMeasures& of) {
    std::vector<double> all;
    for (const JobTime& job : of.jobs())
        if (const double deadline = of.run().scenario->graph->deadline(job.task); deadline > 0)
            all.push_back(std::max(0.0, job.response - deadline));
    return all;
}

std::optional<double> readMeanTardiness(const RunMeasures& of) {
    const std::vector<double> all = tardinessOfJobs(of);
    return all.empty() ? std::nullopt : std::optional(mean(all));
}

std::optional<double> readMaxTardiness(const RunMeasures& of) {
    const std::vector<double> all = tardinessOfJobs(of);
    return all.empty() ? std::nullopt : std::optional(std::ranges::max(all));
}

// The mean of each user who has a finished job. Jobs without a user are left out.
std::vector<double> meansOfUsers(const RunMeasures& of, TaskQuantity quantity) {
    const TaskGraph& graph = *of.run().scenario->graph;
    std::vector<std::vector<JobTime>> byUser(graph.userCount() + 1);
    for (const JobTime& job : of.jobs()) byUser[graph.user(job.task)].push_back(job);
    std::vector<double> means;
    for (std::size_t user = 1; user < byUser.size(); ++user)
        if (const std::optional<double> mean = statisticOf(byUser[user], {quantity})) means.push_back(*mean);
    return means;
}

// Jain's index is (sum of x)^2 / (n * sum of x^2). A bounded slowdown is at least 1, so the divisor is never 0.
std::optional<double> readUserFairness(const RunMeasures& of) {
    const std::vector<double> means = meansOfUsers(of, TaskQuantity::boundedSlowdown);
    double sum = 0, squares = 0;
    for (const double mean : means) {
        sum += mean;
        squares += mean * mean;
    }
    return means.empty() ? std::nullopt : std::optional(sum * sum / (static_cast<double>(means.size()) * squares));
}

std::optional<double> readWorstUserWait(const RunMeasures& of) {
    const std::vector<double> means = meansOfUsers(of, TaskQuantity::wait);
    return means.empty() ? std::nullopt : std::optional(std::ranges::max(means));
}

constexpr Text kNeedsJobWithDeadline("the records of a finished job that states a deadline");
constexpr Text kNeedsJobWithUser("the records of a finished job that states a user");

constexpr MeasureDef kJobMeasures[] = {
    {"rejectedJobs", Text(), MeasureUnit::count, Better::less, "jobs that the scheduler did not admit", readRejectedJobs,
     MeasureListing::ifAny, Text(), withNoRecords},
    {"meanTardiness", Text(), MeasureUnit::seconds, Better::less,
     "max(0, finish - deadline), mean over the finished jobs with a deadline", readMeanTardiness, MeasureListing::onRequest,
     kNeedsJobWithDeadline},
    {"maxTardiness", Text(), MeasureUnit::seconds, Better::less, "max(0, finish - deadline), at most", readMaxTardiness,
     MeasureListing::onRequest, kNeedsJobWithDeadline},
    {"userFairness", Text(), MeasureUnit::number, Better::more,
     "Jain's index of the users' mean bounded slowdowns, from 1 / users to 1", readUserFairness, MeasureListing::onRequest,
     kNeedsJobWithUser},
    {"worstUserWait", Text(), MeasureUnit::seconds, Better::less, "the longest mean wait of a user's finished jobs",
     readWorstUserWait, MeasureListing::onRequest, kNeedsJobWithUser},
};

}  // namespace

std::size_t rejectedJobs(const RunMeasures& measures) {
    return measures.metrics().committed < measures.metrics().tasks ? rejectedJobs(measures.run()) : 0;
}

std::span<const MeasureDef> jobMeasures() { return kJobMeasures; }

}  // namespace loom

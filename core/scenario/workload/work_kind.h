// What kind of work a scenario has, and what it is judged by. Resolution decides this once for all commands and pages.
#pragma once

#include <cstdint>
#include <string>

namespace loom {

struct Scenario;
class TaskGraph;

enum class WorkKind : std::uint8_t {
    graph,     // tasks that are done once, or none
    jobs,      // they arrive over time, and few depend on others
    requests,  // a feature measures each from its arrival to its answer
    system,    // a system runs the work in place of a scheduler
};

struct Work {
    WorkKind kind = WorkKind::graph;
    bool arrives = false;             // tasks or whole graphs come over time, and are not the steps of one recorded run
    bool hasOneEnd = false;           // all tasks lead to one, so they are one job whenever they arrive
    bool hasOwners = false;           // the tasks are jobs with users, queues or requested times
    std::string metric = "makespan";  // the main metric, by which schedulers are ranked
    const char* requestTime = "";     // the metric for the tail of the requests' times; empty for other kinds

    // The makespan of a queue says little.
    [[nodiscard]] bool isQueue() const { return kind == WorkKind::jobs || kind == WorkKind::requests; }
    [[nodiscard]] bool isTimedByResponses() const { return arrives && !hasOneEnd; }
    // The metric for the time that the work takes.
    [[nodiscard]] const char* timeMetric() const { return isTimedByResponses() ? "meanResponse" : "makespan"; }
};

// Sets Scenario::work from the graph and the platform. A later step of a feature may declare the tasks to be requests.
void classifyWork(Scenario& scenario);

// Some task has a release time of its own. The time at which a piece is added does not count.
bool statesReleases(const TaskGraph& graph);

}  // namespace loom

// How the window's shared pages name and show a job. This class describes a job of tasks; a feature whose jobs consist of
// something else derives from it (Feature::jobTraits).
#pragma once

#include <set>
#include <string>
#include <vector>

#include <QCoreApplication>

#include "core/scenario/scenario.h"

namespace loom {

struct System;

struct JobStage {
    std::string name{};
    double tasks = 0;
    std::set<std::size_t> inputs{};  // the stages that it reads from
};

class JobTraits {
    Q_DECLARE_TR_FUNCTIONS(JobTraits)

public:
    virtual ~JobTraits() = default;

    [[nodiscard]] virtual QString counted(int tasks) const { return tr("%Ln task(s)", nullptr, tasks); }
    [[nodiscard]] virtual QString countTitle() const { return tr("Number of tasks"); }
    [[nodiscard]] virtual QString selectionHint() const { return tr("Click a task to see why it runs where it does."); }
    [[nodiscard]] virtual QString noDecision() const { return tr("The system has recorded no decision about this task."); }
    // Why the editor cannot change the job's graph; %1 stands for the system.
    [[nodiscard]] virtual QString whyFixed(const SystemJob&) const;
    // For a job that runs only under its own system.
    [[nodiscard]] virtual QString whyNoTournament() const {
        return tr("No scheduler can run this job, so tick another workflow.");
    }
    // What the editor draws of a job under a system. By default a stage is a kind of task.
    [[nodiscard]] virtual std::vector<JobStage> stages(const Scenario& scenario) const;
    // The sliders that come first. If there are any, they replace those about nodes.
    [[nodiscard]] virtual std::vector<std::string> sliderKeys(const ScenarioFile&) const { return {}; }

    bool hasEdges = true;  // if not, each stage follows the one before
    bool movesData = true;
    bool isJudgedByTasks = true;     // if not, the table of tasks and comparisons by makespan say nothing
    bool hasThroughput = true;       // tasks come and go, so throughput, utilisation and response times have a meaning
    bool hasOwnFormula = false;      // the system's formula can be the first of the three answers
    bool playsVisibleRange = false;  // playback covers the time range in view instead of the whole run
};

// The system may be null. Defined in app/pages/general/general_rows.cpp; may be called from any thread.
const JobTraits& jobTraitsOf(const System* system);
const JobTraits& jobTraitsOf(const Scenario& scenario);
// By the system that the workload takes where none is named.
const JobTraits& jobTraitsOf(const WorkloadSource& workload);

}  // namespace loom

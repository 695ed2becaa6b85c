// Runs, searches and grades a student's program for resources/player/lab.js.
#pragma once

#include "app/features/browser/live_run.h"
#include "sim/features/programs/grading/grading.h"

namespace loom::browser {

// A request has the program as `source`, and the name of its file as `file`.
class LiveLab {
public:
    // The stage must outlive it.
    LiveLab(GradedAssignment assignment, Language language, LiveStage& stage);

    // Makes and judges one run of the program, or of a `scenario` that holds it.
    Result<ReportValue> run(const JsonValue& request);
    Result<ReportValue> search(const JsonValue& request);
    // As the command `grade`. A test fails after `timeLimit` seconds.
    [[nodiscard]] Result<ReportValue> grade(const JsonValue& request) const;

private:
    [[nodiscard]] Result<ScenarioPtr> scenarioOf(const JsonValue& request) const;
    [[nodiscard]] std::string htmlOf(const BugSearchResult& result) const;
    Result<ReportValue> show(const ScenarioPtr& scenario, const std::optional<Counterexample>& bug, const std::string& html);

    GradedAssignment assignment_;
    Language language_;
    LiveStage& stage_;
};

}  // namespace loom::browser

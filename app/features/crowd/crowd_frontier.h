// The parameter that trades accuracy for cost in the current crowd run, and the results of its other values.
#pragma once

#include <optional>
#include <string>

#include <QObject>

#include "app/session/document/scenario_numbers.h"
#include "app/session/engine/background_job.h"
#include "app/views/canvas/canvas.h"
#include "sim/features/crowd/plan/frontier.h"

namespace loom {

class Studio;

// A part of the studio. GUI thread.
class CrowdFrontier : public QObject {
    Q_OBJECT

public:
    explicit CrowdFrontier(Studio* studio);

    // The parameter as the document has it, always with a value. Absent unless both document and run have a crowd.
    [[nodiscard]] std::optional<ScenarioNumber> number() const;
    [[nodiscard]] std::optional<ScenarioNumber> numberIn(const ScenarioFile& file) const;
    // The parameter as the column of a table.
    [[nodiscard]] TwinColumn column() const;
    // An undoable edit; those with one `mergeKey` are one step. A cursor at the end of the run stays at the end.
    void choose(double value, int mergeKey);

    // Computes in the background, unless the current run differs from the last one asked about by that number alone.
    void request();
    [[nodiscard]] bool busy() const { return job_.busy(); }
    // Null while it is computed, and after an error, which `problem` explains.
    [[nodiscard]] const Frontier* frontier() const { return frontier_ ? &*frontier_ : nullptr; }
    [[nodiscard]] const QString& problem() const { return problem_; }

signals:
    void frontierChanged();

private:
    [[nodiscard]] std::string parameter() const;

    Studio* studio_;
    std::optional<ScenarioFile> asked_;  // the last request's scenario, without the parameter
    std::optional<Frontier> frontier_;
    QString problem_;
    bool keepsEnd_ = false;
    BackgroundJob job_;
};

}  // namespace loom

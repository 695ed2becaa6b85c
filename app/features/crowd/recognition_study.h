// The model of the document's crowd, run for real on this computer in the background.
#pragma once

#include <optional>

#include <QObject>

#include "app/session/engine/background_job.h"
#include "sim/features/crowd/real/real_recognition.h"

namespace loom {

// GUI thread only.
class RecognitionStudy : public QObject {
    Q_OBJECT

public:
    RecognitionStudy();

    // Discards the previous result.
    void measure(const ScenarioPtr& scenario);
    [[nodiscard]] const ScenarioPtr& scenario() const { return scenario_; }
    // Absent during the measurement. An Error says why the model cannot run on this computer.
    [[nodiscard]] const std::optional<Result<RealRecognition>>& result() const { return result_; }
    [[nodiscard]] bool busy() const { return job_.busy(); }

signals:
    void changed();

private:
    ScenarioPtr scenario_;
    std::optional<Result<RealRecognition>> result_;
    BackgroundJob job_;
};

}  // namespace loom

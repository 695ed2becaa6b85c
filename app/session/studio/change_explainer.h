// Keeps the reason why the displayed run differs from its baseline.
#pragma once

#include <memory>

#include <QObject>
#include <QTimer>

#include "app/session/engine/background_job.h"
#include "core/results/causes/change_reason.h"

namespace loom {

class Studio;

// A part of the studio. GUI thread only.
class ChangeExplainer : public QObject {
    Q_OBJECT

public:
    explicit ChangeExplainer(Studio* studio);

    // Large runs are compared in the background, once a slider has come to rest; until `found` the reason is empty.
    [[nodiscard]] ChangeReason reason();
    [[nodiscard]] bool busy() const { return job_.busy(); }

signals:
    void found();

private:
    void compareInBackground();

    Studio* studio_;
    std::weak_ptr<const Run> run_, baseline_;  // what `reason_` and the job are about
    ChangeReason reason_;
    const char* metric_ = nullptr;  // by which both runs are judged; null if only a feature can explain them
    QTimer rest_;
    BackgroundJob job_;
};

}  // namespace loom

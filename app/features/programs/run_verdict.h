// What the checkers of the programs say about the displayed run.
#pragma once

#include <optional>

#include "app/session/studio/studio.h"
#include "app/views/timecanvas/causal_arrows.h"
#include "core/features/programs/results/program_checks.h"

namespace loom {

// A part of the studio. It checks every finished run in the background, and moves the cursor to a broken rule.
class RunVerdict : public QObject {
    Q_OBJECT

public:
    explicit RunVerdict(Studio* studio);

    [[nodiscard]] bool busy() const { return job_.busy(); }
    // The worst finding; none while the run is checked, or if it has no rules. An error of a program names no rule.
    [[nodiscard]] const std::optional<ProgramCheck>& worst() const { return found_.worst; }
    // The messages that led to the broken rule; null if no rule is broken.
    [[nodiscard]] const CausalityPtr& causes() const { return found_.causes; }
    // Stops at the broken rule, if there is one, and zooms to the last messages that led there.
    void showViolation();

signals:
    void changed();

private:
    struct Finding {
        std::optional<ProgramCheck> worst;
        CausalityPtr causes;
        Time begin;  // of the time range to show
    };
    static Finding check(const Run& run);
    void followRun();

    Studio& studio_;
    RunPtr run_;  // null unless the displayed run has finished and has programs
    Finding found_;
    BackgroundJob job_;
};

}  // namespace loom

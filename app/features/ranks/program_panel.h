// The program of a job of ranks, as text or Lua, in an editor.
#pragma once

#include <optional>

#include "app/features/editor/drawing/workload_panel.h"
#include "core/features/ranks/workload/rank_fields.h"
#include "core/scenario/scenario.h"

class QLabel;
class QPushButton;

namespace loom {

class CodeEdit;
class Studio;

// Edits go into the scenario; a file that the program was read from is never written.
class ProgramPanel : public WorkloadPanel {
    Q_OBJECT

public:
    explicit ProgramPanel(Studio* studio);

    // The text of the file's program; none for other workloads, and for recorded traces.
    [[nodiscard]] static std::optional<QString> textOf(const ScenarioFile& file);
    void showWorkload(const ScenarioFile& file, const QString& problem) override;
    void apply() override;

private:
    Studio* studio_;
    CodeEdit* edit_;
    QLabel* words_;
    QPushButton* run_;
    RankProgramSource source_;
    QString shown_;
};

}  // namespace loom

// The program of a job of ranks, as text or Lua, in an editor.
#pragma once

#include <optional>

#include <QWidget>

#include "core/scenario/scenario.h"
#include "core/features/ranks/workload/rank_fields.h"

class QLabel;
class QPushButton;

namespace loom {

class CodeEdit;

// Edits go into the scenario; a file that the program was read from is never written.
class ProgramPanel : public QWidget {
    Q_OBJECT

public:
    explicit ProgramPanel(QWidget* parent = nullptr);

    // The text of the file's program; none for other workloads, and for recorded traces.
    [[nodiscard]] static std::optional<QString> textOf(const ScenarioFile& file);
    // What is being typed stays unless the program is another one. `problem` is why the scenario cannot run, if it cannot.
    void showProgram(const ScenarioFile& file, const QString& problem);
    // Emits `edited` if the text has changed.
    void apply();

signals:
    void edited(const loom::WorkloadSource& workload);

private:
    CodeEdit* edit_;
    QLabel* words_;
    QPushButton* run_;
    RankProgramSource source_;
    QString shown_;
};

}  // namespace loom

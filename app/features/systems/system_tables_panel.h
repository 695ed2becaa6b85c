// The system's tables for the current run: stages, jobs, its own tables, and the metrics with their formulas.
#pragma once

#include <memory>
#include <vector>

#include <QWidget>

#include "app/features/studies/cell_table.h"
#include "app/views/canvas/latest_job.h"

class QLabel;
class QTabBar;

namespace loom {

class Studio;
struct SystemTablesOnShow;

// A row of the stages puts the cursor at the begin of that stage, and marks its time.
class SystemTablesPanel : public QWidget {
    Q_OBJECT

public:
    explicit SystemTablesPanel(Studio* studio, QWidget* parent = nullptr);

    // Blocks until the tables are there; for pictures and tests.
    void finishReading() { job_.wait(); }

protected:
    void showEvent(QShowEvent* event) override;

private:
    using Shown = std::shared_ptr<const SystemTablesOnShow>;
    void read();
    void take(Shown tables);
    void showTable();
    void goToStage(int row);

    Studio* studio_;
    QTabBar* tabs_;
    CellTableView* table_;
    QLabel* empty_;
    Shown shown_;
    LatestJob<Shown> job_;
};

}  // namespace loom

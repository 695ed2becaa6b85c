// Tasks, attempts, nodes, transfers and links of the run on show as sortable tables; a row is selected in every view.
#pragma once

#include <QWidget>

#include "app/features/panels/run_table_model.h"
#include "app/views/canvas/latest_job.h"

class QComboBox;
class QLabel;
class QTableView;

namespace loom {

class ViewState;

// GUI thread. Reads a run once it has ended, in a pool thread, and only while somebody sees the panel.
class TablesPanel : public QWidget {
    Q_OBJECT

public:
    explicit TablesPanel(ViewState* state, QWidget* parent = nullptr);
    // Blocks until the table is there; for tests.
    void finishReading() { job_.wait(); }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void read();
    void showWords();
    void followSelection();
    void rowChosen(const QModelIndex& index);
    [[nodiscard]] bool shows(const char* table) const;

    ViewState* state_;
    RunTableModel* model_;
    QComboBox* choice_;
    QLabel* words_;
    QTableView* table_;
    LatestJob<RunTablePtr> job_;
    std::pair<const Run*, const RunTableDef*> asked_{};  // for this last
    bool choosing_ = false;
};

}  // namespace loom

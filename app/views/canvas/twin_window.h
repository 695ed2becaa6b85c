// "Show as a table": the twin of a canvas in a window. Its rows select, and it saves itself as CSV.
#pragma once

#include <cstdint>
#include <optional>

#include <QDialog>
#include <QTimer>
#include <QVariant>

#include "app/models/table_text.h"
#include "app/session/engine/exports.h"

class QLabel;
class QPushButton;
class QTableView;

namespace loom {

class Canvas;
class TwinModel;

class TwinWindow : public QDialog {
    Q_OBJECT

public:
    // Owned by the canvas; deletes itself when closed, which cancels a save.
    explicit TwinWindow(Canvas* canvas);

    // Reads the cells in slices between events and writes them on another thread.
    void saveCsv(const QString& path);

private:
    void followCanvas();
    void askForPath();
    void readSlice();
    void finishSaving(const QString& message);

    Canvas* canvas_;
    TwinModel* model_;
    QTableView* table_;
    QLabel* message_;
    QPushButton* save_;
    bool following_ = false;

    QString path_;
    std::optional<ModelReader> rows_;
    std::uint64_t revisionRead_ = 0;
    QTimer reader_;
    Exports exports_;
};

}  // namespace loom

// The edits of the document, the latest first, each with the makespan it led to.
#pragma once

#include <QWidget>

class QLabel;
class QTableWidget;

namespace loom {

class Studio;

// Enter, a double-click or "undo" reverts a change and those after it; Redo brings them back.
class ChangeList : public QWidget {
    Q_OBJECT

public:
    explicit ChangeList(Studio* studio, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void showChanges();
    void takeBack(int row);

    Studio* studio_;
    QLabel* title_;
    QTableWidget* table_;
};

}  // namespace loom

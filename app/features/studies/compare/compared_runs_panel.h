// The table of the compared runs. Its current row can be opened, replaced or taken out.
#pragma once

#include <QWidget>

class QHBoxLayout;

namespace loom {

class CellTableView;
class Comparison;
class RunChooser;

class ComparedRunsPanel : public QWidget {
    Q_OBJECT

public:
    explicit ComparedRunsPanel(Comparison* comparison, QWidget* parent = nullptr);

    void refresh();

signals:
    void openRequested(int place);
    void wrong(const QString& sentence);

private:
    void showChooser();

    Comparison* comparison_;
    CellTableView* table_;
    QHBoxLayout* controls_;
    RunChooser* chooser_ = nullptr;  // used when the panes are too small to have their own choosers
};

}  // namespace loom

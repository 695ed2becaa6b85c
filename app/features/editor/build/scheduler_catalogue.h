// The systems, and every scheduler under its family with what it does, and a search in names, descriptions and papers.
#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;
class QTableWidget;

namespace loom {

// Enter in the search chooses the scheduler of that name, else the first that is found.
class SchedulerCatalogue : public QWidget {
    Q_OBJECT

public:
    explicit SchedulerCatalogue(QWidget* parent = nullptr);

    // Emits nothing. A name that is not listed clears the selection.
    void setCurrent(const QString& name);

signals:
    void chosen(const QString& name);

private:
    void fill();
    void filter();
    void chooseFound();
    [[nodiscard]] int rowCalled(const QString& name) const;

    QLineEdit* search_;
    QTableWidget* table_;
    QLabel* nothing_;
};

}  // namespace loom

// The controls of one compared run: which scheduler or run it is, and the button that takes it out.
#pragma once

#include <QWidget>

#include "app/features/studies/compare/comparison.h"

class QComboBox;

namespace loom {

// GUI thread. `place` is its place among the sides of the comparison, from 0; the side must outlive it.
class RunChooser : public QWidget {
    Q_OBJECT

public:
    RunChooser(Comparison* comparison, std::size_t place, QWidget* parent = nullptr);

    void fillChoices();

signals:
    void wrong(const QString& sentence);

private:
    void chosen();

    Comparison* comparison_;
    std::size_t place_;
    CompareSide* side_;
    QComboBox* choice_;
};

}  // namespace loom

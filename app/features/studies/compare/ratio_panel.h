// The ratios of the schedulers compared, measured over seeds in the background.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/features/studies/compare/comparison.h"

class QLabel;
class QProgressBar;
class QPushButton;
class QSpinBox;

namespace loom {

class CellTableView;

// GUI thread.
class RatioPanel : public QWidget {
    Q_OBJECT

public:
    explicit RatioPanel(Comparison* comparison, QWidget* parent = nullptr);

private:
    void refresh();
    void showProgress();
    [[nodiscard]] QString words() const;

    Comparison* comparison_;
    QSpinBox* seeds_;
    QPushButton *measure_, *stop_;
    QProgressBar* progress_;
    QLabel* words_;
    CellTableView* table_;
    QTimer tick_;
};

}  // namespace loom

// Where one of two panes loses to the other. A click on a part goes to the decision behind it.
#pragma once

#include <QWidget>

#include "app/features/studies/compare/comparison.h"
#include "core/features/studies/run_gap.h"

class QComboBox;

namespace loom {

class DrawnChart;

// Unless the user has chosen two, it sets a manual schedule against its scheduler, and the best pane against the user's script,
// among the default panes against the document's scheduler, and otherwise against the worst.
class GapPanel : public QWidget {
    Q_OBJECT

public:
    explicit GapPanel(Studio* studio);
    [[nodiscard]] DrawnChart* chart() const { return chart_; }
    // Their places among the sides; -1 while fewer than two have a value.
    [[nodiscard]] int worse() const;
    [[nodiscard]] int better() const;
    [[nodiscard]] const GapCause& cause() const { return cause_; }
    // The cause as a sentence, or the decision behind the selected part.
    [[nodiscard]] const QString& reason() const { return reason_; }
    // Whether the reason is that of a task which the user has asked about.
    [[nodiscard]] bool explainsTask() const { return explainsTask_; }
    // Opens the next part, or with -1 the previous one.
    void step(int direction);

signals:
    void reasonChanged();
    // The task of the worse run is selected, and the cursor stands where it became ready.
    void taskShown(loom::NodeId node);

private:
    void forget();
    void choosePair();
    void sayCause();
    void showGap(const RunGap& gap);
    void explain(int part);

    Studio* studio_;
    Comparison* comparison_;
    QComboBox *worse_, *better_;
    DrawnChart* chart_;
    std::vector<std::size_t> pair_;  // as the user has chosen it; may be empty
    RunGap gap_;
    GapCause cause_;
    QString reason_;
    bool explainsTask_ = false;
    BackgroundJob job_;
};

}  // namespace loom

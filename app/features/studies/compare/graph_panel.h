// The task graph beside the schedules, as one of the compared runs has run it.
#pragma once

#include <QWidget>

#include "app/features/studies/compare/comparison.h"

class QComboBox;

namespace loom {

class DagView;

class GraphPanel : public QWidget {
    Q_OBJECT

public:
    explicit GraphPanel(Comparison* comparison);

    // Whether the compared work is a task graph with dependencies.
    [[nodiscard]] bool suits() const;
    // Shows the run of this side, unless the user has chosen one. -1 is none.
    void suggest(int side);
    void finishRendering();

private:
    void listSides();
    void showSide(int side);

    Comparison* comparison_;
    QComboBox* sides_;
    DagView* graph_ = nullptr;  // of the side on show; null without one
    int shown_ = -1;
    bool isChosen_ = false;
};

}  // namespace loom

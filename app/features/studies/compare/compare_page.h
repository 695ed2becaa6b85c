// The page Compare: the ranking, the schedules, why one wins, and the parts that other features add in a column on the right.
#pragma once

#include "app/frame/page.h"
#include "app/views/canvas/task_groups.h"

namespace loom {

class CompareView;
class Comparison;
class GapPanel;
class GraphPanel;
class RankingPanel;

class ComparePage : public Page {
    Q_OBJECT

public:
    explicit ComparePage(Studio* studio);

    [[nodiscard]] GapPanel& gap() const { return *gap_; }
    void reveal(const QString& key) override;
    [[nodiscard]] bool idle() const override;
    void finishRendering() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeCharts();
    void makeTools();
    void fillAddMenu(QMenu& menu);
    void addChoice(const QString& text);
    void openRun(int place);
    void showSentence();
    void colorTasks();

    QObject listener_;  // the context of the connections; it is destroyed before the views, which may emit signals as they go
    Comparison* comparison_;
    RankingPanel* ranking_;
    CompareView* panes_;
    GapPanel* gap_;
    GraphPanel* graph_;
    QAction* why_ = nullptr;
    std::optional<ColorBy> earlierColors_;  // while the page has set others
    std::map<QString, QAction*> columns_;   // the tools that show the parts of other features, by their keys
};

}  // namespace loom

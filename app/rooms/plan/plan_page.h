// How large a cluster, and how dear: one answer in words, and what it rests on.
#pragma once

#include <functional>

#include "app/frame/page.h"

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QScrollArea;

namespace loom {

class BandChart;
class CellTableView;
class FrontierChart;
class HeatMap;
class PlanForm;
class Planner;
class PlanReport;
class Segments;
struct PlanInputs;

class PlanPage : public Page {
    Q_OBJECT

public:
    explicit PlanPage(Studio* studio);
    ~PlanPage() override;

    void reveal(const QString& key) override;
    [[nodiscard]] bool idle() const override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    // The change of the inputs that the answer suggests.
    struct Advice {
        QString text{};
        std::function<void(PlanInputs&)> change{};
    };

    // A crowd has no cluster to size: the page hands over to LabellingPage.
    [[nodiscard]] bool isOfPeople() const;
    void makeTools();
    QWidget* makeInputs();
    QWidget* makeFigures();
    QWidget* makeTables();
    QWidget* makeCommand();
    QWidget* makeFrontier();
    QWidget* makePastLine();
    void showPast();
    void showFigures();
    void selectColumn(int column);
    void askPlanner();
    void refresh();
    void showKeptAnswer();
    void showSentence();
    [[nodiscard]] Advice advice() const;
    void watchNight(bool worst);

    Planner* planner_;
    PlanForm* form_;
    BandChart* chart_;
    FrontierChart* frontier_ = nullptr;
    HeatMap* heat_;
    PlanReport* report_;
    CellTableView *table_, *weights_, *rates_, *links_;
    QLabel *nights_, *sureness_, *evidence_, *kept_, *past_;
    QPushButton* fit_ = nullptr;
    QWidget *inputs_ = nullptr, *tables_ = nullptr;
    QScrollArea *heatArea_ = nullptr, *reportArea_ = nullptr;
    QPlainTextEdit* command_ = nullptr;
    Segments* axes_ = nullptr;
    QAction *badNight_ = nullptr, *usualNight_ = nullptr, *boss_ = nullptr, *stop_ = nullptr;
    QAction *advice_ = nullptr, *open_ = nullptr, *back_ = nullptr, *keep_ = nullptr;
    bool heatWanted_ = false;  // before there is a basis to choose its axis from
};

}  // namespace loom

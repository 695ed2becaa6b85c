// Which scheduler is best here: ranks with intervals, and who wins where.
#pragma once

#include <memory>

#include "app/frame/page.h"

class QMenu;
class QPlainTextEdit;

namespace loom {

class CellTableView;
class HeatMap;
class RankChart;
class TournamentForm;
class TournamentStudy;
struct TournamentReport;

class TournamentPage : public Page {
    Q_OBJECT

public:
    explicit TournamentPage(Studio* studio);
    ~TournamentPage() override;

    [[nodiscard]] bool idle() const override;

protected:
    void showEvent(QShowEvent* event) override;
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeTools();
    void makePanels();
    void listEarlier(QMenu* menu);
    void saveAs();
    void selectReversal();
    void refresh();
    void showReport();
    // The name of the saved file if it no longer matches the results shown; otherwise empty.
    [[nodiscard]] QString staleFile() const;
    [[nodiscard]] Headline headline() const;

    TournamentStudy* study_;
    std::shared_ptr<const TournamentReport> shown_;
    std::shared_ptr<const TournamentReport> formerAnswer_;  // the one that was shown when the form was last edited
    TournamentForm* form_;
    RankChart* ranks_;
    HeatMap* cases_;
    CellTableView *table_ = nullptr, *runs_ = nullptr;
    QPlainTextEdit* citation_ = nullptr;
    QAction *start_ = nullptr, *stop_ = nullptr, *resume_ = nullptr, *save_ = nullptr, *cite_ = nullptr;
    QAction *reversal_ = nullptr, *watch_ = nullptr, *again_ = nullptr, *update_ = nullptr;
};

}  // namespace loom

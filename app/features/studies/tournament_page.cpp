#include "app/features/studies/tournament_page.h"

#include <algorithm>

#include <QBoxLayout>
#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QMenu>
#include <QPlainTextEdit>

#include "app/features/studies/study_figure.h"
#include "app/features/studies/tournament_form.h"
#include "app/features/studies/tournament_study.h"
#include "app/features/studies/tournament_text.h"
#include "app/session/document/file_place.h"
#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/form/field_edit.h"
#include "app/views/form/scrolled.h"
#include "app/views/save/save_dialog.h"
#include "core/base/ranges.h"
#include "core/scenario/own_system.h"

namespace loom {

namespace {
constexpr int kChoiceWidth = 322;
}  // namespace

TournamentPage::TournamentPage(Studio* studio)
    : Page(studio),
      study_(&studio->part<TournamentStudy>()),
      form_(new TournamentForm(study_)),
      ranks_(new StudyFigure<RankChart, TournamentStudy>(study_)),
      cases_(new StudyFigure<HeatMap, TournamentStudy>(study_)) {
    makeTools();
    auto* figures = new QWidget;
    auto* column = new QVBoxLayout(figures);
    column->addWidget(ranks_, 1);
    column->addWidget(cases_, 1);
    QScrollArea* choice = squeezable(form_);
    choice->setFixedWidth(kChoiceWidth);
    auto* body = new QWidget;
    auto* row = new QHBoxLayout(body);
    row->addWidget(choice);
    row->addWidget(scrolledBothWays(figures), 1);
    for (QLayout* each : {figures->layout(), body->layout()}) {
        each->setContentsMargins(0, 0, 0, 0);
        each->setSpacing(1);
    }
    setBody(body);
    addView("tournament-ranks", ranks_);
    addView("tournament-cases", cases_);
    makePanels();
    connect(study_, &TournamentStudy::changed, this, &TournamentPage::refresh);
    connect(form_, &TournamentForm::edited, this, [this] {
        formerAnswer_ = shown_;
        refresh();
    });
    connect(cases_, &HeatMap::selectionChanged, this, &TournamentPage::refresh);
    connect(cases_, &HeatMap::cellOpened, this, [this](int caseIndex, int place) {
        study_->watch(shown_, TournamentText::runToOpen(shown_->tournament, caseIndex, shown_->ranking.overall.order[place]));
    });
    showReport();
}

// A field that loses the focus commits, and would reach a page that is half gone.
TournamentPage::~TournamentPage() { form_->disconnect(this); }

void TournamentPage::makeTools() {
    start_ = addTool("startTournament", tr("Find the best scheduler"), [this] {
        if (!ranges::all_of(form_->findChildren<FieldEdit*>(), &FieldEdit::commit)) return;
        cases_->selectTwinRow(-1);
        formerAnswer_ = nullptr;
        study_->start();
    });
    setPrimary(start_);
    save_ = addTool("saveTournament", tr("Save the tournament as…"), [this] { saveAs(); });
    cite_ = addTool("citeTournament", tr("Copy the citation"), [this] {
        QGuiApplication::clipboard()->setText(TournamentText::citation(*shown_));
        reveal("tournament-citation");
    });
    auto* earlier = new QMenu(this);
    addTool("earlierTournaments", tr("Earlier"), [this, earlier] { earlier->popup(mapToGlobal(QPoint())); })->setMenu(earlier);
    connect(earlier, &QMenu::aboutToShow, this, [this, earlier] { listEarlier(earlier); });
    stop_ = addSentenceAction("stopTournament", tr("Stop"), [this] { study_->stop(); });
    resume_ = addSentenceAction("resumeTournament", tr("Continue"), [this] { study_->resume(); });
    again_ = addSentenceAction("repeatTournament", tr("Run it again"), [this] { start_->trigger(); });
    update_ = addSentenceAction("updateTournament", tr("Update the file"), [this] { study_->updateFormerFile(); });
    reversal_ = addSentenceAction("showReversal", tr("Show that case"), [this] { selectReversal(); });
    watch_ = addSentenceAction("watchCell", tr("Watch one of its runs"), [this] { cases_->openSelected(); });
    for (QAction* action : {save_, cite_, resume_, reversal_, update_}) action->setEnabled(false);
}

void TournamentPage::makePanels() {
    addPanel("tournament-table", [this] {
        table_ = new CellTableView("tournamentRanks", tr("Ranks"));
        showReport();
        return table_;
    });
    addPanel("tournament-runs", [this] {
        runs_ = new CellTableView("tournamentRuns", tr("All runs"));
        connect(runs_, &QTableView::activated, this,
                [this](const QModelIndex& index) { study_->watch(shown_, shown_->tournament.question.cellOf(index.row())); });
        showReport();
        return runs_;
    });
    addPanel("tournament-citation", [this] {
        citation_ = new QPlainTextEdit;
        citation_->setReadOnly(true);
        citation_->setTabChangesFocus(true);
        showReport();
        return citation_;
    });
}

bool TournamentPage::idle() const { return !study_->busy() && !studio().engine().busy(); }

void TournamentPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    study_->checkInputsAgain();
    refresh();
}

// A script may have been edited in another window.
bool TournamentPage::event(QEvent* event) {
    if (event->type() == QEvent::WindowActivate && isVisible()) study_->checkInputsAgain();
    return Page::event(event);
}

// The ranks stay in sight where the cases of many schedulers scroll sideways.
void TournamentPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    ranks_->setMaximumWidth(std::max(ranks_->minimumWidth(), width() - kChoiceWidth));
}

void TournamentPage::listEarlier(QMenu* menu) {
    menu->clear();
    for (const QFileInfo& file : TournamentStudy::earlier().mid(0, TournamentStudy::kMaxEarlier))
        menu->addAction(
            listed({file.completeBaseName().section('-', 0, -2), locale().toString(file.lastModified(), QLocale::ShortFormat)}),
            this, [this, file] { studio().open({file.filePath()}); });
    menu->addSeparator();
    menu->addAction(tr("Open…"), this, [this] { emit commandRequested("open"); });
}

void TournamentPage::saveAs() {
    const QString beside = study_->ownFolder().isEmpty() ? studio().document().path() : shown_->path;
    const QString start = freePlace(beside.isEmpty() ? QString() : QFileInfo(beside).absolutePath(), "tournament", "json");
    const QString path =
        askWhereToSave(studio(), {tr("Save the tournament"), start, tr("Tournament (*.json)"), {"json"}, shown_->path}, this);
    if (!path.isEmpty()) study_->saveAs(path);
}

void TournamentPage::selectReversal() {
    const std::optional<Reversal>& reversal = shown_->ranking.reversal;
    if (!reversal) return;
    const std::vector<std::size_t>& order = shown_->ranking.overall.order;
    cases_->setFocus();
    cases_->selectTwinRow(static_cast<int>(reversal->caseIndex * order.size()) +
                          static_cast<int>(ranges::find(order, reversal->scheduler) - order.begin()));
}

void TournamentPage::showReport() {
    if (!shown_) {
        ranks_->setFigure({{tr("Ranks"), tr("each scheduler's rank with its interval appears here")}});
        cases_->setFigure({{tr("Who wins where"), tr("a row for each workflow and cluster; every cell opens as a run")}});
        for (CellTableView* table : {table_, runs_})
            if (table != nullptr) table->setTable({});
        if (citation_ != nullptr) citation_->clear();
        setNotice({});
        return;
    }
    const RankFigure figure = TournamentText::ranks(shown_);
    ranks_->setFigure(figure);
    cases_->setFigure(TournamentText::cases(shown_));
    if (table_ != nullptr) table_->setTable(figure.table);
    if (runs_ != nullptr) runs_->setTable(TournamentText::runs(shown_));
    if (citation_ != nullptr) citation_->setPlainText(TournamentText::citation(*shown_));
    setNotice(shown_->unsaved                 ? tr("The tournament is not saved.")
              : study_->ownFolder().isEmpty() ? tr("Kept under Earlier for at least 30 days.")
                                              : tr("Saved in %1.").arg(QFileInfo(shown_->path).fileName()));
}

QString TournamentPage::staleFile() const {
    const bool settled = shown_ && shown_->runsDone == shown_->tournament.question.runs() && !study_->busy();
    return settled && !study_->outdated() ? QFileInfo(study_->formerFile()).fileName() : QString();
}

Headline TournamentPage::headline() const {
    if (const int selected = cases_->selectedTwinRow(); selected >= 0) {
        const std::vector<std::size_t>& order = shown_->ranking.overall.order;
        return TournamentText::cell(shown_, selected / order.size(), order[selected % order.size()]);
    }
    if (const std::optional<Error>& error = study_->error()) return {tr("That did not work."), messageText(error->message())};
    if (const std::optional<Error>& input = study_->outdated(); input && shown_)
        return {TournamentText::headline(shown_).text,
                "⚠ " + tr("Out of date: %1 has changed or is missing.").arg(QFileInfo(toQString(input->file)).fileName())};
    if (shown_) {
        Headline said = TournamentText::headline(shown_);
        if (shown_ == formerAnswer_) said.detail = "⚠ " + tr("Out of date: the choices have changed since this tournament ran.");
        if (const QString stale = staleFile(); !stale.isEmpty())
            said.detail = joinedSentences({"⚠ " + tr("%1 still holds the former result.").arg(stale), said.detail});
        return said;
    }
    if (const FilePtr open = studio().original(); open && ownSystemOf(open->workload) != nullptr && !study_->busy())
        return {tr("Which scheduler is best here?"), jobTraitsOf(open->workload).whyNoTournament()};
    if (const FilePtr open = studio().original(); open && open->system && !study_->busy())
        return {tr("Which scheduler is best here?"), tr("A tournament is among schedulers: they run the job as plain tasks, "
                                                        "without the system %1. The page Compare ranks the systems.")
                                                         .arg(toQString(open->system->name))};
    return {tr("Which scheduler is best here?"),
            study_->busy() ? tr("Reading the inputs…")
                           : tr("Every chosen scheduler runs every workflow on every cluster, under the same seeds.")};
}

void TournamentPage::refresh() {
    if (!isVisible()) return;
    if (std::exchange(shown_, study_->report()) != study_->report()) showReport();
    const bool busy = study_->busy(), selected = cases_->selectedTwinRow() >= 0;
    const bool complete = shown_ && shown_->runsDone == shown_->tournament.question.runs();
    start_->setEnabled(!busy && form_->objection().isEmpty());
    for (QAction* action : {save_, cite_, resume_, reversal_}) action->setEnabled(shown_ && !busy);
    stop_->setVisible(busy);
    again_->setVisible((study_->outdated() || (shown_ && shown_ == formerAnswer_)) && !busy);
    resume_->setVisible(shown_ && !complete && !busy && !study_->outdated());
    reversal_->setVisible(complete && shown_->ranking.reversal && !selected && !study_->error() && !study_->outdated());
    const bool stale = !staleFile().isEmpty();
    update_->setEnabled(stale);
    update_->setVisible(stale && !selected);
    watch_->setVisible(selected);
    setSentence(headline());
}

}  // namespace loom

#include "app/features/planning/plan_page.h"

#include <algorithm>

#include <QAction>
#include <QTimer>

#include "app/features/planning/offers_dialog.h"
#include "app/features/planning/page/plan_chart.h"
#include "app/features/planning/plan_charts.h"
#include "app/features/planning/plan_form.h"
#include "app/features/planning/plan_labels.h"
#include "app/features/planning/plan_sentence.h"
#include "app/features/planning/planner.h"
#include "app/features/planning/planning_hooks.h"
#include "app/features/planning/waits_panel.h"
#include "app/features/studies/study_figure.h"
#include "app/frame/feature.h"
#include "app/frame/panel_bar.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"
#include "sim/features/planning/packing/pod_study.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/features/planning/words/simulated_purchase_summary.h"

namespace loom {

namespace {

// The report has a row for the worse and one for the better case of each assumption; the page and its export join them.
CellTable assumptionsSideBySide(const PlanAnswer& answer) {
    const CellTable cases = cellTableOf(planAssumptionsTable(answer.question, answer.assumptions));
    const auto row = [cases](int index) {
        const QString name = cases.cell(2 * index, 0).text;
        QList<TwinCell> joined{TwinCell{name.left(1).toUpper() + name.mid(1)}};
        for (const int each : {2 * index, 2 * index + 1}) {
            const QList<TwinCell> cells = cases.row(each);
            const TwinCell &need = cells[cells.size() - 2], &cost = cells.back();
            joined << TwinCell{labelled(cells[1].text, cost.bare.isValid() ? listed({need.text, cost.text}) : need.text)};
        }
        return joined;
    };
    return {{cases.columns.front(), {PlanPage::tr("If it is worse")}, {PlanPage::tr("If it is better")}}, cases.rows / 2, row};
}

QString sentenceToKeep(const PlanAnswer& answer, std::size_t column) {
    if (answer.purchase) return toQString(capitalised(answer.purchase->answer, {windowLanguage()}));
    return headlineOf(answer.describe(column, PlanLabels::settingNames(answer))).text;
}

}  // namespace

PlanPage::PlanPage(Studio* studio)
    : PlannerPage(studio, &studio->part<Planner>(), "plan", "plan-chart", tr("Simulating…")),
      planner_(&studio->part<Planner>()),
      form_(new PlanForm(planner_, question())),
      sentence_(new PlanSentence(planner_, question())) {
    setForm(form_);
    addActions();
    addPanel("plan-waits", [this] { return new WaitsPanel(planner_); });
    addTables();
    addFigures();
    addCommandFold([this] {
        return planner_->answer() ? PlanLabels::command(*planner_->answer(), this->studio().document().state()) : QString();
    });
    connect(panelBar(), &PanelBar::openedChanged, this, &PlanPage::askForExtras);
    askForExtras();
}

void PlanPage::addActions() {
    advice_ = addSentenceAction("planAdvice", tr("Try more nodes"), [this] {
        if (const Advice next = advice(); next.change) planner_->edit(next.change);
    });
    open_ = addSentenceAction("planOpen", tr("Open a workflow…"), [this] { emit commandRequested("open"); });
    offers_ = addSentenceAction("planOffers", tr("Offers…"), [this] {
        auto* dialog = new OffersDialog(*studio().original(), this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [this, dialog] { planner_->setPrices(dialog->prices()); });
        dialog->open();
    });
    failures_ = addFormAction("planFailures", tr("Let nodes fail"), [this] {
        planner_->edit([this](PlanInputs& inputs) { inputs.mttf = planner_->basis()->noticeableMttf; });
    });
    fit_ = addFormAction("planFit", tr("Fit to the log"), [this] { planner_->fitToPast(); });
    fit_->setToolTip(tr("Fits speed, overheads and policy to the first half of the log, and judges them on the rest"));
    keep_ = addFormAction("keepPlan", tr("Keep this answer"),
                          [this] { planner_->keepAnswer(sentenceToKeep(*planner_->answer(), planner_->selected())); });
}

void PlanPage::addFigures() {
    addPanel("plan-frontier", [this] {
        auto* chart = new StudyFigure<PlanChart, Planner>(planner_);
        follow(chart);
        keepUpToDate([this, chart] {
            const PlanAnswerPtr answer = planner_->answer();
            chart->setSummary(answer ? PlanCharts::frontier(*answer, shownSummary()) : PlanSummary(),
                              answer ? table() : CellTable(), selected());
        });
        return chart;
    });
    addPanel("plan-heat-map", [this] {
        auto* heat = new StudyFigure<HeatMap, Planner>(planner_);
        scrolledBothWays(heat);
        keepUpToDate(
            [this, heat] { heat->setFigure(planner_->answer() ? PlanCharts::heatMap(planner_->answer()) : HeatFigure{}); });
        connect(heat, &HeatMap::cellOpened, this, [this, heat] {
            const PlanAnswerPtr answer = planner_->answer();
            if (const auto cell = static_cast<std::size_t>(heat->selectedTwinRow()); answer && cell < answer->cells.size())
                watchRun(answer->cells[cell], PlanCharts::cellName(*answer, cell), false);
        });
        return heat;
    });
}

void PlanPage::addTables() {
    const auto tableOf = [this](const char* name, const QString& title, const Function<CellTable(const PlanAnswer&)>& cells) {
        return makeTable(name, title, [this, cells] { return planner_->answer() ? cells(*planner_->answer()) : CellTable(); });
    };
    addPanel("plan-table", [=, this] {
        CellTableView* columns = tableOf("planTable", tr("Plan"), [this](const PlanAnswer&) { return table(); });
        connect(columns, &CellTableView::rowSelected, this,
                [this](int row) { select(row < 0 ? std::nullopt : std::optional<std::size_t>(row)); });
        connect(columns, &QTableView::activated, this, [this] { watch(planner_->selected(), false); });
        return columns;
    });
    addPanel("plan-assumptions",
             [=] { return tableOf("planAssumptions", tr("What would change the answer most?"), assumptionsSideBySide); });
    const auto offerRows = [this](CellTableView* table, std::vector<PlanAlternative> PlanAnswer::*rows,
                                  double PlanInputs::*input) {
        table->setToolTip(tr("Double-click a row to plan with it"));
        connect(table, &QTableView::activated, this, [this, rows, input](const QModelIndex& index) {
            const PlanAnswerPtr answer = planner_->answer();
            if (answer && index.row() < std::ssize(*answer.*rows))
                planner_->edit([&](PlanInputs& inputs) { inputs.*input = (*answer.*rows)[index.row()].value; });
        });
        return table;
    };
    addPanel("plan-rates", [=] {
        return offerRows(tableOf("planRates", tr("What if nodes fail more or less often?"), PlanCharts::rates),
                         &PlanAnswer::rates, &PlanInputs::mttf);
    });
    addPanel("plan-links", [=] {
        return offerRows(tableOf("planLinks", tr("What if the links are faster or slower?"), PlanCharts::links),
                         &PlanAnswer::links, &PlanInputs::bandwidth);
    });
}

void PlanPage::reveal(const QString& key) {
    heatWanted_ = key == "plan-heat-map";
    if (const ViewInfo* view = findView(key); view != nullptr && view->kind != ViewKind::page && key != "plan-chart")
        panelBar()->offer(key, true);
    PlannerPage::reveal(key);
    refresh();
}

const char* PlanPage::otherPlanner() const {
    return studio().original() ? askFeatures(&PlanningHooks::plannerOf, *studio().original()) : nullptr;
}

bool PlanPage::idle() const { return StudyPage::idle() && !(isVisible() && otherPlanner() != nullptr); }

void PlanPage::askForExtras() {
    const QString opened = panelBar()->opened();
    planner_->setExtras({opened == "plan-assumptions" || opened == "plan-report", opened == "plan-rates", opened == "plan-links",
                         planner_->extras().size});
}

void PlanPage::showInputs() {
    if (otherPlanner() != nullptr)
        QTimer::singleShot(0, this, [this] {
            if (isVisible() && otherPlanner() != nullptr) emit viewRequested(otherPlanner());
        });
    const PlanBasisPtr basis = planner_->basis();
    const PlanAnswerPtr answer = planner_->answer();
    if (basis && std::exchange(heatWanted_, false)) planner_->showHeatMap();
    form_->refresh();
    form_->setVisible(basis != nullptr);
    sentence_->refresh();

    open_->setVisible(!planner_->hasJob());
    offers_->setVisible(basis ? basis->isSteadyLoad : planner_->packsPods());
    const QString next = advice().text;
    advice_->setVisible(!next.isEmpty());
    if (!next.isEmpty()) advice_->setText(next);
    failures_->setVisible(answer && answer->steady());
    keep_->setVisible(answer != nullptr);
    keep_->setEnabled(answer && isAnswered() && answer->settled);
    fit_->setVisible(basis && basis->past && planner_->fitVerdict().isEmpty());
    fit_->setEnabled(!planner_->fitting());
    const QString kept = answer ? keptAnswer() : QString();
    setNotice(!planner_->fitVerdict().isEmpty() ? labelled(tr("Fit"), planner_->fitVerdict())
              : kept.isEmpty() && answer        ? PlanLabels::caveats(*answer).value(0)
                                                : kept);

    const auto offer = [this](const char* key, bool applies) { panelBar()->offer(key, applies || panelBar()->opened() == key); };
    for (const char* key : {"plan-table", "plan-assumptions", "plan-rates", "plan-links", "plan-frontier", "plan-command"})
        offer(key, planner_->pods() == nullptr && (planner_->purchase() == nullptr || key == std::string_view("plan-command")));
    const std::string second = basis ? planner_->inputs().second.path : secondAxis_;
    offer("plan-waits", planner_->waits() != nullptr);
    offer("plan-heat-map", !second.empty());
    if (std::exchange(secondAxis_, second) != second && !second.empty()) panelBar()->open("plan-heat-map");
}

PlanSummary PlanPage::summary() const {
    const PlanAnswerPtr answer = planner_->answer();
    if (!answer || answer->purchase) return answer ? *answer->purchase : planner_->pods()->summary;
    PlanSummary summary = PlanCharts::summary(*answer);
    summary.source = sourceOfLoad(*answer->basis);
    const CellTable assumptions = assumptionsSideBySide(*answer);
    for (int row = 0; row < assumptions.rows; ++row)
        summary.risks.push_back(Message::verbatim(
            tr("%1, if it is worse (%2)").arg(assumptions.cell(row, 0).text, assumptions.cell(row, 1).text).toStdString()));
    summary.risks.insert(summary.risks.end(), summary.warnings.begin(), summary.warnings.end());
    return summary;
}

CellTable PlanPage::table() const {
    if (shownSummary().purchase) return cellTableOf(shownSummary().purchase->offers);
    return planner_->answer() ? PlanCharts::columns(*planner_->answer(), planner_->selected())
                              : cellTableOf(pointsTable(shownSummary()));
}

// Empty unless the scenario keeps an answer of this planner.
QString PlanPage::keptAnswer() const {
    const PlanAnswerPtr answer = planner_->answer();
    // This planner always saves its seeds. An answer that was saved without them is that of a planner by formulas.
    const bool isForeign = planner_->stored("seeds").isEmpty() && !planner_->stored("version").isEmpty();
    const QString sentence = planner_->stored("answer").left(300);
    const std::string result = planner_->stored("result").toStdString();
    if (sentence.isEmpty() || isForeign || otherPlanner() != nullptr) return {};
    if (result.empty()) return messageText(earlierAnswerSentence(sentence.toStdString()));
    const bool isJudged = isAnswered() && answer->settled;
    const std::optional<std::size_t> column = isJudged ? cellOfKeptResult(*answer, result) : std::nullopt;
    // The kept sentence may be in another language. The present one is shown in its place if both have the same result and the
    // same seeds; other seeds give another interval.
    const bool isSame = column && !planner_->keptOtherSeeds() && resultToKeep(*answer, *column) == result;
    const QString program = "Clusterloom " + planner_->stored("version").left(50);
    return (isJudged && !column ? tr("⚠ The kept answer differs from the present one: %1 (%2)")
                                : tr("Kept in the scenario: %1 (%2)"))
        .arg(isSame ? sentenceToKeep(*answer, *column) : sentence,
             answer->answer().fixed ? program : tr("seeds %1, %2").arg(planner_->stored("seeds").left(50), program));
}

Headline PlanPage::obstacle() const {
    if (!planner_->hasJob())
        return {tr("Open a workflow first."),
                tr("A plan says how many nodes finish a job in time. A spreadsheet with the columns "
                   "task, duration and depends on will do: open it, or paste its cells.")};
    const std::optional<Error>& error = planner_->error();
    if (error && !planner_->basis() && !planner_->packsPods())
        return {tr("The scenario cannot run."), messageText(error->message())};
    if (const Message& first = planner_->preliminaryAnswer(); !error && !first.empty() && !planner_->stopped())
        return {messageText(first), tr("Simulating…")};
    return StudyPage::obstacle();
}

Report PlanPage::report() const {
    if (const PlanSummary& shown = shownSummary(); shown.purchase) {
        Report report = planner_->answer() ? planner_->answer()->describe(0, {}) : planner_->pods()->report;
        report.front().blocks.clear();  // the headline has them, in the window's language
        report.front().table(shown.purchase->offers);
        return report;
    }
    if (!planner_->answer()) return planner_->pods()->report;
    const PlanAnswer& answer = *planner_->answer();
    Report report = answer.describe(planner_->selected(), PlanLabels::settingNames(answer));
    ReportSection& more = report.emplace_back();
    QStringList lines{keptAnswer(), planner_->fitVerdict().isEmpty() ? QString() : labelled(tr("Fit"), planner_->fitVerdict())};
    lines << PlanLabels::assumptions(answer);
    if (answer.basis->past) lines << messageTexts(answer.basis->past->findings);
    for (const QString& line : lines)
        if (!line.isEmpty()) more.line(Message::verbatim(line.toStdString()));
    more.table(planAssumptionsTable(answer.question, answer.assumptions));
    return report;
}

void PlanPage::select(std::optional<std::size_t> source) {
    planner_->select(source);
    PlannerPage::select(source);
}

void PlanPage::trySize(double size, std::size_t nearest) {
    const PlanAnswerPtr answer = planner_->answer();
    const double step = answer ? answer->basis->cluster.nodeStep : 1;
    const auto nodes = static_cast<std::uint32_t>(std::max(1.0, std::round(size / step)) * step);
    if (!answer || !answer->settled || answer->outcomeOf(nearest).nodes == nodes) return select(nearest);
    PlanExtras extras = planner_->extras();
    extras.size = nodes;
    planner_->setExtras(extras);
    select(answer->outcomes.size() + answer->policies.size());
}

void PlanPage::moveGoal(double goal) {
    const PlanAnswer& answer = *planner_->answer();
    planner_->replaceGoal(goalText(answer.question.goals[chartedGoal(answer)], goal));
}

PlanPage::Advice PlanPage::advice() const {
    const PlanAnswerPtr answer = planner_->answer();
    if (!answer || !isAnswered() || !answer->settled || answer->purchase || answer->openGoal()) return {};
    const LimitKind limit = answer->limit.value_or(PlanLimit{}).kind;
    if (limit == LimitKind::chain || limit == LimitKind::conflict || limit == LimitKind::budget ||
        (answer->answer().nodes == 0 && !answer->answer().tooSmall))
        return {};
    if (!answer->policies.empty() && !answer->answer().enough) return {};
    const bool lacksBandwidth = limit == LimitKind::links || limit == LimitKind::transfer || answer->answer().bounds.linkLoad > 1;
    if (lacksBandwidth && !answer->inputs.varies(kClusterBandwidth) && !answer->inputs.variesPlatform())
        return {tr("Use faster links"), [](PlanInputs& inputs) { inputs.bandwidth *= 10; }};
    if (answer->inputs.axis.path == kClusterNodes) {
        const auto sizes = [](double from, double to) {
            return [=](PlanInputs& inputs) { inputs.axis = {kClusterNodes, kPlanNodes, from, std::min(to, kPlanNodes.high)}; };
        };
        const auto sizeAt = [&](std::size_t column) { return settingNumber(answer->values[column]); };
        const double least = leastNodesFor(*answer->basis, answer->inputs.cores), chosen = sizeAt(answer->chosen),
                     largest = sizeAt(answer->values.size() - 1);
        if (!answer->outcomes[answer->chosen].enough) return {tr("Try more nodes"), sizes(largest, 4 * largest)};
        if (answer->chosen == 0 && chosen > least && !answer->basis->waits) return {tr("Try fewer nodes"), sizes(least, chosen)};
    }
    return {};
}

std::pair<QString, QString> PlanPage::linksTo(std::size_t source) const {
    const PlanAnswerPtr answer = planner_->answer();
    if (!answer) return {};
    if (answer->outcomeOf(source).fixed) return PlannerPage::linksTo(source);
    const QString run = messageText(runNoun(answer->question, false));
    return {tr("Watch a typical %1").arg(run), tr("A bad %1").arg(run)};
}

void PlanPage::watch(std::size_t source, bool worst) {
    const PlanAnswerPtr answer = planner_->answer();
    const PlanOutcome& outcome = answer->outcomeOf(source);
    const std::size_t policy = source - answer->outcomes.size();
    watchRun(outcome,
             answer->purchase                   ? answer->purchase->purchase->names[source]
             : source < answer->outcomes.size() ? cellPhrase(*answer, source, PlanLabels::settingNames(*answer))
             : policy < answer->policies.size() ? policyPhrase(answer->policies[policy])
                                                : nodesPhrase(outcome.nodes),
             worst);
}

void PlanPage::watchRun(const PlanOutcome& outcome, const Message& title, bool worst) {
    const PlanAnswerPtr answer = planner_->answer();
    if (outcome.nodes == 0) {
        emit message(messageText(outcome.failure));
        return;
    }
    const QString name = messageText(title);
    const QStringList note = messageTexts(runBesidePlan(*answer, outcome, chartedGoal(*answer), worst));
    planner_->watch(
        outcome.point, worst ? outcome.worstRun : outcome.usualRun,
        outcome.fixed
            ? name
            : (worst ? tr("%1, a bad %2") : tr("%1, a typical %2")).arg(name, messageText(runNoun(answer->question, false))),
        {note.value(0), note.value(1)});
}

}  // namespace loom

#include "app/features/studies/compare/gap_panel.h"

#include <QComboBox>
#include <QLabel>
#include <QVBoxLayout>
#include <algorithm>

#include "app/features/studies/compare/compare_pictures.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "sim/analysis/explain/reasons.h"

namespace loom {

GapPanel::GapPanel(Studio* studio)
    : studio_(studio),
      comparison_(&studio->part<Comparison>()),
      worse_(new QComboBox),
      better_(new QComboBox),
      chart_(new DrawnChart("compareGap", tr("Why one scheduler loses"))) {
    worse_->setObjectName("compareWorse");
    worse_->setAccessibleName(tr("The worse run"));
    better_->setObjectName("compareBetter");
    better_->setAccessibleName(tr("The better run"));
    QLabel* between = headingLabel(tr("loses to"));
    between->setWordWrap(false);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(8, 4, 8, 0);
    head->addWidget(worse_, 1);
    head->addWidget(between);
    head->addWidget(better_, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(head);
    column->addWidget(chart_, 1);

    for (QComboBox* combo : {worse_, better_}) {
        combo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        connect(combo, &QComboBox::activated, this, [this] {
            pair_ = {static_cast<std::size_t>(worse()), static_cast<std::size_t>(better())};
            choosePair();
        });
    }
    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }});
    connect(chart_, &DrawnChart::optionsWanted, this, [this](const FigureOptions& options) {
        pair_.clear();
        for (const QString& number : options.value("panes").split(u',')) pair_.push_back(number.toUInt() - 1);
        choosePair();
    });
    connect(chart_, &DrawnChart::rowOpened, this, &GapPanel::explain);
    connect(comparison_, &Comparison::sidesChanged, this, [this] {
        pair_.clear();
        forget();
    });
    connect(comparison_, &Comparison::sideChanged, this, &GapPanel::forget);
    connect(comparison_, &Comparison::measured, this, &GapPanel::choosePair);
    choosePair();
}

int GapPanel::worse() const { return worse_->count() > 0 ? worse_->currentData().toInt() : -1; }

int GapPanel::better() const { return better_->count() > 0 ? better_->currentData().toInt() : -1; }

void GapPanel::forget() {
    job_.cancel();
    worse_->clear();
    better_->clear();
    gap_ = {};
    cause_ = {};
    reason_.clear();
    explainsTask_ = false;
    chart_->setRemark({});
    emit reasonChanged();
}

void GapPanel::choosePair() {
    forget();
    const auto& sides = comparison_->sides();
    const std::vector<std::size_t> ranked = comparison_->ranked();
    if (ranked.size() < 2) return chart_->setRemark(tr("Choose two runs that finish."));
    std::vector<std::size_t> pair = ranked;
    const std::vector<std::size_t> wanted = pair_.empty() ? comparison_->manualPair() : pair_;
    ranges::erase_if(pair, [&](std::size_t side) { return ranges::count(wanted, side) == 0; });
    if (pair.size() < 2) {
        auto own = ranges::find_if(ranked, [&](std::size_t side) { return static_cast<bool>(sides[side]->make); });
        const ScenarioPtr& document = comparison_->scenario();
        const std::size_t usual =
            comparison_->hasDefaultSides() || !document ? 0 : comparison_->placeOf(document->file.scheduler);
        if (own == ranked.end() && usual < sides.size() && sides[usual]->value != sides[ranked.front()]->value)
            own = ranges::find(ranked, usual);
        pair = {ranked.front(), own == ranked.end() ? ranked.back() : own == ranked.begin() ? ranked[1] : *own};
    }
    chart_->options["panes"] = QStringLiteral("%1,%2").arg(pair[0] + 1).arg(pair[1] + 1);
    for (const auto& [combo, chosen] : {std::pair(better_, pair[0]), {worse_, pair[1]}}) {
        for (const std::size_t side : ranked) combo->addItem(comparison_->nameOf(*sides[side]), static_cast<int>(side));
        combo->setCurrentIndex(combo->findData(static_cast<int>(chosen)));
    }
    emit reasonChanged();
    if (comparison_->metric().isBetter(sides[pair[1]]->ranked().value, sides[pair[0]]->ranked().value))
        return chart_->setRemark(tr("It loses because it misses the deadline or the budget."));
    job_.compute([this, best = sides[pair[0]]->run, other = sides[pair[1]]->run, metric = comparison_->metric().name](
                     RunControl&, const BackgroundJob::Post&) -> BackgroundJob::Action {
        return [this, gap = gapBetween(*other, *best, metric), cause = causeOfGap(*other, *best, metric)] {
            cause_ = cause;
            showGap(gap);
        };
    });
}

void GapPanel::sayCause() {
    explainsTask_ = false;
    reason_ = messageText(reasonSentence(gap_, cause_, worse_->currentText().toStdString()));
    emit reasonChanged();
}

void GapPanel::showGap(const RunGap& gap) {
    gap_ = gap;
    sayCause();
    if (gap.parts.empty()) return chart_->setRemark(tr("There is no difference that can be split into parts."));
    const Message title("Where %1 loses to %2", {worse_->currentText().toStdString(), better_->currentText().toStdString()});
    const auto row = [gap](int index) -> QList<TwinCell> {
        const GapPart& part = gap.parts[static_cast<std::size_t>(index)];
        return {{messageText(part.name)}, {toQString(gap.signedText(part.amount)), part.amount}};
    };
    chart_->setChart(
        [gap, title](picture::Drawing& out, bool isFigure) { return drawGap(out, isFigure ? title : Message(), gap); },
        {{{tr("Part")}, {messageText(gap.metric.title), unitSymbol(gap.metric.unit)}}, static_cast<int>(gap.parts.size()), row},
        6.6);
}

void GapPanel::step(int direction) {
    if (gap_.parts.empty()) return;
    emit studio_->viewWanted("compare-why");
    chart_->selectTwinRow(std::clamp(chart_->selectedTwinRow() + direction, 0, chart_->twinRowCount() - 1));
    explain(chart_->selectedTwinRow());
}

void GapPanel::explain(int part) {
    job_.cancel();
    sayCause();
    const TaskId task = gap_.parts.at(static_cast<std::size_t>(part)).task;
    if (!task.valid()) return;
    CompareSide& side =
        *comparison_->sides().at(static_cast<std::size_t>(worse()));  // forget() ends the job before the side goes
    job_.compute([this, task, run = side.run, &view = side.view](RunControl& control,
                                                                 const BackgroundJob::Post&) -> BackgroundJob::Action {
        const Result<TaskReasons> reasons = explainTask(*run, task, control);
        return [this, task, &view, wait = explainWait(*run, task, reasons ? *reasons : TaskReasons())] {
            studio_->playback().setPlaying(false);
            view.setCursor(wait.since);
            view.select(task);
            reason_ = messageText(wait.text);
            explainsTask_ = true;
            emit reasonChanged();
            emit taskShown(wait.node);
        };
    });
}

}  // namespace loom

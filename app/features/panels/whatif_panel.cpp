#include "app/features/panels/whatif_panel.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include <QAbstractItemView>
#include <QApplication>
#include <QBoxLayout>
#include <QCompleter>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStandardItemModel>

#include "app/frame/controls.h"
#include "app/session/document/scenario_numbers.h"
#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"
#include "app/views/form/quantity_edit.h"
#include "app/views/form/scrolled.h"
#include "app/features/panels/marked_slider.h"
#include "app/features/panels/question_box.h"
#include "app/features/panels/slider_curve.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"

namespace loom {

namespace {
constexpr int kSliderKeyRole = Qt::UserRole;
constexpr int kMaxOfferedNumbers = 200;
constexpr int kLongestSliderName = 100;  // characters

QString offerText(const ScenarioNumber& number) {
    return number.name.left(kLongestSliderName) + (number.value ? " · " + fieldText(*number.value, number.range) : QString());
}

bool isAboutMachines(const ChosenSlider& slider) { return slider.key != "failure" && ranges::count(kOverlaySliders, slider.key) > 0; }

QString simulatedWaitsText(const JobLedger& now, const RunEntry* ghost) {
    if (ghost == nullptr || !ghost->digest->jobs)
        return WhatIfPanel::tr("Mean wait %1, 95th percentile %2").arg(briefSeconds(now.meanWait), briefSeconds(now.p95Wait));
    const auto change = [](double after, double before) {
        const QString both = briefSeconds(before, after) + " → " + briefSeconds(after, before);
        return before > 0 ? WhatIfPanel::tr("%1 (%2)").arg(both, changeText(after, before)) : both;
    };
    const JobLedger& before = *ghost->digest->jobs;
    return WhatIfPanel::tr("Against run %1: mean wait %2, 95th percentile %3")
        .arg(ghost->label, change(now.meanWait, before.meanWait), change(now.p95Wait, before.p95Wait));
}

QString waitsText(const JobLedger& now, const RunEntry* ghost) {
    if (!now.recorded) return simulatedWaitsText(now, ghost);
    return WhatIfPanel::tr("%1; the log records %2 and %3")
        .arg(simulatedWaitsText(now, ghost), briefSeconds(now.recorded->mean), briefSeconds(now.recorded->p95));
}
}  // namespace

WhatIfPanel::WhatIfPanel(Studio* studio, QWidget* parent)
    : QWidget(parent), studio_(studio), search_(new QLineEdit), offered_(new QStandardItemModel(this)), completer_(new QCompleter(offered_, this)),
      delta_(headingLabel()), parameters_(new QPushButton(tr("Workflow…"))), system_(new QPushButton(tr("System…"))),
      reset_(new QPushButton(tr("Reset"))), scroll_(squeezable(new QWidget)) {
    makeSearch();
    parameters_->setObjectName("workloadParameters");
    parameters_->setToolTip(tr("Add a slider for a parameter of the workflow"));
    makeParameterMenu(parameters_, "workload.");
    system_->setObjectName("systemParameters");
    system_->setToolTip(tr("Add a slider for a parameter of the system"));
    makeParameterMenu(system_, "system.");
    delta_->setObjectName("deltaLabel");
    delta_->setMinimumWidth(100);
    reset_->setObjectName("resetWhatIf");
    reset_->setToolTip(tr("Put every slider back to where it began"));
    scroll_->setFocusPolicy(Qt::NoFocus);
    auto* top = new QHBoxLayout;
    top->addWidget(delta_, 3);
    top->addWidget(parameters_);
    top->addWidget(system_);
    top->addWidget(search_, 2);
    top->addWidget(reset_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 8, 12, 4);
    column->addLayout(top);
    column->addWidget(scroll_, 1);
    connect(reset_, &QPushButton::clicked, this, [this] { studio_->edit(withSlidersReset(studio_->document()), tr("sliders reset"), -1); });
    connect(&studio->document(), &Document::slidersChanged, this, &WhatIfPanel::followDocument);
    connect(&studio->document(), &Document::modelChanged, this, &WhatIfPanel::followDocument);
    connect(&studio->document(), &Document::pathChanged, this, [this] { dismissed_.clear(); });
    connect(studio, &Studio::digestChanged, this, &WhatIfPanel::showValues);
    connect(studio, &Studio::answersChanged, this, &WhatIfPanel::showValues);
    makeRows();
}

void WhatIfPanel::makeSearch() {
    search_->setObjectName("addSlider");
    search_->setAccessibleName(tr("Add a slider"));
    search_->setPlaceholderText(tr("Add a slider: search any number"));
    search_->installEventFilter(this);
    completer_->setWidget(search_);
    completer_->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    completer_->setMaxVisibleItems(14);
    completer_->popup()->setAccessibleName(search_->accessibleName());
    connect(search_, &QLineEdit::textEdited, this, &WhatIfPanel::offerNumbers);
    connect(completer_, qOverload<const QModelIndex&>(&QCompleter::activated), this, [this](const QModelIndex& index) { add(index.data(kSliderKeyRole).toString()); });
}

// Of the numbers whose paths begin with `prefix`; a checked one has a slider.
void WhatIfPanel::makeParameterMenu(QPushButton* button, const std::string& prefix) {
    auto* menu = new QMenu(button);
    menu->setToolTipsVisible(true);
    connect(button, &QPushButton::clicked, this, [this, menu, button, prefix] {
        menu->clear();
        for (const ScenarioNumber& number : scenarioNumbers(*studio_->document().effective())) {
            if (!number.path.starts_with(prefix)) continue;
            QAction* action = menu->addAction(offerText(number));
            action->setToolTip(plainTip(number.help));
            action->setCheckable(true);
            action->setChecked(ranges::count(studio_->document().sliders(), number.path, &ChosenSlider::key) > 0);
            connect(action, &QAction::triggered, this, [this, key = number.path](bool wanted) { wanted ? add(toQString(key)) : studio_->document().removeSlider(key); });
        }
        menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
    });
}

bool WhatIfPanel::eventFilter(QObject* object, QEvent* event) {
    const bool down = event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Down;
    if (down || event->type() == QEvent::MouseButtonRelease) offerNumbers();
    return down || QWidget::eventFilter(object, event);
}

void WhatIfPanel::offerNumbers() {
    const Document& document = studio_->document();
    if (document.empty()) return;
    const QStringList words = search_->text().split(' ', Qt::SkipEmptyParts);
    QList<QStandardItem*> byName, byHelp;
    const std::vector<ChosenSlider> shown = slidersToShow();
    const auto offer = [&](const ScenarioNumber& number) {
        const auto matches = [&](const QString& text) { return ranges::all_of(words, [&](const QString& word) { return text.contains(word, Qt::CaseInsensitive); }); };
        const QString name = number.name + ' ' + toQString(number.path);
        if (byName.size() >= kMaxOfferedNumbers || !matches(name + ' ' + number.help) || ranges::count(shown, number.path, &ChosenSlider::key) > 0) return;
        auto* item = new QStandardItem(offerText(number));
        item->setData(toQString(number.path), kSliderKeyRole);
        item->setToolTip(plainTip(number.help.isEmpty() ? toQString(number.path) : number.help));
        (matches(name) ? byName : byHelp) << item;
    };
    for (const ChosenSlider& slider : suggestedSliders()) {
        if (isAboutMachines(slider) && !jobTraitsOf(document.model().file->workload).sliderKeys(*document.model().file).empty()) continue;
        if (slider.key == "cost" && hasNoTasks(*document.model().file)) continue;
        const SliderState state = sliderState(slider, document, 1);
        offer({slider.key, state.name, state.help});
    }
    if (const std::optional<ScenarioNumber> exact = findNumber(*document.effective(), search_->text().trimmed().toStdString()))
        offer(*exact);
    else
        std::ranges::for_each(scenarioNumbers(*document.effective()), offer);
    if (byName.isEmpty() && byHelp.isEmpty()) byName << new QStandardItem(tr("No parameter has that name."));
    offered_->clear();
    offered_->appendColumn(byName + byHelp);
    completer_->complete();
    completer_->popup()->setCurrentIndex(completer_->completionModel()->index(0, 0));
}

void WhatIfPanel::add(const QString& key) {
    if (key.isEmpty()) return;
    search_->setText({});
    studio_->document().addSlider(key.toStdString());
    for (const Row& row : rows_) {
        if (toQString(row.chosen.key) != key) continue;
        row.slider->setFocus();
        scroll_->ensureWidgetVisible(row.slider);
    }
}

std::vector<ChosenSlider> WhatIfPanel::slidersToShow() const {
    const Document& document = studio_->document();
    if (document.empty()) return {};
    std::vector<ChosenSlider> first, rest = document.sliders();
    std::vector<std::string> keys = jobTraitsOf(document.model().file->workload).sliderKeys(*document.model().file);
    if (!keys.empty())
        ranges::erase_if(rest, isAboutMachines);
    if (hasNoTasks(*document.model().file)) ranges::erase_if(rest, [](const ChosenSlider& slider) { return slider.key == "cost"; });
    std::ranges::copy(failureSliderKeys(*document.model().file), std::back_inserter(keys));
    if (const std::optional<ScenarioQuestion>& question = document.model().file->question) keys = {question->slider};
    for (const std::string& key : keys) {
        if (const auto chosen = ranges::find(rest, key, &ChosenSlider::key); chosen != rest.end()) {
            first.push_back(*chosen);
            rest.erase(chosen);
        } else if (const std::optional<ScenarioNumber> number = findNumber(*document.effective(), key); number && !dismissed_.contains(key)) {
            first.push_back({key, number->value});
        }
    }
    first.insert(first.end(), rest.begin(), rest.end());
    return first;
}

// Rows stay while one is dragged.
void WhatIfPanel::followDocument() {
    const std::vector<ChosenSlider> wanted = slidersToShow();
    if (std::ranges::equal(wanted, rows_, {}, &ChosenSlider::key, [](const Row& row) { return row.chosen.key; })) {
        for (std::size_t i = 0; i < rows_.size(); ++i) rows_[i].chosen = wanted[i];
    } else if (ranges::none_of(rows_, [](const Row& row) { return row.slider->isSliderDown(); })) {
        return makeRows();
    }
    showValues();
}

void WhatIfPanel::makeRows() {
    const QString focused = scroll_->isAncestorOf(QApplication::focusWidget()) ? QApplication::focusWidget()->objectName() : QString();
    QWidget* old = scroll_->widget();
    for (QWidget* control : old->findChildren<QWidget*>()) control->disconnect(this);
    scroll_->takeWidget()->deleteLater();  // one of its buttons may be the caller
    rows_.clear();
    auto* content = new QWidget;
    auto* grid = new QGridLayout(content);
    constexpr int kColumnsOfARow = 5;  // with the gap behind it
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setColumnMinimumWidth(kColumnsOfARow - 1, 20);
    for (const int column : {1, kColumnsOfARow + 1}) grid->setColumnStretch(column, 1);
    for (const ChosenSlider& chosen : slidersToShow()) {
        const int index = static_cast<int>(rows_.size());
        const Row& row = rows_.emplace_back(makeRow(chosen, rows_.size()));
        int column = index % 2 * kColumnsOfARow;
        auto* track = new QGridLayout;
        track->setSpacing(0);
        track->setColumnStretch(0, 1);
        track->addWidget(row.slider, 0, 0);
        track->addWidget(row.best, 0, 1);
        track->addWidget(row.curve, 1, 0);
        for (QWidget* each : std::initializer_list<QWidget*>{row.name, row.slider}) each->setMinimumHeight(row.value->sizeHint().height());
        grid->addWidget(row.name, index / 2, column++, Qt::AlignTop);
        grid->addLayout(track, index / 2, column++);
        for (QWidget* control : std::initializer_list<QWidget*>{row.value, row.remove}) grid->addWidget(control, index / 2, column++, Qt::AlignTop);
    }
    auto* question = old->findChild<QuestionBox*>();  // it keeps its curve
    grid->addWidget(question != nullptr ? question : new QuestionBox(studio_, content), grid->rowCount(), 0, 1, -1);
    grid->setRowStretch(grid->rowCount() - 1, 1);
    grid->setVerticalSpacing(2);
    showValues();
    scroll_->setWidget(content);
    QWidget* last = reset_;
    for (const Row& row : rows_)
        for (QWidget* control : std::initializer_list<QWidget*>{row.slider, row.best, row.value, row.remove}) setTabOrder(std::exchange(last, control), control);
    if (auto* successor = focused.isEmpty() ? nullptr : content->findChild<QWidget*>(focused)) successor->setFocus();
}

WhatIfPanel::Row WhatIfPanel::makeRow(const ChosenSlider& chosen, std::size_t index) {
    Row row{chosen, {}, plainLabel(), new MarkedSlider, new QuantityEdit({}), linkButton(tr("Remove")), linkButton({}),
            new SliderCurve(studio_, chosen.key)};
    row.curve->setObjectName(toQString(chosen.key) + "Curve");
    row.best->setObjectName(toQString(chosen.key) + "Best");
    row.slider->setObjectName(toQString(chosen.key) + "Slider");
    row.slider->setMinimumWidth(64);
    row.value->setObjectName(toQString(chosen.key) + "Value");
    row.value->setFixedWidth(fontMetrics().horizontalAdvance("000.0 Mflop/s") + 16);
    row.value->setAlignment(Qt::AlignRight);
    row.remove->setObjectName(toQString(chosen.key) + "Remove");
    row.remove->setToolTip(tr("Removes the slider; the number stays as it is"));
    connect(row.slider, &QSlider::sliderPressed, this, [this] { drag_ = studio_->newDrag(); });
    connect(row.slider, &QSlider::sliderReleased, this, &WhatIfPanel::followDocument, Qt::QueuedConnection);
    connect(row.best, &QPushButton::clicked, this, [this, index] { moveTo(index, rows_[index].state.best.value_or(kUnsetNumber)); });
    connect(row.slider, &QSlider::valueChanged, this, [this, index](int position) {
        const SliderState& state = rows_[index].state;
        moveTo(index, state.stops[static_cast<std::size_t>(position - state.firstPosition)]);
    });
    connect(row.value, &QuantityEdit::valueEdited, this, [this, index](double value) { moveTo(index, value); });
    connect(row.remove, &QPushButton::clicked, this, [this, key = chosen.key] {
        search_->setFocus();
        dismissed_.insert(key);
        studio_->document().removeSlider(key);
        followDocument();
    });
    return row;
}

// Of the oldest run, so that the scale stays while sliders move.
double WhatIfPanel::referenceSeconds() const {
    for (const RunEntry& entry : studio_->runs().entries())
        if (entry.run && entry.run->trace->end() > Time::zero()) return entry.run->trace->end().seconds();
    return 60;
}

void WhatIfPanel::moveTo(std::size_t index, double value) {
    const Row row = rows_[index];  // the edit may make new rows
    studio_->document().addSlider(row.chosen.key);
    // A key, a click on the groove or a typed value is a step of its own; all moves of one drag are one step.
    if (!row.slider->isSliderDown()) drag_ = studio_->newDrag();
    const QString shown = value == kUnsetNumber ? row.state.unsetWord : fieldText(value, row.state.range);
    studio_->edit(withSliderAt(studio_->document(), row.chosen.key, value), row.name->text() + ' ' + shown, drag_);
    showValues();  // also where the value was refused
}

void WhatIfPanel::showBest(Row& row) {
    if (row.chosen.key == kSaveIntervalSlider) {
        if (const ScenarioPtr scenario = studio_->scenario(); scenario && scenario != outlookOf_.lock()) {
            outlook_ = saveOutlook(*scenario);
            outlookOf_ = scenario;
        }
        if (outlook_) markBestInterval(row.state, *outlook_);
    }
    const SliderState& state = row.state;
    row.best->setVisible(state.best.has_value());
    row.slider->setMark(std::nullopt);
    if (!state.best) return;
    row.best->setText(tr("▲ best: %1").arg(fieldText(*state.best, state.range)));
    row.best->setToolTip(plainTip(state.bestHelp));
    row.slider->setMark(state.firstPosition + static_cast<int>(ranges::find(state.stops, *state.best) - state.stops.begin()));
}

void WhatIfPanel::showValues() {
    const Document& document = studio_->document();
    parameters_->setVisible(!document.empty() && (std::holds_alternative<Spec>(document.effective()->workload) ||
                                                  std::holds_alternative<DescribedJob>(document.effective()->workload)));
    system_->setVisible(!document.empty() && document.effective()->system.has_value());
    search_->setEnabled(!document.empty());
    reset_->setEnabled(!document.empty() && anySliderMoved(document));
    for (Row& row : rows_) {
        const SliderState& state = row.state = sliderState(row.chosen, document, referenceSeconds());
        showBest(row);
        row.curve->follow(state);
        row.name->setText(state.name.left(kLongestSliderName));
        row.name->setMinimumWidth(std::min(fontMetrics().horizontalAdvance(row.name->text()) + 4, 200));
        row.remove->setAccessibleName(labelled(row.remove->text(), state.name));
        const QSignalBlocker quietSlider(row.slider), quietValue(row.value);
        for (QWidget* control : std::initializer_list<QWidget*>{row.slider, row.value}) {
            control->setAccessibleName(state.name);
            control->setToolTip(plainTip(state.help));
            control->setEnabled(!state.stops.empty());
        }
        row.value->setRange(state.range);
        if (!state.unsetWord.isEmpty()) row.value->setSpecial(kUnsetNumber, state.unsetWord);
        if (state.stops.empty()) {
            row.value->setShown("–");
            row.slider->setRange(0, 0);
            continue;
        }
        row.value->setValue(state.value);
        const auto nearest = std::ranges::min_element(state.stops, {}, [&](double stop) { return std::abs(stop - state.value); });
        const int count = static_cast<int>(state.stops.size());
        row.slider->setRange(state.firstPosition, state.firstPosition + count - 1);
        row.slider->setPageStep(std::max(1, count / 8));
        row.slider->setValue(state.firstPosition + static_cast<int>(nearest - state.stops.begin()));
        row.slider->setAccessibleDescription(row.value->shown());
    }
    showDelta();
}

void WhatIfPanel::showDelta() {
    if (const std::optional<Error>& problem = studio_->document().problem())
        return delta_->setText(tr("This cannot run: %1").arg(messageText(problem->message()).left(200)));
    const RunEntry* now = studio_->runs().bySerial(studio_->runs().current());
    if (const FilePtr& file = studio_->document().model().file; file && file->question) {
        if (!findNumber(*file, file->question->slider))
            return delta_->setText(tr("question.slider: the scenario has no number called %1.").arg(toQString(file->question->slider).left(kLongestSliderName)));
        if (now == nullptr || !now->run || now->run->complete())
            return delta_->setText(toQString(wordsIn(*file, QLocale().name().toStdString()).question).left(200));
    }
    if (now == nullptr || !now->run || now->digest->metrics.tasks == 0) return delta_->clear();
    if (!now->run->complete()) return delta_->setText(tr("The run stops before all tasks are done."));
    const double makespan = now->digest->metrics.makespan;
    const RunEntry* ghost = studio_->runs().byRun(studio_->view().ghost());
    const bool compared = ghost != nullptr && ghost->run && ghost->run->complete();
    if (const auto& system = now->run->scenario->system; system && !system->keyFigures.empty()) return delta_->clear();  // the sentence has them
    if (now->digest->jobs) return delta_->setText(waitsText(*now->digest->jobs, compared ? ghost : nullptr));
    if (!compared) return delta_->setText(tr("Makespan %1").arg(briefSeconds(makespan)));
    const double before = ghost->digest->metrics.makespan;
    delta_->setText(tr("Makespan %1, %2 against run %3 (%4)").arg(briefSeconds(makespan, before), changeText(makespan, before), ghost->label, briefSeconds(before, makespan)));
}

}  // namespace loom

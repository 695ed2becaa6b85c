#include "app/features/crowd/crowd_dial.h"

#include <algorithm>
#include <cmath>

#include <QBoxLayout>
#include <QLabel>
#include <QSlider>

#include "app/features/crowd/crowd_frontier.h"
#include "app/features/crowd/crowd_text.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/state/run_figure.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/views/form/quantity_edit.h"
#include "core/base/ranges.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

// The slider's values. Probabilities are densest just below 1, as confidences are. Counts end at the number of people.
std::vector<double> dialStops(const NumberRange& range, double value, std::size_t people) {
    constexpr double kUsualMost = 25;
    std::vector<double> stops;
    if (range.high <= 1) {
        for (int percent = 0; percent < 100; ++percent) stops.push_back(percent / 100.0);
        stops.insert(stops.end(), {0.992, 0.994, 0.996, 0.998, 0.999, 0.9995, 0.9999, 1});
    } else {
        const double step = range.whole ? 1 : 0.5, most = std::clamp(static_cast<double>(people), 2.0, kUsualMost);
        for (int i = 1; i * step <= most; ++i) stops.push_back(i * step);
        if (value > most) stops.push_back(value);
    }
    ranges::erase_if(stops, [&](double stop) { return stop < range.low || stop > range.high; });
    return stops;
}

// Accuracy, cost and finish time; dashes unless the run is a crowd's and has ended.
QStringList dialReadings(const RunEntry* entry) {
    const CrowdPlan* plan =
        entry != nullptr && entry->run && entry->digest ? crowdPlanOf(entry->run->scenario->system.get()) : nullptr;
    if (plan == nullptr) return {3, CrowdText::share({})};
    const std::optional<double> cost = systemFigureOf(*entry->run, "cost");
    return {CrowdText::share(systemFigureOf(*entry->run, "accuracy")), CrowdText::money(cost.value_or(0), plan->currency),
            entry->run->complete() ? briefSeconds(entry->digest->metrics.makespan) : CrowdDial::tr("no end")};
}

}  // namespace

CrowdDial::CrowdDial(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      name_(headingLabel({}, 1.15)),
      low_(mutedLabel()),
      high_(mutedLabel()),
      slider_(new QSlider(Qt::Horizontal)),
      value_(new QuantityEdit({})) {
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    slider_->setObjectName(QStringLiteral("crowdSlider"));
    value_->setObjectName(QStringLiteral("crowdValue"));
    value_->setFixedWidth(fontMetrics().horizontalAdvance(QStringLiteral("0.00000")) + 16);
    value_->setAlignment(Qt::AlignRight);
    high_->setAlignment(Qt::AlignRight);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(14, 8, 12, 6);
    grid->setVerticalSpacing(0);
    const auto addPair = [grid](int row, QWidget* left, QWidget* right, int stretch) {
        auto* pair = new QHBoxLayout;
        pair->addWidget(left, 1);
        pair->addWidget(right, stretch);
        grid->addLayout(pair, row, 0, 1, 3);
    };
    addPair(0, name_, value_, 0);
    grid->addWidget(slider_, 1, 0, 1, 3);
    addPair(2, low_, high_, 1);
    grid->setRowMinimumHeight(3, 8);
    const std::array titles{std::pair("crowdAccuracy", tr("Accuracy")), std::pair("crowdCost", tr("Cost")),
                            std::pair("crowdFinish", tr("Finish time"))};
    for (std::size_t i = 0; i < titles.size(); ++i) {
        const int column = static_cast<int>(i);
        readings_[i] = {headingLabel({}, 1.35), mutedLabel()};
        readings_[i].now->setObjectName(QLatin1String(titles[i].first));
        for (QLabel* label : {readings_[i].now, readings_[i].before}) label->setWordWrap(false);
        grid->addWidget(mutedLabel(titles[i].second), 4, column);
        grid->addWidget(readings_[i].now, 5, column);
        grid->addWidget(readings_[i].before, 6, column);
        grid->setColumnStretch(column, column == 1 ? 4 : 3);
    }
    grid->setRowStretch(7, 1);
    for (QLabel* label : {name_, low_, high_}) label->setWordWrap(false);

    connect(slider_, &QSlider::sliderPressed, this, [this] { drag_ = studio_->newDrag(); });
    connect(slider_, &QSlider::valueChanged, this, [this](int position) { choose(stops_[static_cast<std::size_t>(position)]); });
    connect(value_, &QuantityEdit::valueEdited, this, &CrowdDial::choose);
    connect(&studio->document(), &Document::modelChanged, this, &CrowdDial::showNumber);
    connect(&studio->view(), &ViewState::runChanged, this, &CrowdDial::showNumber);
    connect(&studio->view(), &ViewState::runChanged, this, &CrowdDial::showFigures);
    connect(studio, &Studio::digestChanged, this, &CrowdDial::showFigures);
    showNumber();
    showFigures();
}

void CrowdDial::choose(double value) {
    if (!slider_->isSliderDown()) drag_ = studio_->newDrag();
    studio_->part<CrowdFrontier>().choose(value, drag_);
    showNumber();  // also restores the slider after a refused value
}

void CrowdDial::showNumber() {
    const std::optional<ScenarioNumber> number = studio_->part<CrowdFrontier>().number();
    const bool isSet = number.has_value();
    for (QWidget* control : std::initializer_list<QWidget*>{slider_, value_}) {
        control->setEnabled(isSet && !studio_->document().locked());
        if (!isSet) continue;
        control->setAccessibleName(number->name);
        control->setToolTip(plainTip(number->help));
    }
    if (!isSet) return;
    const double value = *number->value;
    if (!slider_->isSliderDown())
        stops_ = dialStops(number->range, value, crowdPlanOf(studio_->view().run()->scenario->system.get())->people.size());
    const bool isThreshold = number->path == "system.threshold";
    name_->setText(number->name);
    low_->setText(isThreshold ? tr("model alone") : tr("cheaper"));
    high_->setText(isThreshold ? tr("people alone") : tr("more answers"));
    const QSignalBlocker quiet(slider_);
    value_->setRange(number->range);
    value_->setValue(value);
    slider_->setRange(0, static_cast<int>(stops_.size()) - 1);
    slider_->setPageStep(std::max(2, slider_->maximum() / 10));
    const auto nearest = std::ranges::min_element(stops_, {}, [&](double stop) { return std::abs(stop - value); });
    slider_->setValue(static_cast<int>(nearest - stops_.begin()));
    slider_->setAccessibleDescription(value_->shown());
}

void CrowdDial::showFigures() {
    const RunEntry* ghost = studio_->view().ghost() ? studio_->runs().byRun(studio_->view().ghost()) : nullptr;
    const QStringList now = dialReadings(studio_->runs().byRun(studio_->view().run())), before = dialReadings(ghost);
    for (std::size_t i = 0; i < readings_.size(); ++i) {
        readings_[i].now->setText(now[static_cast<qsizetype>(i)]);
        readings_[i].before->setText(ghost != nullptr ? tr("was %1").arg(before[static_cast<qsizetype>(i)]) : QString());
    }
}

}  // namespace loom

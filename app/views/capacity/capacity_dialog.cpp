#include "app/views/capacity/capacity_dialog.h"

#include <algorithm>

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include "app/session/marks.h"
#include "app/session/studio.h"
#include "app/session/text.h"
#include "app/views/charts/capacity_chart.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload_sources.h"

namespace loom {

namespace {
constexpr double kWorthIt = 1.05;  // what is this near to the best is as good
}  // namespace

CapacityDialog::CapacityDialog(Studio* studio, QWidget* parent)
    : QDialog(parent),
      studio_(studio),
      varied_(new QComboBox),
      schedulers_(new QLineEdit),
      seeds_(new QSpinBox),
      start_(new QPushButton(tr("&Start"))),
      stop_(new QPushButton(tr("Stop"))),
      chart_(new CapacityChart),
      words_(new QLabel) {
    setObjectName(QStringLiteral("capacityDialog"));
    setWindowTitle(tr("How large a cluster?"));
    resize(760, 560);
    varied_->setObjectName(QStringLiteral("capacityVaried"));
    varied_->addItems({tr("Nodes"), tr("Bandwidth")});
    const QString now = toQString(schedulersInUse(*studio_->document().model().file).front().text());
    schedulers_->setObjectName(QStringLiteral("capacitySchedulers"));
    schedulers_->setText(now + (now == QLatin1String("fifo") ? QStringLiteral(", heft") : QStringLiteral(", fifo")));
    schedulers_->setToolTip(tr("One or several, with commas between them"));
    seeds_->setObjectName(QStringLiteral("capacitySeeds"));
    seeds_->setRange(1, 100);
    seeds_->setToolTip(tr("Each point is the mean over so many seeds, with its 95 % interval"));
    start_->setObjectName(QStringLiteral("capacityStart"));
    start_->setDefault(true);
    stop_->setObjectName(QStringLiteral("capacityStop"));
    words_->setObjectName(QStringLiteral("capacityWords"));
    words_->setWordWrap(true);
    auto* form = new QFormLayout;
    form->addRow(tr("&Vary"), varied_);
    form->addRow(tr("S&chedulers"), schedulers_);
    form->addRow(tr("S&eeds"), seeds_);
    auto* close = new QPushButton(tr("Close"));
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(start_);
    buttons->addWidget(stop_);
    buttons->addStretch(1);
    buttons->addWidget(close);
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(form);
    layout->addWidget(chart_, 1);
    layout->addWidget(words_);
    layout->addLayout(buttons);
    connect(start_, &QPushButton::clicked, this, &CapacityDialog::start);
    connect(stop_, &QPushButton::clicked, &capacity_, &CapacityStudy::stop);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(&capacity_, &CapacityStudy::found, this, &CapacityDialog::take);
    connect(&capacity_, &CapacityStudy::ended, this, &CapacityDialog::refresh);
    connect(chart_, &CapacityChart::pointChosen, this, &CapacityDialog::open);
    refresh();
}

void CapacityDialog::start() {
    if (studio_->document().empty()) return;
    CapacityOrder order{studio_->document().model(),
                        varied_->currentIndex() == 0 ? Varied::nodes : Varied::bandwidth,
                        {},
                        static_cast<std::uint32_t>(seeds_->value()),
                        studio_->scenario()};
    const Result<std::vector<Spec>> schedulers = readSchedulers(schedulers_->text());
    if (!schedulers) return words_->setText(QStringLiteral("⚠ ") + registryText(schedulers.error().text()));
    order.schedulers = *schedulers;
    QStringList names;
    for (const Spec& scheduler : *schedulers) names << toQString(scheduler.text());
    const std::vector<WhatIf> steps = capacitySteps(order);
    if (steps.empty())
        return words_->setText(QStringLiteral("⚠ ") +
                               tr("This scenario's cluster cannot be varied so: it comes from a file, or has no such number."));
    order_ = std::move(order);
    points_.clear();
    const QString nodes = whatIfLimits(*order_.base.file).perRack ? tr("nodes a rack") : tr("nodes");
    chart_->start(names, order_.varied == Varied::nodes ? nodes : tr("times the bandwidth"), sizeOf(steps.front(), order_.varied),
                  sizeOf(steps.back(), order_.varied));
    capacity_.measure(order_);
    refresh();
    stop_->setFocus();
}

void CapacityDialog::take(const CapacityPoint& point) {
    points_.push_back(point);
    if (point.makespan > 0) chart_->addPoint(point.scheduler, point.size, point.makespan, point.half95);
    refresh();
}

QString CapacityDialog::sizeText(double size) const {
    const QString nodes = tr("%n node(s)", nullptr, static_cast<int>(size));
    if (order_.varied == Varied::nodes) return whatIfLimits(*order_.base.file).perRack ? tr("%1 a rack").arg(nodes) : nodes;
    return QStringLiteral("×") + QLocale().toString(size, 'g', 3);
}

// The smallest cluster that is about as good as the best, under every scheduler.
QString CapacityDialog::finding() const {
    QStringList said;
    for (std::size_t s = 0; s < order_.schedulers.size(); ++s) {
        const CapacityPoint *best = nullptr, *enough = nullptr, *largest = nullptr;
        for (const CapacityPoint& point : points_) {
            if (point.scheduler != s || point.makespan <= 0) continue;
            largest = &point;
            if (best == nullptr || point.makespan < best->makespan) best = &point;
        }
        if (best == nullptr) continue;
        for (const CapacityPoint& point : points_)
            if (enough == nullptr && point.scheduler == s && point.makespan > 0 && point.makespan <= best->makespan * kWorthIt)
                enough = &point;
        said << (enough == largest ? tr("%1: %2 take %3, the largest that was tried; more may gain more.")
                                   : tr("%1: %2 take %3; more gains less than 5 %."))
                    .arg(toQString(order_.schedulers[s].text()), sizeText(enough->size), secondsText(enough->makespan));
    }
    const auto wrong =
        std::find_if(points_.begin(), points_.end(), [](const CapacityPoint& point) { return !point.wrong.isEmpty(); });
    if (wrong != points_.end())
        said << QStringLiteral("⚠ ") + labelled(sizeText(wrong->size), registryText(wrong->wrong.toStdString()));
    return said.join(QLatin1Char('\n'));
}

void CapacityDialog::refresh() {
    const bool measuring = capacity_.measuring();
    start_->setEnabled(!measuring);
    if (!measuring && stop_->hasFocus()) start_->setFocus();
    stop_->setVisible(measuring);
    if (measuring)
        words_->setText(tr("Simulating … %1 runs are done.").arg(countText(points_.size())));
    else if (points_.empty())
        words_->setText(
            tr("The scenario is simulated on smaller and larger clusters. Click a point to see that run in the window."));
    else
        words_->setText(finding() + QLatin1Char('\n') + tr("Click a point to see that run in the window."));
}

void CapacityDialog::open(int line, double size) {
    const auto point = std::find_if(points_.begin(), points_.end(), [&](const CapacityPoint& each) {
        return each.scheduler == static_cast<std::size_t>(line) && each.size == size;
    });
    if (point == points_.end()) return;
    const auto tasksOf = [](const ScenarioFile& file) {
        std::vector<WorkloadSource> sources;
        forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string&) { sources.push_back(source); });
        return sources;
    };
    if (tasksOf(*studio_->document().model().file) != tasksOf(*order_.base.file)) return;  // another scenario is open by now
    // What was measured, whatever was edited since, as one step back.
    auto file = std::make_shared<ScenarioFile>(*order_.base.file);
    useScheduler(*file, order_.schedulers[point->scheduler]);
    const QString title = toQString(file->scheduler.text()) + QStringLiteral(" · ") + sizeText(size);
    studio_->document().edit({std::move(file), point->whatIf}, title);
}

}  // namespace loom

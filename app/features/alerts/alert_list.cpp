#include "app/features/alerts/alert_list.h"

#include <QHeaderView>
#include <QSignalBlocker>
#include <QStringList>
#include <algorithm>
#include <numeric>
#include <utility>

#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/stable_sort.h"
#include "core/features/alerts/scenario/alert_sentence.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRowsOfRule = 200;

QString ruleQualityText(const RuleQuality& quality) {
    if (quality.fired == 0 && quality.incidents.empty()) return AlertList::tr("nothing to report");
    QStringList said{AlertList::tr("%1 fired").arg(countText(quality.fired))};
    if (quality.missed > 0)
        said << AlertList::tr("%1 of %2 missed").arg(countText(quality.missed), countText(quality.incidents.size()));
    if (quality.late > 0) said << AlertList::tr("%1 too late").arg(countText(quality.late));
    if (quality.falseAlarms > 0) said << AlertList::tr("%1 false").arg(countText(quality.falseAlarms));
    if (quality.flaps > 0) said << AlertList::tr("%1 flapped").arg(countText(quality.flaps));
    if (quality.timeToDetect) said << AlertList::tr("%1 to detect").arg(secondsText(*quality.timeToDetect));
    if (quality.timeToResolve) said << AlertList::tr("%1 to resolve").arg(secondsText(*quality.timeToResolve));
    return listed(said);
}

QString alertEpisodeText(const AlertPlan& plan, const AlertEpisode& episode) {
    if (episode.firing.isNever())
        return episode.end.isNever()
                   ? AlertList::tr("still pending at the end")
                   : AlertList::tr("pending for %1, never fired").arg(momentText(episode.end - episode.pending));
    QStringList said;
    const QString after = momentText(episode.firing - std::min(episode.incident, episode.firing));
    if (episode.verdict == AlertVerdict::right) said << AlertList::tr("fired after %1").arg(after);
    if (episode.verdict == AlertVerdict::late) said << AlertList::tr("fired after %1, when it was over").arg(after);
    if (episode.verdict == AlertVerdict::falseAlarm) said << AlertList::tr("false alarm");
    if (episode.flap) said << AlertList::tr("flaps");
    if (!episode.end.isNever()) said << AlertList::tr("resolved at %1").arg(momentText(episode.end));
    if (const std::string summary = alertSummary(plan, episode); !summary.empty()) said << toQString(summary);
    return listed(said);
}

QString alertRowName(Time time, const promql::Labels& labels) {
    QStringList words{momentText(time)};
    for (const auto& [name, value] : labels)
        if (name != "goal" && (name != "rack" || promql::labelValue(labels, "node").empty())) words << toQString(value);
    return words.join(QStringLiteral(" · "));
}

}  // namespace

AlertList::AlertList(QWidget* parent) : QTreeWidget(parent) {
    setAccessibleName(tr("Rules and their alerts"));
    setHeaderLabels({tr("Alert"), tr("Outcome")});
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    header()->setMaximumSectionSize(600);
    connect(this, &QTreeWidget::currentItemChanged, this, &AlertList::chosen);
    connect(this, &QTreeWidget::itemClicked, this, &AlertList::chosen);
}

void AlertList::describe(QTreeWidgetItem* item, AlertRow row, const QString& name, const QString& what) {
    item->setText(0, name);
    item->setText(1, what);
    item->setSizeHint(1, {0, fontMetrics().height() + 6});
    item->setToolTip(1, plainTip(what));
    item->setData(0, Qt::UserRole, static_cast<qulonglong>(rows_.size()));
    rows_.push_back(std::move(row));
}

QTreeWidgetItem* AlertList::addRule(const AlertAnalysis& analysis, std::size_t rule,
                                    const std::vector<const AlertEpisode*>& episodes) {
    const AlertRuleSpec& spec = analysis.plan->rules[rule].spec;
    const RuleQuality& quality = analysis.rules[rule];
    auto* top = new QTreeWidgetItem(this);
    describe(top, {rule}, toQString(spec.name), ruleQualityText(quality));
    top->setToolTip(0,
                    plainTip(toQString(alertSentence(spec)) + '\n' + labelled(tr("Judged against"), toQString(quality.truth))));
    struct Entry {
        Time time;
        const promql::Labels* labels;
        const AlertEpisode* episode;  // null for a missed incident
        Time end;
    };
    std::vector<Entry> entries;
    entries.reserve(episodes.size() + quality.missed);
    for (const AlertEpisode* episode : episodes)
        entries.push_back(
            {episode->firing.isNever() ? episode->pending : episode->firing, &episode->labels, episode, episode->end});
    for (const Incident& incident : quality.incidents)
        if (incident.detected.isNever())
            entries.push_back({incident.begin, &incident.labels, nullptr, std::min(incident.end, analysis.end)});
    stableSort(entries, {}, &Entry::time);
    for (std::size_t i = 0; i < std::min(entries.size(), kMaxRowsOfRule); ++i) {
        const Entry& entry = entries[i];
        describe(new QTreeWidgetItem(top), {rule, *entry.labels, entry.time}, alertRowName(entry.time, *entry.labels),
                 entry.episode != nullptr ? alertEpisodeText(*analysis.plan, *entry.episode)
                                          : tr("missed; it lasted %1").arg(momentText(entry.end - entry.time)));
    }
    if (entries.size() > kMaxRowsOfRule)
        describe(new QTreeWidgetItem(top), {rule}, QStringLiteral("…"),
                 tr("%1 more").arg(countText(entries.size() - kMaxRowsOfRule)));
    return top;
}

void AlertList::setAnalysis(const std::shared_ptr<const AlertAnalysis>& analysis, const QString& currentRule) {
    const QSignalBlocker quiet(this);
    clear();
    rows_.clear();
    if (analysis == nullptr) return;
    std::vector<std::vector<const AlertEpisode*>> episodes(analysis->rules.size());
    for (const AlertEpisode& episode : analysis->episodes) episodes[episode.rule].push_back(&episode);
    std::vector<std::size_t> order(episodes.size());
    std::iota(order.begin(), order.end(), 0);
    std::stable_partition(order.begin(), order.end(),
                          [&](std::size_t rule) { return analysis->rules[rule].fired + analysis->rules[rule].missed > 0; });
    for (const std::size_t rule : order) {
        QTreeWidgetItem* item = addRule(*analysis, rule, episodes[rule]);
        if (currentItem() == nullptr || item->text(0) == currentRule) setCurrentItem(item);
        item->setExpanded(item->childCount() <= 3);
    }
    if (currentItem() != nullptr) currentItem()->setExpanded(true);
}

const AlertRow* AlertList::current() const {
    return currentItem() != nullptr ? &rows_[currentItem()->data(0, Qt::UserRole).toULongLong()] : nullptr;
}

}  // namespace loom

#include "app/features/editor/build/failure_counts.h"

#include <QHeaderView>

#include "app/models/table_text.h"
#include "app/text/text.h"

namespace loom {

namespace {

// Rare failures may miss a short run. This finds the first one after its end.
std::optional<Outage> nextOutageAfter(const Run& run) {
    constexpr std::size_t kMaxLookedAt = 100;
    const Time horizon = Time::fromSeconds(100 * 365.25 * kSecondsInDay);
    for (const Outage& outage : outagesOf(*run.scenario, horizon, kMaxLookedAt).outages)
        if (outage.begin > run.trace->end()) return outage;
    return std::nullopt;
}

}  // namespace

FailureCounts::FailureCounts(QWidget* parent)
    : QTableWidget(0, 2, parent), counting_([this](const Tally& tally) { showTally(tally); }) {
    setObjectName("failureCounts");
    setAccessibleName(tr("Effects of failures"));
    setHorizontalHeaderLabels({tr("Effects of failures"), tr("In this run")});
    horizontalHeaderItem(0)->setData(kExportHeadingRole, releasedHeading("What the failures did"));
    horizontalHeaderItem(0)->setTextAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    horizontalHeader()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 8);
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setShowGrid(false);
}

void FailureCounts::setRun(const RunPtr& run, const DigestPtr& digest) {
    if (run == run_) return;
    run_ = run;
    digest_ = digest;
    counting_.request(
        [run](const Progress* progress) {
            Tally tally{};
            for (std::size_t i = 0; run && i < run->trace->size() && !progress->cancelled(); ++i)
                if (const Record& record = (*run->trace)[i];
                    record.kind <= kLastRecordKind && (record.kind != RecordKind::nodeDown || isNodeFailure(record)))
                    ++tally.records[static_cast<std::size_t>(record.kind)];
            if (run && !progress->cancelled()) tally.next = nextOutageAfter(*run);
            return tally;
        },
        true);
}

void FailureCounts::showTally(const Tally& tally) {
    setRowCount(0);
    if (!run_ || run_->detail == RecordDetail::none) return;
    const auto add = [this](const QString& name, const QString& value) {
        const int row = rowCount();
        insertRow(row);
        setItem(row, 0, new QTableWidgetItem(name));
        setItem(row, 1, new QTableWidgetItem(value));
        item(row, 1)->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
    };
    const auto count = [&](const QString& name, RecordKind kind, bool alsoNone) {
        if (const std::size_t records = tally.records[static_cast<std::size_t>(kind)]; records > 0 || alsoNone)
            add(name, countText(records));
    };
    const Metrics& metrics = digest_->metrics;
    const FailurePlan& plan = run_->scenario->file.failures;
    count(plan.spot.empty() ? tr("Node crashes") : tr("Nodes crashed or reclaimed"), RecordKind::nodeDown, true);
    if (tally.next)
        add(tr("Next failure after the run: %1").arg(toQString(tally.next->name).left(40)), momentText(tally.next->begin));
    // A pause is written as two changes of speed, too.
    if (plan.pauses.empty() || !plan.slowdowns.empty())
        count(tr("Changes of a node's speed"), RecordKind::nodeSpeed, !plan.slowdowns.empty());
    count(tr("Pauses of nodes"), RecordKind::nodePaused, !plan.pauses.empty());
    count(tr("Disks failed"), RecordKind::diskDown, false);
    count(tr("Links cut"), RecordKind::linkDown, !plan.cuts.empty() || !plan.randomCuts.empty());
    count(tr("Network partitions"), RecordKind::partitionBegin, !plan.partitions.empty());
    count(tr("Messages lost"), RecordKind::messageLost, false);
    count(tr("Transfers lost"), RecordKind::transferLost, false);
    count(tr("Data replicas lost"), RecordKind::dataLost, false);
    count(tr("Scheduler crashes"), RecordKind::schedulerDown, false);
    count(tr("Corrupt results"), RecordKind::resultCorrupted, false);
    count(tr("Corrupt transfers"), RecordKind::transferCorrupted, false);
    count(tr("Disk corruptions"), RecordKind::diskCorrupted, false);
    count(tr("Nodes suspected dead"), RecordKind::nodeSuspected, run_->scenario->file.detection.use.has_value());
    count(tr("Tasks dropped"), RecordKind::taskDropped, false);
    if (metrics.tasks == 0) return;
    add(tr("Failed attempts"), countText(metrics.failedAttempts));
    add(tr("Core time lost"), secondsText(metrics.wastedSeconds - metrics.stoppedSeconds));
    add(tr("Downtime of all nodes"), secondsText(metrics.downSeconds));
}

}  // namespace loom

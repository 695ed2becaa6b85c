#include "app/rooms/labels/label_tables.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "app/rooms/labels/label_words.h"
#include "app/words/marks.h"
#include "app/words/run_words.h"
#include "app/words/text.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

Label truthOfItem(const LabelSet& set, std::uint32_t item) { return set.truth.empty() ? kNoLabel : set.truth[item]; }

// The columns of a worker after the name: these, then one for each class.
enum WorkerColumn : std::uint8_t {
    kWorkerFlag = 1,
    kWorkerAnswers,
    kWorkerAccuracy,
    kWorkerLow,
    kWorkerKappa,
    kWorkerTime,
    kWorkerClasses
};

double workerNumber(const WorkerResult& worker, int column) {
    switch (column) {
        case kWorkerFlag:
            return worker.flag == WorkerResult::Flag::none ? NAN : static_cast<double>(worker.flag);
        case kWorkerAnswers:
            return worker.answers;
        case kWorkerAccuracy:
            return worker.accuracy.value;
        case kWorkerLow:
            return worker.accuracy.low;
        case kWorkerKappa:
            return worker.kappa;
        case kWorkerTime:
            return worker.seconds > 0 ? worker.seconds : NAN;
        default:
            return worker.confusion.chance(static_cast<Label>(column - kWorkerClasses),
                                           static_cast<Label>(column - kWorkerClasses));
    }
}

}  // namespace

CellTable LabelTables::methods(const LabelReportPtr& report, const std::shared_ptr<const LabelForecast>& forecast) {
    const LabelStudy& study = report->study;
    QList<QList<TwinCell>> rows;
    for (std::size_t i = 0; const Aggregation method : kAggregations) {
        QList<TwinCell> cells{{LabelWords::method(method)}};
        const double right = study.by(method).right, judged = study.judged;
        if (study.judged > 0) {
            cells << LabelWords::count(judged - right) << LabelWords::share(right / judged)
                  << LabelWords::share(study.spam.workers > 0 ? study.spam.rightWithout[i] / judged : NAN);
        } else {
            const std::vector<Label>&own = study.by(method).verdicts.labels,
                  &most = study.by(Aggregation::majority).verdicts.labels;
            const auto differs = [&](std::uint32_t item) { return own[item] != most[item]; };
            const bool foreseen = forecast && !forecast->points.empty();
            cells << LabelWords::share(foreseen ? forecast->points[forecast->now].accuracy[i].value : NAN)
                  << LabelWords::count(static_cast<double>(std::ranges::count_if(study.disputed, differs)));
        }
        rows << cells;
        ++i;
    }
    const QList<TwinColumn> withTruth{{tr("Method")}, {tr("Errors")}, {tr("Right")}, {tr("No spammers")}},
        without{{tr("Method")}, {tr("Right, estimated")}, {tr("Unlike majority")}};
    return {study.judged > 0 ? withTruth : without, static_cast<int>(rows.size()), [rows](int row) { return rows[row]; }};
}

SortableTable LabelTables::workers(const LabelReportPtr& report) {
    QList<TwinColumn> columns{{tr("Worker")},
                              {tr("Flag")},
                              {tr("Answers")},
                              {tr("Right")},
                              {tr("At least, 95 %")},
                              {tr("Cohen's κ")},
                              {tr("An answer takes"), "s"}};
    for (Label label = 0; label < std::min(report->set.classes.size(), kMostClassColumns); ++label)
        columns << TwinColumn{tr("Right on %1").arg(LabelWords::label(report->set, label))};
    const auto at = [report](int row) { return report->study.ranking[static_cast<std::size_t>(row)]; };
    const auto cells = [report, at, count = columns.size()](int row) {
        const WorkerResult& worker = report->study.workers[at(row)];
        QList<TwinCell> made{{LabelWords::worker(report->set, at(row))},
                             {LabelWords::flag(worker.flag)},
                             LabelWords::count(worker.answers),
                             LabelWords::share(worker.accuracy.value),
                             LabelWords::share(worker.accuracy.low),
                             numberCell(QString::number(worker.kappa, 'f', 2), worker.kappa),
                             numberCell(briefSeconds(worker.seconds), workerNumber(worker, kWorkerTime))};
        for (int column = kWorkerClasses; column < count; ++column) made << LabelWords::share(workerNumber(worker, column));
        return made;
    };
    return {{columns, static_cast<int>(report->study.ranking.size()), cells},
            [report, at](int row) -> std::string_view { return report->set.workers[at(row)].name; },
            [report, at](int row, int column) { return workerNumber(report->study.workers[at(row)], column); }};
}

QString LabelTables::whoSaidWhat(const LabelReport& report, std::uint32_t item) {
    constexpr std::size_t kMostSaid = 4;
    std::map<Label, int> counts;
    for (const VoteGroups::Entry& vote : report.votes[item]) ++counts[vote.label];
    std::vector<std::pair<Label, int>> said(counts.begin(), counts.end());
    stableSort(said, std::greater(), &std::pair<Label, int>::second);
    QStringList parts;
    for (std::size_t i = 0; i < std::min(said.size(), kMostSaid); ++i)
        parts << tr("%1× “%2”").arg(said[i].second).arg(LabelWords::label(report.set, said[i].first));
    if (said.size() > kMostSaid) parts << "…";
    return listed(parts);
}

SortableTable LabelTables::items(const LabelReportPtr& report) {
    QList<TwinColumn> columns{{tr("Hard items")},
                              {tr("Agreement")},
                              {report->set.truthIsModelLabelled ? tr("Truth, model-labelled") : tr("Truth")},
                              {LabelWords::method(Aggregation::majority)},
                              {LabelWords::method(Aggregation::dawidSkene)},
                              {tr("What was said")}};
    const bool withModels = report->study.modelAnswers > 0;
    if (withModels) columns << TwinColumn{tr("Model-labelled")};
    const auto at = [report](int row) { return report->study.hardest[static_cast<std::size_t>(row)]; };
    const auto labelIn = [report](std::uint32_t item, int column) {
        if (column == 2) return truthOfItem(report->set, item);
        return report->study.by(column == 3 ? Aggregation::majority : Aggregation::dawidSkene).verdicts.labels[item];
    };
    const auto cells = [=](int row) {
        const std::uint32_t item = at(row);
        const Label truth = truthOfItem(report->set, item);
        QList<TwinCell> made{{toQString(report->set.items[item])}, LabelWords::share(report->study.items[item].agreement, 0)};
        for (const int column : {2, 3, 4}) {
            const QString name = LabelWords::label(report->set, labelIn(item, column));
            made << TwinCell{truth == kNoLabel || labelIn(item, column) == truth ? name : "✗ " + name, name};
        }
        made << TwinCell{whoSaidWhat(*report, item)};
        if (withModels) made << LabelWords::count(report->study.items[item].byModels);
        return made;
    };
    const auto key = [=](int row, int column) -> double {
        const ItemResult& item = report->study.items[at(row)];
        return column == 1 ? item.agreement : column == 5 ? item.answers : column == 6 ? item.byModels : labelIn(at(row), column);
    };
    return {{columns, static_cast<int>(report->study.hardest.size()), cells},
            [report, at](int row) -> std::string_view { return report->set.items[at(row)]; },
            key};
}

SortableTable LabelTables::votes(const LabelReportPtr& report, std::uint32_t item) {
    const QList<TwinColumn> columns{{tr("Worker")}, {tr("On %1").arg(toQString(report->set.items[item]))}, {tr("Overall")}};
    const auto at = [report, item](int row) { return report->votes[item][static_cast<std::size_t>(row)]; };
    const auto cells = [=](int row) {
        const WorkerResult& worker = report->study.workers[at(row).other];
        return QList<TwinCell>{{LabelWords::flaggedWorker(report->set, report->study, at(row).other)},
                               {LabelWords::label(report->set, at(row).label)},
                               LabelWords::share(worker.accuracy.value, 0)};
    };
    const auto key = [=](int row, int column) -> double {
        return column == 1 ? at(row).label : report->study.workers[at(row).other].accuracy.value;
    };
    return {{columns, static_cast<int>(report->votes[item].size()), cells},
            [=](int row) -> std::string_view { return report->set.workers[at(row).other].name; },
            key};
}

}  // namespace loom

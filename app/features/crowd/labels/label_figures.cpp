#include "app/features/crowd/labels/label_figures.h"

#include <algorithm>
#include <cmath>

#include <QFileInfo>

#include "app/models/table_text.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/stable_sort.h"
#include "core/features/crowd/model/label_report.h"
#include "core/features/crowd/model/label_tables.h"

namespace loom {

namespace {

constexpr std::size_t kMaxWorkerRows = 300;

QStringList classTitles(const LabelSet& set) {
    QStringList titles;
    for (Label label = 0; label < std::min(set.classes.size(), kMaxClassColumns); ++label)
        titles << toQString(set.classes[label]);
    return titles;
}

TwinCell heatShareCell(double share) { return numberCell(percentText(100 * share, 0), share); }

// Counts are fractional, because an item of uncertain class is split among the classes.
QString roundedAnswers(double answers) { return countText(static_cast<qulonglong>(std::llround(answers))); }

}  // namespace

Headline LabelFigures::headline(const LabelSetStudy& study) {
    const QString source = study.ofRun() ? tr("The current run") : QFileInfo(study.heldFile()).fileName();
    if (const std::optional<Error>& error = study.error())
        return {tr("%1 cannot be studied.").arg(source), messageText(Error{{}, error->place, error->cause}.message())};
    if (source.isEmpty())
        return {tr("Open a table of who said what."), tr("The answers of a crowd's run can be studied here, too.")};
    if (!study.labels()) return {tr("Studying the answers…"), source};
    const LabelResults results = study.results();
    const Messages details{labelSetSize(results), labelFitCautions(results), labelForecastGain(results),
                           labelForecastCaution(results)};
    return {messageText(labelHeadline(results)), labelled(source, joinedSentences(messageTexts(details)))};
}

QString LabelFigures::notice(const LabelResults& results) {
    QStringList parts;
    if (results.set().workers.size() > kMaxWorkerRows) parts << tr("the heat map has the first %1 workers").arg(kMaxWorkerRows);
    if (results.set().classes.size() > kMaxClassColumns)
        parts << tr("only the first %1 classes have columns").arg(kMaxClassColumns);
    for (const Message& warning : results.set().warnings) parts << messageText(warning);
    parts << messageText(labelAgreement(results));
    return parts.join(" · ");
}

ForecastFigure LabelFigures::forecast(const LabelResults& results) {
    ForecastFigure figure{{tr("Forecast for more answers"), tr("Computing…")}, tr("answers per item"), tr("now")};
    if (!results.forecast) return figure;
    const std::vector<ForecastPoint>& points = results.forecast->points;
    figure.heading.note = labelForecastCaution(results).empty() ? tr("Dotted: forecast. Bands hold 90 % of the draws.")
                                                                : tr("Estimated without ground truth, so it is optimistic.");
    figure.now = results.forecast->now;
    for (const ForecastPoint& point : points) figure.answers.push_back(point.answersPerItem);
    for (std::size_t i = 0; i < std::size(kAggregations); ++i) {
        figure.curves.push_back({messageText(results.methodName(kAggregations[i]))});
        for (const ForecastPoint& point : points) figure.curves[i].shares.push_back(point.accuracy[i]);
    }
    figure.table = cellTableOf(labelForecastTable(results));
    return figure;
}

std::vector<std::uint32_t> LabelFigures::sortedWorkers(const StudiedLabels& labels, const QString& order) {
    const std::vector<WorkerResult>& results = labels.study.workers;
    std::vector<std::uint32_t> workers = labels.study.ranking;
    const auto greatestFirst = [&](auto number) {
        std::vector<double> keys;
        keys.reserve(results.size());
        for (const WorkerResult& worker : results) keys.push_back(std::fmax(number(worker), -2.0));  // nan comes last
        stableSort(workers, std::greater(), [&](std::uint32_t worker) { return keys[worker]; });
    };
    if (order == "worst") greatestFirst([](const WorkerResult& worker) { return -worker.accuracy.high; });
    if (order == "answers") greatestFirst([](const WorkerResult& worker) { return worker.answers; });
    if (order == "name")
        stableSort(workers, namedBefore,
                   [&](std::uint32_t worker) -> std::string_view { return labels.set.workers[worker].name; });
    if (const auto label = static_cast<Label>(order.section('-', 1).toUInt() - 1); label < labels.set.classes.size())
        greatestFirst([label](const WorkerResult& worker) { return worker.confusion.chance(label, label); });
    workers.resize(std::min(workers.size(), kMaxWorkerRows));
    return workers;
}

QString LabelFigures::judgedBy(const LabelResults& results) {
    return messageText(Message("Judged by %1.", {results.reference()}));
}

HeatFigure LabelFigures::skills(const LabelResults& results, const std::vector<std::uint32_t>& workers) {
    HeatFigure figure{{tr("Who is good at what"), joinedSentences({tr("Share of right answers."), judgedBy(results)})},
                      {tr("Worker")},
                      {tr("Class")},
                      {tr("Right")}};
    for (const std::uint32_t worker : workers) figure.rows << messageText(results.flaggedWorkerName(worker));
    figure.columns = QStringList(tr("all")) + classTitles(results.set());
    figure.cell = [results, workers, rows = figure.rows, columns = figure.columns](int row, int column) {
        const WorkerResult& worker = results.study().workers[workers[static_cast<std::size_t>(row)]];
        const auto label = static_cast<Label>(column - 1);
        const double share = column == 0 ? worker.accuracy.value : worker.confusion.chance(label, label);
        const double answers = column == 0 ? worker.answers : worker.confusion.answers(label);
        const TwinCell value = heatShareCell(share);
        const QString tip = tr("%1 of %2 answers right").arg(value.text, roundedAnswers(answers));
        return HeatCell{
            value, {}, labelled(listed({rows[row], columns[column]}), tip), std::isnan(share) ? 0 : 1.5 * (1 - share)};
    };
    return figure;
}

HeatFigure LabelFigures::confusion(const LabelResults& results, std::optional<std::uint32_t> worker) {
    const QString title =
        worker ? tr("What %1 confuses").arg(messageText(results.workerName(*worker))) : tr("What all workers confuse");
    const QStringList classes = classTitles(results.set());
    return {{title, judgedBy(results)},
            {.title = tr("Actual class"), .exportTitle = releasedHeading("It is")},
            {.title = tr("Given answer"), .exportTitle = releasedHeading("Said")},
            {tr("Share")},
            classes,
            classes,
            [results, worker, classes](int row, int column) {
                const Confusion& confusion = worker ? results.study().workers[*worker].confusion : results.study().confusion;
                const auto truth = static_cast<Label>(row), said = static_cast<Label>(column);
                const double share = confusion.chance(truth, said);
                const QString count = roundedAnswers(confusion.count(truth, said));
                return HeatCell{
                    heatShareCell(share), "(" + count + ")",
                    tr("The true class is %1; the answer was %2 in %3 cases").arg(classes[row], classes[column], count),
                    std::isnan(share) ? 0 : 2 * share, row == column};
            }};
}

}  // namespace loom

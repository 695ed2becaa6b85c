#include "app/rooms/plan/plan_text.h"

#include <algorithm>
#include <cmath>

#include <QFileInfo>
#include <QLocale>
#include <QRegularExpression>

#include "app/session/document/document.h"
#include "app/session/document/scenario_numbers.h"
#include "app/words/import_text.h"
#include "app/words/marks.h"
#include "app/words/text.h"
#include "core/base/shell_text.h"
#include "core/scenario/capacity_question.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload_sources.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

// The one that a workflow is put on when nobody has named a cluster.
bool hasAssumedCluster(const ScenarioFile& file) {
    const auto* builder = std::get_if<Spec>(&file.platform);
    if (builder == nullptr) return false;
    Spec anyCores = *builder;
    std::erase_if(anyCores.arguments, [](const auto& argument) { return argument.first == "cores"; });
    return anyCores == std::get<Spec>(ScenarioFile{}.platform);
}

// Sorted, because languages order them differently.
QStringList figuresOfSentence(const QString& sentence) {
    static const QRegularExpression between("[^0-9]+");
    QStringList figures = sentence.split(between, Qt::SkipEmptyParts);
    figures.sort();
    return figures;
}

}  // namespace

QString PlanText::axisName(const std::string& path, const ScenarioFile& file) {
    if (path == kClusterNodes) return tr("Nodes");
    if (path == kClusterBandwidth) return tr("Links");
    if (path == kClusterMttf) return tr("A node fails every");
    if (path == kPlanScheduler) return tr("Scheduler");
    const std::optional<ScenarioNumber> number = findNumber(file, path);
    return number ? number->name : toQString(path);
}

QString PlanText::tick(const PlanAxis& axis, const std::string& value) {
    return axis.path == kPlanScheduler ? toQString(value).section('/', -1) : fieldText(settingNumber(value), axis.range);
}

QString PlanText::value(const PlanAnswer& answer, const PlanAxis& axis, const std::string& text) {
    if (axis.path == kClusterNodes) return nodes(settingNumber(text));
    if (axis.path == kClusterBandwidth) return tr("links of %1").arg(tick(axis, text));
    if (axis.path == kClusterMttf) return tr("each node failing every %1").arg(tick(axis, text));
    return axis.path == kPlanScheduler ? tick(axis, text) : axisName(axis.path, *answer.basis->file) + " = " + tick(axis, text);
}

QString PlanText::column(const PlanAnswer& answer, std::size_t index) {
    return value(answer, answer.inputs.axis, answer.values[index]);
}
QString PlanText::nodes(double count) { return tr("%n node(s)", nullptr, static_cast<int>(count)); }
QString PlanText::time(double seconds) { return fieldText(seconds, kAnyTime); }
QString PlanText::rate(double mttf) { return mttf > 0 ? tr("every %1").arg(time(mttf)) : tr("never"); }

QString PlanText::share(double part) {
    const double tenths = std::floor(part * 1000 + 1e-9);
    return percentText(tenths / 10, std::fmod(tenths, 10) == 0 ? 0 : 1);
}

QString PlanText::money(double amount, const PlanInputs& inputs) {
    if (!std::isfinite(amount)) return QStringLiteral("–");
    const int decimals =
        amount >= 100 || amount <= 0 ? 0 : std::clamp(1 - static_cast<int>(std::floor(std::log10(amount))), 2, 9);
    return (QLocale().toString(amount, 'f', decimals) + ' ' + inputs.currency).trimmed();
}

QString PlanText::workflow(const PlanBasis& basis) {
    QStringList files;
    forEachWorkloadSource(*basis.file, [&](const WorkloadSource& source, const std::string&) {
        if (const auto* reference = std::get_if<FileReference>(&source))
            files << QFileInfo(toQString(reference->path)).fileName();
    });
    files.removeDuplicates();
    const QString tasks = tr("%n task(s)", nullptr, static_cast<int>(basis.tasks));
    return files.isEmpty() ? tasks : tr("%1 from %2").arg(tasks, listed(files));
}

QString PlanText::job(const PlanBasis& basis) {
    if (hasAssumedCluster(*basis.file)) return workflow(basis);
    return tr("%1, today on %2, %3 in all")
        .arg(tr("%n task(s)", nullptr, static_cast<int>(basis.tasks)), nodes(basis.cluster.nodes),
             tr("%n core(s)", nullptr, static_cast<int>(basis.cores)));
}

QString PlanText::sentences(QStringList parts) {
    parts.removeAll(QString());
    return parts.join(QLocale().language() == QLocale::Chinese ? "" : " ");
}

Headline PlanText::outcome(const PlanAnswer& answer, const QString& name, const PlanOutcome& outcome) {
    const QString cause = registryText(outcome.failure).left(300);
    if (outcome.nodes == 0) return {tr("With %1 the job cannot run.").arg(name), cause};
    if (outcome.unfinished == outcome.nights) return {tr("With %1 no night finishes.").arg(name), cause};
    Headline said{tr("With %1 the job is done within %2 in %3 of nights, for %4 a night.")
                      .arg(name, time(answer.inputs.deadline), share(outcome.share()), money(outcome.cost, answer.inputs))};
    if (outcome.unfinished > 0)
        said.detail =
            tr("%1 of %2 nights do not finish: %3").arg(countText(outcome.unfinished), countText(outcome.nights), cause);
    else if (outcome.steady)
        said.detail = tr("It takes %1.").arg(secondsText(outcome.median()));
    else
        said.detail = tr("It usually takes %1; 19 of 20 nights take at most %2.")
                          .arg(secondsText(outcome.median()), secondsText(outcome.done.back()));
    return said;
}

const PlanAlternative* PlanText::savingLinks(const PlanAnswer& answer) {
    const bool saves = !answer.columns[answer.chosen].enough && !answer.links.empty() && answer.links.back().outcome.enough &&
                       answer.links.back().value > answer.inputs.bandwidth;
    return saves && !answer.inputs.varies(kClusterBandwidth) && !answer.inputs.variesPlatform() ? &answer.links.back() : nullptr;
}

Headline PlanText::nothingEnough(const PlanAnswer& answer) {
    const PlanOutcome& best = answer.columns[answer.chosen];
    const QString name = column(answer, answer.chosen);
    Headline said = outcome(answer, name, best);
    if (answer.columns.size() > 1 &&
        std::ranges::all_of(answer.columns, [](const PlanOutcome& each) { return each.nodes == 0; })) {
        const bool tooLittleMemory = answer.inputs.memory > 0 && answer.inputs.memory < answer.basis->taskMemory;
        said.text = answer.inputs.axis.path == kClusterNodes && tooLittleMemory
                        ? tr("No number of nodes can run the job: a task needs %1 of memory.")
                              .arg(quantityText(answer.basis->taskMemory, Dimension::memory))
                        : tr("The job cannot run with anything that was tried.");
    }
    if (best.unfinished == best.nights) return said;
    if (chainIsTooLong(answer))
        return {tr("No number of nodes finishes within %1.").arg(time(answer.inputs.deadline)),
                tr("The longest chain of tasks that wait for each other takes %1. Only shorter tasks or faster cores help.")
                    .arg(secondsText(answer.basis->longestChain))};
    const QString lead = answer.inputs.axis.path == kClusterNodes
                             ? tr("No size up to %1 is enough.").arg(column(answer, answer.values.size() - 1))
                             : tr("Nothing that was tried is enough.");
    said.text = sentences(
        {lead,
         tr("Even with %1, %2 of %3 nights are late.").arg(name, countText(best.nights - best.inTime), countText(best.nights))});
    if (const PlanAlternative* faster = savingLinks(answer))
        said.detail =
            sentences({said.detail, tr("With links of %1, %2 of nights are in time.")
                                        .arg(fieldText(faster->value, kPlanBandwidth), share(faster->outcome.share()))});
    return said;
}

QString PlanText::neighbours(const PlanAnswer& answer) {
    const std::vector<PlanOutcome>& columns = answer.columns;
    QStringList parts;
    for (const std::size_t near : {answer.chosen - 1, answer.chosen + 1}) {
        if (near >= columns.size() || columns[near].enough) continue;
        const PlanOutcome& other = columns[near];
        if (other.unfinished == other.nights)
            parts << outcome(answer, column(answer, near), other).text;
        else if (other.steady)
            parts << tr("With %1 it takes %2.").arg(column(answer, near), secondsText(other.median()));
        else
            parts << tr("With %1, %2 of %3 nights are late.")
                         .arg(column(answer, near), countText(other.nights - other.inTime), countText(other.nights));
    }
    if (answer.inputs.axis.path != kClusterNodes) return sentences(parts);
    if (answer.chosen == 0 && columns.front().nodes > answer.basis->cluster.nodeStep) parts << tr("Fewer nodes were not tried.");
    const auto cheapest =
        std::ranges::min_element(columns, {}, [](const PlanOutcome& each) { return std::pair(!each.enough, each.cost); });
    if (cheapest->cost * 1.05 < columns[answer.chosen].cost)
        return sentences(parts << tr("%1 are done sooner and cost less: %2 a night.")
                                      .arg(nodes(cheapest->nodes), money(cheapest->cost, answer.inputs)));
    const double fastest = std::ranges::min(columns, {}, &PlanOutcome::median).median();
    const auto knee = std::ranges::find_if(columns, [&](const PlanOutcome& each) { return each.median() <= fastest * 1.05; });
    if (knee + 1 != columns.end()) parts << tr("Beyond %1, no size tried gains over 5 %.").arg(nodes(knee->nodes));
    return sentences(parts);
}

Headline PlanText::headline(const PlanAnswer& answer, std::size_t selected) {
    const PlanOutcome& shown = answer.columns[selected];
    Headline said = outcome(answer, column(answer, selected), shown);
    if (selected == answer.chosen && !shown.enough) {
        said = nothingEnough(answer);
    } else if (selected == answer.chosen) {
        if (answer.inputs.axis.path == kClusterNodes)
            said.text = tr("%n node(s) finish within %1 in %2 of nights, %3 a night.", nullptr, static_cast<int>(shown.nodes))
                            .arg(time(answer.inputs.deadline), share(shown.share()), money(shown.cost, answer.inputs));
        said.detail =
            shown.unfinished > 0 ? sentences({neighbours(answer), said.detail}) : sentences({said.detail, neighbours(answer)});
        said.detail = sentences({nodeSize(answer), said.detail});
    }
    if (!answer.settled) said.text = tr("So far: %1").arg(said.text);
    return said;
}

bool PlanText::stillHolds(const QString& sentence, const PlanAnswer& answer) {
    for (std::size_t column = 0; column < answer.columns.size(); ++column)
        if (figuresOfSentence(headline(answer, column).text) == figuresOfSentence(sentence)) return true;
    return false;
}

Headline PlanText::evidence(const PlanAnswer& answer) {
    const PlanOutcome& chosen = answer.columns[answer.chosen];
    const QString each = countText(answer.nights());
    return {tr("%1 nights simulated").arg(countText(answer.nights() * (answer.columns.size() + answer.cells.size()))),
            answer.steady ? tr("%1 for each column, all alike: nothing fails at random.").arg(each)
                          : tr("%1 for each column. With %2 the share in time lies between %3 and %4 (95 % interval).")
                                .arg(each, column(answer, answer.chosen), share(chosen.shareLow), share(chosen.shareHigh))};
}

QString PlanText::planningOnce(const PlanAnswer& answer) {
    const PlanInputs& inputs = answer.inputs;
    if (inputs.varies(kPlanScheduler) || (inputs.mttf == 0 && !inputs.varies(kClusterMttf))) return {};
    std::vector<Spec> used = schedulersInUse(*answer.basis->file);
    if (const Result<Spec> chosen = parseSpec(inputs.scheduler); !inputs.scheduler.empty() && chosen) used = {*chosen};
    for (const Spec& spec : used)
        if (const Result<std::unique_ptr<Scheduler>> scheduler = makeScheduler(spec); scheduler && (*scheduler)->isStatic())
            return tr("%1 plans once, before any node fails; an online scheduler such as fifo may need fewer nodes.")
                .arg(toQString(spec.name));
    return {};
}

QStringList PlanText::caveats(const PlanAnswer& answer) {
    constexpr std::size_t kMostWarnings = 3;
    const PlanBasis& basis = *answer.basis;
    QStringList lines;
    if (hasWorkloadSource<FileReference>(*basis.file) && basis.cluster.speed != 1e9)
        lines << tr("Durations in a file count for cores of 1 Gflop/s; these have %1.")
                     .arg(quantityText(basis.cluster.speed, Dimension::speed));
    if (basis.taskMemory > 0 && answer.inputs.memory == 0 && !answer.inputs.variesNode("memory"))
        lines << tr("Memory is taken to be unlimited; a task needs up to %1.")
                     .arg(quantityText(basis.taskMemory, Dimension::memory));
    if (const QString line = planningOnce(answer); !line.isEmpty()) lines << line;
    if (basis.cluster.routesChange) lines << tr("Transfers take the shortest routes, not this cluster's own.");
    for (std::size_t i = 0; i < std::min(kMostWarnings, basis.importWarnings.size()); ++i)
        lines << importLine(basis.importWarnings[i]);
    return lines;
}

bool PlanText::chainIsTooLong(const PlanAnswer& answer) {
    return answer.inputs.axis.path == kClusterNodes && answer.basis->longestChain > answer.inputs.deadline &&
           answer.columns[answer.chosen].inTime == 0;
}

QString PlanText::nodeSize(const PlanAnswer& answer) {
    const PlanInputs& inputs = answer.inputs;
    const ClusterMeasures& own = answer.basis->cluster;
    const bool unlike = inputs.cores == own.cores && own.cores * own.nodes != answer.basis->cores;
    if (unlike || inputs.variesNode("cores") || inputs.variesNode("memory")) return {};
    const QString cores = tr("%n core(s)", nullptr, static_cast<int>(inputs.cores));
    return inputs.memory > 0 ? tr("A node has %1 and %2.").arg(cores, fieldText(inputs.memory, kPlanMemory))
                             : tr("A node has %1.").arg(cores);
}

QStringList PlanText::addedNodes(const ScenarioFile& file) {
    QStringList lines;
    if (std::ranges::any_of(file.failures.random, [](const RandomFailures& rule) { return rule.nodes != "*"; }))
        lines << tr("Added nodes repeat today's, with their failure rates.");
    else if (!hasAssumedCluster(file))
        lines << tr("Added nodes repeat today's.");
    if (!file.failures.crashes.empty()) lines << tr("A crash at a stated time is not repeated on added nodes.");
    return lines;
}

QStringList PlanText::assumptions(const PlanAnswer& answer) {
    const PlanInputs& inputs = answer.inputs;
    const ScenarioFile& file = *answer.basis->file;
    QStringList lines{labelled(tr("Job"), workflow(*answer.basis)), nodeSize(answer),
                      tr("It must be done within %1 in at least %2 of nights.")
                          .arg(time(inputs.deadline), fieldText(inputs.share, kChanceRange)),
                      tr("A node costs %1 an hour and is paid until the job is done.").arg(money(inputs.price, inputs))};
    if (inputs.axis.path == kClusterNodes)
        lines << addedNodes(file);
    else if (!inputs.variesPlatform())
        lines << labelled(tr("Nodes"), fieldText(inputs.nodes, kPlanNodes));
    if (inputs.axis.path != kClusterBandwidth && !inputs.variesPlatform())
        lines << labelled(tr("Links"), fieldText(inputs.bandwidth, kPlanBandwidth));
    if (inputs.axis.path != kClusterMttf) lines << labelled(tr("Random failures of every node"), rate(inputs.mttf));
    if (inputs.mttf > 0 || inputs.axis.path == kClusterMttf)
        lines << labelled(tr("Mean time to repair"), inputs.mttr > 0 ? time(inputs.mttr) : tr("never"));
    if (inputs.axis.path != kPlanScheduler)
        lines << labelled(tr("Scheduler"), toQString(inputs.scheduler.empty() ? schedulersText(file) : inputs.scheduler));
    lines << caveats(answer) << labelled(evidence(answer).text, evidence(answer).detail)
          << tr("Simulated by Clusterloom %1 with the network model %2, seeds %3 to %4.")
                 .arg(QCoreApplication::applicationVersion(), toQString(file.network.text()), QString::number(file.seed),
                      QString::number(file.seed + answer.nights() - 1));
    lines.removeAll(QString());
    return lines;
}

QString PlanText::command(const PlanAnswer& answer, const DocumentState& document) {
    const ScenarioFile& file = *answer.basis->file;
    const std::string path = (document.path.isEmpty() ? document.source : document.path).toStdString();
    const bool saved = !path.empty() && (document.saved.whatIf.neutral()
                                             ? document.saved.file &&
                                                   (*document.saved.file == file || differOnlyInPlan(*document.saved.file, file))
                                             : document.saved == document.model);
    std::vector<std::string> words{"clusterloom", "sweep", saved ? path : "SCENARIO.json"};
    if (saved && isWorkloadAlone(file, path)) {
        words.insert(words.end(), {"--network", file.network.text()});
        if (const auto* platform = std::get_if<FileReference>(&file.platform))
            words.insert(words.end(), {"--platform", platform->path});
        if (const auto* platform = std::get_if<Spec>(&file.platform)) words.insert(words.end(), {"--platform", platform->text()});
    }
    for (std::string& word : sweepOptions(answer)) words.push_back(std::move(word));
    return toQString(shellLine(words)) + (saved ? QString() : "  # " + tr("save the scenario under this name first"));
}

}  // namespace loom

#include "app/features/ranks/rank_ledger.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <numeric>
#include <optional>
#include <string_view>

#include <QCoreApplication>

#include "app/features/ranks/rank_records.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/ranks/gang/rank_rules.h"
#include "core/features/ranks/results/rank_answer_model.h"
#include "core/io/report/report.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

class RankSentences {
    Q_DECLARE_TR_FUNCTIONS(RankSentences)

public:
    RankSentences(const Scenario& scenario, const Digest& digest, const RankLedger& ledger)
        : scenario_(scenario), digest_(digest), ledger_(ledger), figures_(scenario.system->figures(*digest.system)) {}

    [[nodiscard]] QString outcome() const {
        const auto ranks = static_cast<int>(figure("workers").value_or(static_cast<double>(scenario_.graph->taskCount())));
        const QString system = toQString(scenario_.file.system->name), end = briefSeconds(digest_.metrics.makespan);
        const double steps = figure("steps").value_or(0);
        if (!trains()) return tr("%Ln rank(s) end(s) after %1.", nullptr, ranks).arg(end);
        const QString who = figure("workers") ? tr("%Ln worker(s)", nullptr, ranks) : tr("%Ln GPU(s)", nullptr, ranks);
        return tr("%1 on %2: %3 in %4.")
            .arg(system, who, tr("%Ln step(s)", nullptr, static_cast<int>(std::min(steps, 2e9))), end);
    }

    [[nodiscard]] Headline costs() const {
        constexpr double kLeastWeight = 0.01, kNotableWeight = 0.05;
        std::vector<Cost> found{loss(), collective(), stops(), bubble(), lateness(), communication()};
        stableSort(found, std::greater(), &Cost::weight);
        QStringList said;
        if (found.front().weight < kNotableWeight) said << work();
        for (const Cost& cost : found)
            if (cost.weight >= kLeastWeight) said << cost.sentence;
        const QString first = said.takeFirst();
        return {first, joinedSentences(said << utilisation())};
    }

private:
    struct Cost {
        double weight = 0;  // share of the time; above 1 for results that outrank any time cost
        QString sentence{};
    };

    static QString percent(double share) {
        return percentText(100 * share, share < 0.0995 || (share > 0.99 && share < 0.9995) ? 1 : 0);
    }

    [[nodiscard]] std::optional<double> figure(std::string_view name) const {
        const std::optional<double> value = figureValue(figures_, name);
        return value && !std::isnan(*value) ? value : std::nullopt;
    }

    [[nodiscard]] bool trains() const { return figure("gpus") || figure("workers"); }

    template <class Counts>
    [[nodiscard]] double shareOfPhases(Counts counts) const {
        const std::array<double, kAttemptPhases>& seconds = digest_.system->all.phaseSeconds;
        double sum = 0;
        for (std::size_t phase = 0; phase < kAttemptPhases; ++phase)
            if (counts(static_cast<AttemptPhase>(phase))) sum += seconds[phase];
        return sum > 0 ? sum / std::accumulate(seconds.begin(), seconds.end(), 0.0) : 0;
    }

    [[nodiscard]] QString work() const { return tr("They compute %1 of the time.").arg(percent(shareOfPhases(isWork))); }

    [[nodiscard]] QString utilisation() const {
        const double mfu = figure("mfu").value_or(0);
        return mfu > 0 ? tr("The model uses %1 of the GPUs' peak.").arg(percent(mfu)) : QString();
    }

    [[nodiscard]] Cost loss() const {
        if (figure("diverged").value_or(0) > 0) return {2, tr("Training diverges.")};
        const std::optional<double> last = figure("finalLoss");
        if (!last) return {};
        const QString value = toQString(formatNumber(*last, 3));
        const double staleness = figure("meanStaleness").value_or(0);
        if (!(staleness > 0)) return {2, tr("The loss ends at %1.").arg(value)};
        return {2, tr("The loss ends at %1, with a mean staleness of %2.").arg(value, toQString(formatNumber(staleness, 2)))};
    }

    // Applies to a program that does little but one kind of collective.
    [[nodiscard]] Cost collective() const {
        const double simulated = figure("collectiveTime").value_or(0);
        if (!(simulated > 0) || shareOfPhases(isWork) > 0.1) return {};
        if (const std::optional<double> formula = scenario_.system->expected("collectiveTime"))
            return {2, tr("A collective takes %1; its formula gives %2.").arg(briefSeconds(simulated), briefSeconds(*formula))};
        return {};
    }

    [[nodiscard]] Cost stops() const {
        const double lost = 1 - figure("goodput").value_or(1);
        const auto count = static_cast<int>(figure("stops").value_or(0));
        if (count == 0) return {lost, tr("Checkpoints take %1 of the time.").arg(percent(lost))};
        return {lost, tr("With %Ln interruption(s) the goodput is %1.", nullptr, count).arg(percent(1 - lost))};
    }

    [[nodiscard]] Cost bubble() const {
        const double step = figure("stepSeconds").value_or(0);
        if (!(figure("bubble").value_or(0) > 0 && step > 0)) return {};
        double share = 0;
        for (const ReportTable& table : scenario_.system->tables(*digest_.system))
            for (std::size_t row = 0; row < table.size(); ++row)
                if (table.name == "step" && table.nameOf(row) == "bubble") share = table.number(row, 1) / step;
        return {share, tr("The pipeline's bubble takes %1 of a step.").arg(percent(share))};
    }

    // In a pipeline every stage waits for its neighbour, and none is to blame.
    [[nodiscard]] Cost lateness() const {
        if (bubble().weight > 0) return {};
        std::map<TaskId, double> caused;
        for (const RankLedger::Wait& wait : ledger_.waits) caused[wait.culprit] += wait.seconds;
        // A rank that is late because it has waited itself only passes the delay on.
        for (const RankLedger::Wait& wait : ledger_.waits)
            if (caused.contains(wait.waiter)) caused[wait.waiter] -= wait.seconds;
        const double share = shareOfPhases([](AttemptPhase phase) { return waitsForAnother(phase); });
        if (caused.empty()) return {};
        const auto worst = std::ranges::max_element(caused, {}, [](const auto& each) { return each.second; });
        const RankLedger::Wait& longest = *ranges::find(ledger_.waits, worst->first, &RankLedger::Wait::culprit);
        const QString sentence =
            longest.phase == AttemptPhase::lateSender     ? tr("They wait %1 of the time, most for the late sender %2.")
            : longest.phase == AttemptPhase::lateReceiver ? tr("They wait %1 of the time, most for the late receiver %2.")
                                                          : tr("They wait %1 of the time, most for %2.");
        return {share, sentence.arg(percent(share), rankText(scenario_, worst->first))};
    }

    [[nodiscard]] Cost communication() const {
        const double step = trains() ? figure("stepSeconds").value_or(0) : 0;
        const std::optional<double> exposed = figure("exposedSeconds");
        const double share = exposed && step > 0 ? *exposed / step : shareOfPhases(isTalking);
        return {share,
                (step > 0 ? tr("Exposed communication takes %1 of a step.") : tr("Exposed communication takes %1 of the time."))
                    .arg(percent(share))};
    }

    const Scenario& scenario_;
    const Digest& digest_;
    const RankLedger& ledger_;
    std::vector<Figure> figures_;
};

}  // namespace

std::shared_ptr<const FeatureDigest> rankLedgerOf(const Run& run) {
    if (!isOfRanks(*run.scenario)) return nullptr;
    const RankRecords records = readRankRecords(run);
    auto ledger = std::make_shared<RankLedger>();
    for (const RankHistory& rank : records.ranks) {
        std::map<std::pair<TaskId, AttemptPhase>, double> waited;
        for (const RankSpan& span : rank.spans)
            if (const TaskId culprit = culpritOf(span, *run.trace); culprit.valid())
                waited[{culprit, span.phase}] += (std::min(span.end, records.end) - span.begin).seconds();
        for (const auto& [on, seconds] : waited)
            ledger->waits.push_back({TaskId(ledger->talk.size()), on.first, on.second, seconds});
        if (!rank.spans.empty() && rank.spans.back().end.isNever())
            if (const TaskId culprit = culpritOf(rank.spans.back(), *run.trace); culprit.valid())
                ledger->deadlocked.push_back({TaskId(ledger->talk.size()), culprit, rank.spans.back().phase});
        RankLedger::Talk& talk = ledger->talk.emplace_back();
        for (const TalkSpan& span : rank.talk) (span.isExposed ? talk.exposed : talk.hidden) += (span.end - span.begin).seconds();
    }
    stableSort(ledger->waits, std::greater(), &RankLedger::Wait::seconds);
    return ledger;
}

QString RankLedger::outcome(const Scenario& scenario, const Digest& digest) const {
    return RankSentences(scenario, digest, *this).outcome();
}

QString RankLedger::whyStuck(const Run& run) const {
    if (!run.failure.is(kRanksInDeadlock)) return {};
    const Scenario& scenario = *run.scenario;
    constexpr qsizetype kMaxNamed = 4;
    QStringList clauses;
    for (const RankLedger::Wait& wait : deadlocked)
        if (clauses.size() < kMaxNamed)
            clauses
                << RankSentences::tr("%1 waits for %2").arg(rankText(scenario, wait.waiter), rankText(scenario, wait.culprit));
    if (deadlocked.size() > kMaxNamed) clauses << QStringLiteral("…");
    return clauses.isEmpty() ? QString() : RankSentences::tr("Deadlock: %1.").arg(listed(clauses));
}

Headline RankLedger::costs(const Scenario& scenario, const Digest& digest) const {
    return RankSentences(scenario, digest, *this).costs();
}

}  // namespace loom

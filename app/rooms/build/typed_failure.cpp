#include "app/rooms/build/typed_failure.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/rooms/build/failure_mentions.h"
#include "app/session/document/number_range.h"

namespace loom {

namespace {

// Takes the mentions of one sentence into a failure. The first complaint counts.
class FailureReader {
    Q_DECLARE_TR_FUNCTIONS(FailureReader)
    using Role = FailureMention::Role;

public:
    FailureReader(const QString& typed, const Scenario* scenario) : said_(findMentions(typed, scenario)), scenario_(scenario) {}

    Result<TypedFailure> read(const RetryPolicy& retry) {
        static const QRegularExpression stray(R"([\w.-]*\d[\w.-]*)");
        if (const QRegularExpressionMatch match = stray.match(said_.words); match.hasMatch())
            complain(tr("“%1” is neither a name in this scenario nor a number with a unit.").arg(match.captured()));
        TypedFailure typed = byKind(retry);
        if (!said_.mentions.empty()) complain(tr("It is not clear what “%1” means here.").arg(said_.mentions.front().text));
        if (!complaint_.isEmpty()) return failure(complaint_.toStdString());
        return typed;
    }

private:
    TypedFailure byKind(const RetryPolicy& retry) {
        if (about(R"(retr[yi]|attempt|\btrie[sd]|重试|尝试)")) return retries(retry);
        if (about("stall|time ?out|times out|超时|停滞")) return timeout();
        if (about("message|packet|消息|丢包")) return messages();
        if (about(R"(split|partition|isolat|cut off|reach|\||分区|隔离|分成)")) return partition();
        if (about("slow|straggl|慢|速度")) return slowdown();
        if (has(Role::link) || about("link|cable|链路|网线"))
            return has(Role::every) ? recurring(FailureKind::randomCut, &FailurePlan::randomCuts, Role::link)
                                    : outage(FailureKind::cut, &FailurePlan::cuts, Role::link);
        if (!about(R"(fail|crash|\bdie|down|break|kill|mt[tb]f|故障|崩溃|宕机|失效|坏|挂)"))
            complain(
                tr("Say what happens: a node fails or slows down, a link is cut, the network splits, or messages are lost."));
        return has(Role::every) ? recurring(FailureKind::random, &FailurePlan::random, Role::node)
                                : outage(FailureKind::crash, &FailurePlan::crashes, Role::node);
    }

    [[nodiscard]] bool about(const char* pattern) const { return says(said_.words, pattern); }
    [[nodiscard]] bool has(Role role) const { return std::ranges::count(said_.mentions, role, &FailureMention::role) > 0; }
    void complain(const QString& sentence) {
        if (complaint_.isEmpty()) complaint_ = sentence;
    }

    std::optional<FailureMention> take(Role role) {
        const auto found = std::ranges::find(said_.mentions, role, &FailureMention::role);
        if (found == said_.mentions.end()) return std::nullopt;
        FailureMention mention = *found;
        said_.mentions.erase(found);
        return mention;
    }

    std::optional<double> number(Role role, const NumberRange& range = kAnyTime) {
        const std::optional<FailureMention> mention = take(role);
        if (!mention) return std::nullopt;
        if (mention->value < range.low || mention->value > range.high ||
            (range.whole && mention->value != std::floor(mention->value)))
            complain(tr("“%1” is out of range.").arg(mention->text));
        return std::clamp(mention->value, range.low, range.high);
    }

    Time start() { return Time::fromSeconds(number(Role::at).value_or(0)); }

    Time lengthFrom(Time at) {
        if (const std::optional<double> length = number(Role::length)) return Time::fromSeconds(*length);
        const std::optional<double> end = number(Role::until);
        if (end && Time::fromSeconds(*end) <= at) complain(tr("It must end after it begins."));
        return end ? Time::fromSeconds(*end) - at : Time::never();
    }

    std::vector<std::string> names(Role role, bool allWillDo) {
        std::vector<std::string> all;
        while (const std::optional<FailureMention> name = take(role)) all.push_back(name->text.toStdString());
        if (!all.empty()) return all;
        if (!allWillDo) complain(role == Role::node ? tr("Say which node, by its name.") : tr("Say which link, by its name."));
        return {"*"};
    }

    template <class Entry>
    static TypedFailure appending(FailureKind kind, std::vector<Entry> FailurePlan::*list, const std::vector<Entry>& entries) {
        ScenarioFile alone;
        alone.failures.*list = entries;
        QStringList lines;
        for (std::size_t i = 0; i < entries.size(); ++i) lines << sentenceText(failureSentence(alone.failures, kind, i), alone);
        return {kind,
                [list, entries](ScenarioFile& file) { std::ranges::copy(entries, std::back_inserter(file.failures.*list)); },
                lines.join('\n')};
    }

    static TypedFailure setting(const EditableSentence& sentence, const ScenarioChange& change) {
        ScenarioFile alone;
        change(alone);
        return {std::nullopt, change, sentenceText(sentence, alone)};
    }

    template <class Entry>
    TypedFailure recurring(FailureKind kind, std::vector<Entry> FailurePlan::*list, Role named) {
        const double every = number(Role::every, kPositiveTime).value_or(0),
                     repair = number(Role::length, kPositiveTime).value_or(0);
        std::vector<Entry> entries;
        for (const std::string& name :
             names(named, about("node|machine|server|computer|host|worker|link|cable|mt[tb]f|节点|机器|服务器|电脑|链路|网线")))
            entries.push_back({name, every, repair});
        return appending(kind, list, entries);
    }

    template <class Entry>
    TypedFailure outage(FailureKind kind, std::vector<Entry> FailurePlan::*list, Role named) {
        if (!has(Role::at)) complain(tr("Say when, such as “at 10 s” or “every 3 days”."));
        const Time at = start(), repair = lengthFrom(at);
        std::vector<Entry> entries;
        for (const std::string& name : names(named, false)) entries.push_back({name, at, repair});
        return appending(kind, list, entries);
    }

    TypedFailure slowdown() {
        if (!has(Role::factor)) complain(tr("Say how much, such as “4 times slower”."));
        const double factor = number(Role::factor, kFactorRange).value_or(1);
        const Time at = start(), length = lengthFrom(at);
        std::vector<Slowdown> entries;
        for (const std::string& name : names(Role::node, false)) entries.push_back({name, at, length, factor});
        return appending(FailureKind::slowdown, &FailurePlan::slowdowns, entries);
    }

    // One group alone is cut off from all other nodes.
    TypedFailure partition() {
        Partition split;
        while (const std::optional<FailureMention> node = take(Role::node)) {
            if (split.groups.empty() || !says(node->before, R"(^([\s,、"]|and|or|和)*$)")) split.groups.emplace_back();
            split.groups.back().push_back(node->text.toStdString());
        }
        if (split.groups.size() == 1) {
            split.groups.emplace_back();
            forEachName(*scenario_, NameKind::node, [&](const std::string& name) {
                if (std::ranges::count(split.groups[0], name) == 0) split.groups[1].push_back(name);
                return true;
            });
        }
        if (split.groups.empty() || split.groups.back().empty())
            complain(tr("Name two groups or more, such as n0, n1 | n2, n3."));
        split.at = start();
        split.duration = lengthFrom(split.at);
        split.oneWay = about("one.way|单向");
        return appending(FailureKind::partition, &FailurePlan::partitions, {split});
    }

    TypedFailure messages() {
        if (scenario_ != nullptr && !canFail(*scenario_, FailureKind::messages))
            complain(tr("This scenario has no programs that send messages."));
        MessageFault fault;
        while (const std::optional<FailureMention> process = take(Role::process)) {
            std::string& end = says(process->before, R"((\bto|给|到|往)\s*$)") ? fault.to : fault.from;
            if (end != "*") complain(tr("It is not clear what “%1” means here.").arg(process->text));
            end = process->text.toStdString();
        }
        const double unstated = about(R"(\ball\b|every message|所有|全部)") || has(Role::count) ? 1 : 0;
        if (about("los[tse]|drop|丢")) fault.loss = number(Role::loss, kChanceRange).value_or(unstated);
        fault.duplicate = number(Role::duplicate, kChanceRange).value_or(about("twice|duplicat|重复") ? unstated : 0);
        fault.delay = number(Role::delay).value_or(0);
        fault.jitter = number(Role::jitter).value_or(0);
        if (fault.loss + fault.duplicate + fault.delay + fault.jitter == 0)
            complain(tr("Say how many or how late: “5% of messages are lost”, “messages are 20 ms late”."));
        fault.most = static_cast<std::uint64_t>(number(Role::count, kCountRange).value_or(0));
        fault.at = start();
        fault.duration = lengthFrom(fault.at);
        return appending(FailureKind::messages, &FailurePlan::messages, {fault});
    }

    // Of a sentence with room for one time only.
    std::optional<double> anyTime(const NumberRange& range) {
        for (const Role role : {Role::at, Role::length, Role::delay})
            if (has(role)) return number(role, range);
        return std::nullopt;
    }

    TypedFailure retries(RetryPolicy retry) {
        if (said_.mentions.empty()) complain(tr("Say how often, such as “retry 3 times”."));
        const double first = about(R"(attempt|\btrie[sd]|尝试)") ? 0 : 1;  // three retries are four attempts
        if (const std::optional<double> count =
                number(Role::count, {Dimension::number, 1 - first, kCountRange.high - first, true}))
            retry.maxAttempts = static_cast<std::uint32_t>(*count + first);
        retry.backoff = anyTime(kAnyTime).value_or(retry.backoff);
        retry.multiplier = number(Role::factor, kFactorRange).value_or(retry.multiplier);
        return setting(recoverySentences().front(), [retry](ScenarioFile& file) { file.retry = retry; });
    }

    TypedFailure timeout() {
        const double seconds = anyTime({Dimension::time, 1e-3, 1e9}).value_or(0);
        if (seconds == 0 || !about("transfer|传输")) complain(tr("Only transfers time out: “a transfer times out after 30 s”."));
        return setting(recoverySentences().back(), [seconds](ScenarioFile& file) { file.failures.stallTimeout = seconds; });
    }

    MentionedFailure said_;
    const Scenario* scenario_;
    QString complaint_;
};

}  // namespace

Result<TypedFailure> readFailureSentence(const QString& typed, const Scenario* scenario, const RetryPolicy& retry) {
    return FailureReader(typed, scenario).read(retry);
}

}  // namespace loom

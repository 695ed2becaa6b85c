#include "app/rooms/build/failure_sentences.h"

#include <algorithm>

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/session/document/number_range.h"
#include "app/words/text.h"

namespace loom {

namespace {

using NodeGroups = std::vector<std::vector<std::string>>;

// "n0, n1 | n2". A name with a separator in it stands in quotes, and a quote in it twice.
QString groupsText(const NodeGroups& groups) {
    static const QRegularExpression separator(R"([\s,，、|｜"])");
    QStringList sides;
    for (const std::vector<std::string>& group : groups) {
        QStringList names;
        for (const std::string& node : group) {
            QString name = toQString(node);
            names << (name.contains(separator) ? '"' + name.replace("\"", "\"\"") + '"' : name);
        }
        sides << names.join(", ");
    }
    return sides.join(" | ");
}

NodeGroups readGroups(const QString& text) {
    static const QRegularExpression token(R"re(([|｜])|"((?:[^"]|"")*+)"|([^\s,，、|｜"]+))re");
    NodeGroups groups(1);
    for (const QRegularExpressionMatch& match : token.globalMatch(text)) {
        if (match.hasCaptured(1))
            groups.emplace_back();
        else
            groups.back().push_back((match.captured(2).replace("\"\"", "\"") + match.captured(3)).toStdString());
    }
    std::erase(groups, std::vector<std::string>());
    return groups;
}

// One element of one list of the plan.
template <class Entry>
struct FailureEntry {
    const FailurePlan* plan;
    std::vector<Entry> FailurePlan::*list;
    const char* listKey;
    std::size_t index;

    const Entry* operator->() const { return &(plan->*list)[index]; }
    [[nodiscard]] std::string key() const { return std::string("failures.") + listKey + "." + std::to_string(index); }
    [[nodiscard]] SentenceBlank number(const char* member, const QString& unsetWord = {}) const {
        return {key() + "." + member, unsetWord};
    }

    template <class Set>
    [[nodiscard]] SentenceBlank text(const QString& title, const QString& shown, Set set) const {
        return {.title = title, .text = shown, .set = [of = list, at = index, set](ScenarioFile& file, const QString& typed) {
                    if (at < (file.failures.*of).size()) set((file.failures.*of)[at], typed);
                }};
    }
    // `everyWord` stands for "*".
    [[nodiscard]] SentenceBlank name(std::string Entry::*member, const QString& title, NameKind kind,
                                     const QString& everyWord = {}) const {
        const QString now = toQString((plan->*list)[index].*member);
        SentenceBlank blank = text(
            title, now == "*" && !everyWord.isEmpty() ? everyWord : now, [member, everyWord](Entry& entry, const QString& typed) {
                const bool every =
                    !everyWord.isEmpty() && (typed.isEmpty() || typed.compare(everyWord, Qt::CaseInsensitive) == 0);
                entry.*member = every ? "*" : typed.trimmed().toStdString();
            });
        blank.names = kind;
        return blank;
    }
    [[nodiscard]] EditableSentence sentence(const QString& pattern, std::vector<SentenceBlank> blanks) const {
        return {key(), pattern, std::move(blanks), [of = list, at = index](ScenarioFile& file) {
                    std::vector<Entry>& all = file.failures.*of;
                    if (at < all.size()) all.erase(all.begin() + static_cast<std::ptrdiff_t>(at));
                }};
    }
};

struct FailureWords {
    Q_DECLARE_TR_FUNCTIONS(FailureWords)

public:
    static EditableSentence random(const FailureEntry<RandomFailures>& one) {
        return one.sentence(one->meanTimeToRepair > 0 ? tr("%1 fails every %2 on average, back after %3")
                                                      : tr("%1 fails every %2 on average and is %3 back"),
                            {one.name(&RandomFailures::nodes, tr("Node"), NameKind::node, tr("Each node")), one.number("mttf"),
                             one.number("mttr", tr("never"))});
    }
    static EditableSentence crash(const FailureEntry<NodeCrash>& one) {
        return one.sentence(
            one->repair.isNever() ? tr("%1 crashes at %2 and is %3 back") : tr("%1 crashes at %2, back after %3"),
            {one.name(&NodeCrash::node, tr("Node"), NameKind::node), one.number("at"), one.number("repair", tr("never"))});
    }
    static EditableSentence slowdown(const FailureEntry<Slowdown>& one) {
        return one.sentence(tr("%1 is %2 times slower from %3 for %4"),
                            {one.name(&Slowdown::node, tr("Node"), NameKind::node), one.number("factor"), one.number("at"),
                             one.number("duration", tr("ever"))});
    }
    static EditableSentence randomCut(const FailureEntry<RandomCuts>& one) {
        return one.sentence(one->meanTimeToRepair > 0 ? tr("%1 is cut every %2 on average, back after %3")
                                                      : tr("%1 is cut every %2 on average and is %3 back"),
                            {one.name(&RandomCuts::links, tr("Link"), NameKind::link, tr("Each link")), one.number("mttf"),
                             one.number("mttr", tr("never"))});
    }
    static EditableSentence cut(const FailureEntry<LinkCut>& one) {
        return one.sentence(
            one->repair.isNever() ? tr("Link %1 is cut at %2 and is %3 back") : tr("Link %1 is cut at %2, back after %3"),
            {one.name(&LinkCut::link, tr("Link"), NameKind::link), one.number("at"), one.number("repair", tr("never"))});
    }
    static EditableSentence partition(const FailureEntry<Partition>& one) {
        SentenceBlank groups = one.text(tr("Groups"), groupsText(one->groups),
                                        [](Partition& entry, const QString& typed) { entry.groups = readGroups(typed); });
        groups.check = [](const QString& typed) {
            return readGroups(typed).size() < 2 ? tr("Name two groups or more, such as n0, n1 | n2, n3.") : QString();
        };
        const QStringList ways{tr("both ways"), tr("one way, from the first group")};
        SentenceBlank way = one.text(tr("Direction"), ways[one->oneWay ? 1 : 0],
                                     [ways](Partition& entry, const QString& chosen) { entry.oneWay = chosen == ways[1]; });
        way.choices = ways;
        return one.sentence(tr("The network splits into %1 at %2 for %3, %4"),
                            {groups, one.number("at"), one.number("duration", tr("ever")), way});
    }
    static EditableSentence messages(const FailureEntry<MessageFault>& one) {
        return one.sentence(tr("Of the messages from %1 to %2, %3 are lost and %4 arrive twice; all are delayed by %5 plus up to "
                               "%6. This holds from %7 for %8 and for %9 messages"),
                            {one.name(&MessageFault::from, tr("Sender"), NameKind::process, tr("anyone")),
                             one.name(&MessageFault::to, tr("Receiver"), NameKind::process, tr("anyone")), one.number("loss"),
                             one.number("duplicate"), one.number("delay"), one.number("jitter"), one.number("at"),
                             one.number("duration", tr("ever")), one.number("most", tr("all"))});
    }
};

}  // namespace

QString failureTitle(FailureKind kind) {
    const std::array titles{
        FailureWords::tr("Nodes fail now and then"),  FailureWords::tr("A node crashes"), FailureWords::tr("A node slows down"),
        FailureWords::tr("Links fail now and then"),  FailureWords::tr("A link is cut"),  FailureWords::tr("The network splits"),
        FailureWords::tr("Messages are lost or late")};
    return titles[static_cast<std::size_t>(kind)];
}

std::size_t failureCount(const FailurePlan& plan, FailureKind kind) {
    const std::array counts{plan.random.size(), plan.crashes.size(),    plan.slowdowns.size(), plan.randomCuts.size(),
                            plan.cuts.size(),   plan.partitions.size(), plan.messages.size()};
    return counts[static_cast<std::size_t>(kind)];
}

EditableSentence failureSentence(const FailurePlan& plan, FailureKind kind, std::size_t index) {
    switch (kind) {
        case FailureKind::random:
            return FailureWords::random({&plan, &FailurePlan::random, "random", index});
        case FailureKind::crash:
            return FailureWords::crash({&plan, &FailurePlan::crashes, "crashes", index});
        case FailureKind::slowdown:
            return FailureWords::slowdown({&plan, &FailurePlan::slowdowns, "slowdowns", index});
        case FailureKind::randomCut:
            return FailureWords::randomCut({&plan, &FailurePlan::randomCuts, "randomCuts", index});
        case FailureKind::cut:
            return FailureWords::cut({&plan, &FailurePlan::cuts, "cuts", index});
        case FailureKind::partition:
            return FailureWords::partition({&plan, &FailurePlan::partitions, "partitions", index});
        case FailureKind::messages:
            break;
    }
    return FailureWords::messages({&plan, &FailurePlan::messages, "messages", index});
}

std::vector<EditableSentence> recoverySentences() {
    return {{"retry",
             FailureWords::tr("A task that fails gets %1 attempts; the first retry waits %2, each further one %3 times as long"),
             {{.path = "retry.attempts"}, {.path = "retry.backoff"}, {.path = "retry.multiplier"}}},
            {"failures.stallTimeout",
             FailureWords::tr("A stalled transfer is given up after %1"),
             {{.path = "failures.stallTimeout"}}}};
}

bool canFail(const Scenario& scenario, FailureKind kind) {
    if (kind == FailureKind::cut || kind == FailureKind::randomCut) return scenario.platform->linkCount() > 0;
    if (kind == FailureKind::partition) return scenario.platform->nodeCount() > 1;
    return kind != FailureKind::messages || !scenario.file.programs.empty();
}

void addTypicalFailure(FailurePlan& plan, FailureKind kind, const Scenario& scenario, double seconds) {
    const Platform& platform = *scenario.platform;
    const double length = std::clamp(seconds, 1e-6, 1e8);
    const auto share = [&](double part) { return std::min(twoDigits(length * part), kAnyTime.high); };
    const Time at = Time::fromSeconds(share(0.4)), lasts = Time::fromSeconds(share(0.2));
    const std::size_t turn = failureCount(plan, kind);  // a second failure takes another node or link
    std::vector<std::string> nodes;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i)
        if (platform.computes(NodeId(i)) || kind == FailureKind::partition) nodes.push_back(platform.node(NodeId(i)).name);
    if (nodes.empty()) return;
    const auto half = nodes.begin() + std::ssize(nodes) / 2;
    // Random failures: about two in the whole cluster during the run.
    switch (kind) {
        case FailureKind::random:
            return plan.random.push_back({"*", share(static_cast<double>(nodes.size() + 1) / 2), share(0.1)});
        case FailureKind::crash:
            return plan.crashes.push_back({nodes[turn % nodes.size()], at, lasts});
        case FailureKind::slowdown:
            return plan.slowdowns.push_back({nodes[turn % nodes.size()], at, Time::never(), 4});
        case FailureKind::randomCut:
            return plan.randomCuts.push_back({"*", share(static_cast<double>(platform.linkCount()) / 2), share(0.1)});
        case FailureKind::cut:
            return plan.cuts.push_back({platform.link(LinkId(turn % platform.linkCount())).name, at, lasts});
        case FailureKind::partition:
            return plan.partitions.push_back({{std::vector(nodes.begin(), half), std::vector(half, nodes.end())}, at, lasts});
        case FailureKind::messages:
            return plan.messages.push_back({.loss = 0.05});
    }
}

}  // namespace loom

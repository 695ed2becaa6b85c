#include "sim/features/planning/packing/pod_report.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/jobs/packing/changed_packing.h"
#include "core/scenario/operations/billing_tariff.h"
#include "sim/features/planning/packing/pod_data.h"
#include "sim/features/planning/words/plan_data.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {
namespace {

constexpr Text kNoFewerNodes("Fewer of these nodes cannot hold them.");
constexpr std::size_t kMaxNamedTypes = 3;

std::string monthlyCostText(std::uint32_t nodes, const MoneyAmount& price) {
    return moneyDigits(nodes * price.amount * kHoursInMonth) + (price.currency.empty() ? "" : " " + price.currency);
}

class PodReporter {
public:
    PodReporter(const PodQuestion& question, const PodAnswer& answer)
        : question_(question),
          answer_(answer),
          snapshot_(answer.snapshot),
          problem_(snapshot_.problem),
          needed_(problem_.workers(answer.packing.counts)),
          today_(problem_.workers(problem_.listed)),
          unplaced_(static_cast<std::size_t>(ranges::count(answer.packing.nodeOfPod, kNoPlace))),
          counts_(answer.countsWithSpares(question)),
          required_(problem_.workers(counts_)) {}

    void write(PodStudy& study) const {
        const auto offered = ranges::lower_bound(question_.sizes, required_);
        study.nodes = question_.sizes.empty() ? required_ : offered != question_.sizes.end() ? *offered : question_.sizes.back();
        study.met = isEnough(study.nodes);
        Messages lines = reservations();
        if (!question_.sizes.empty())
            lines.push_back(study.met
                                ? Message("Of the sizes that were asked for, %1 is the least that is enough.", {study.nodes})
                                : Message("None of the sizes that were asked for was found to be enough."));
        study.summary = summary(study.nodes);
        if (!question_.sizes.empty())
            study.summary.trust = joinSentences({std::exchange(study.summary.answer, lines.back()), study.summary.trust});
        keepSummary(study.summary, sentence(), study.keys);
        const Messages notes = assumptions();
        const ReportTable types = typesTable(), sizes = sizesTable(study.nodes);
        ReportSection said, tables, noted;
        said.line(sentence());
        said.lines(lines);
        tables.table(types);
        if (!question_.sizes.empty()) tables.table(sizes);
        noted.details(notes);
        const auto cellData = [&](std::uint32_t nodes) {
            return podCellData(question_, nodes, isEnough(nodes), nodes == study.nodes, verdictOf(nodes, study.nodes));
        };
        said.data = podHeadData(question_, sentence(), study.met, lines);
        said.data["evidence"] = planEvidenceData({.assumptions = notes});
        said.data["answer"] = cellData(study.nodes);
        for (std::size_t row = 0; row < sizes.size(); ++row) {
            const auto nodes = static_cast<std::uint32_t>(sizes.row(row)[0].value().number());
            said.data["cells"].add(cellData(nodes));
            if (nodes == study.nodes) said.data["frontier"] = ReportValue::list({row});
        }
        said.data["packing"] = packingData(answer_, types);
        study.report = {said, tables, noted};
    }

    [[nodiscard]] Messages risks(bool namesUnplaced) const {
        Messages all = doubts(false, namesUnplaced);
        for (const Message& change : changesOfDemand()) all.push_back(change);
        all.push_back(assumptions().front());
        return all;
    }

private:
    [[nodiscard]] bool isEnough(std::uint32_t nodes) const {
        const bool strands = question_.hasLoss() && !answer_.reserveFor(question_).stranded.empty();
        return nodes >= required_ && unplaced_ + snapshot_.unfit == 0 && !strands;
    }

    // Empty unless today's workers have several types.
    [[nodiscard]] Message addedTypesSentence() const {
        KindCounts more = counts_;
        for (std::size_t k = 0; k < more.size(); ++k) more[k] -= std::min(more[k], problem_.listed[k]);
        const KindCounts listed = answer_.byType(problem_.listed);
        if (ranges::count(listed, 0U) + 1 >= std::ssize(listed) || answer_.addedNodes(question_) == 0) return {};
        return Message("Add %1: %2.", {nodesPhrase(problem_.workers(more)), typesPhrase(more)});
    }

    // It follows "hold all pods".
    [[nodiscard]] Message lossClause() const {
        if (unplaced_ + snapshot_.unfit > 0 || required_ == 0) return {};
        const NodeReserve& reserve = answer_.reserveFor(question_);
        const bool bears = reserve.stranded.empty() && problem_.workers(reserve.counts) <= required_;
        if (question_.losesZone) return Message("%select{, but not|, even}1 if a zone is lost", {bears});
        return Message("%select{, but not|, even}1 if %plural{one is|%2 are}2 lost", {bears, std::max(1U, question_.lostNodes)});
    }

    [[nodiscard]] Message typesPhrase(const KindCounts& ofKinds) const {
        const KindCounts counts = answer_.byType(ofKinds);
        Messages types;
        for (std::size_t type = 0; type < counts.size(); ++type)
            if (const std::string& name = snapshot_.typeNames[type]; counts[type] > 0)
                types.push_back(Message::verbatim(
                    counts[type] == problem_.workers(ofKinds) ? name : std::to_string(counts[type]) + " × " + name));
        return types.empty()                   ? Message("the control plane is enough")
               : types.size() > kMaxNamedTypes ? Message("%1 types", {types.size()})
                                               : joinAsList(types);
    }

    [[nodiscard]] Message sentence(bool namesTypes = true) const {
        const std::size_t all = problem_.pods.size() + snapshot_.unfit, placed = problem_.pods.size() - unplaced_;
        if (placed == 0) return Message("No pod fits on these types of nodes.");
        const Message which = typesPhrase(counts_);
        const Message pods =
            placed < all ? Message("%1 of the %2 pods", {placed, all}) : Message("%plural{the pod|all %1 pods}1", {all});
        Message held = namesTypes ? Message("%1 %plural{node|nodes}1 (%2) %plural{holds|hold}1 %3", {required_, which, pods})
                                  : Message("%1 %plural{node holds|nodes hold}1 %2", {required_, pods});
        held += lossClause();
        const std::uint32_t added = answer_.addedNodes(question_);
        if (today_ == 0) return Message("%1.", {held});
        if (added > 0 && today_ + added > required_)
            return Message("%1; add %2 to today's %3, of which %4 can go.", {held, added, today_, today_ + added - required_});
        return added > 0 ? Message("%1; add %2 to today's %3.", {held, added, today_})
                         : Message("%1; today there %plural{is|are}2 %2.", {held, today_});
    }

    [[nodiscard]] Message lossSentence(const NodeReserve& reserve, bool ofZone) const {
        KindCounts more = reserve.counts;
        for (std::size_t k = 0; k < more.size(); ++k) more[k] -= std::min(more[k], problem_.listed[k]);
        const std::uint32_t added = problem_.added(reserve.counts);
        const Message which = problem_.types > 1 ? Message(Text(" (%1)", "plan"), {typesPhrase(more)}) : Message();
        Message need("To bear the loss of a %select{node|zone}1, %2 nodes are enough%3.",
                     {ofZone, problem_.workers(reserve.counts),
                      today_ == 0 ? Message()
                      : added > 0 ? Message(": add %1%2", {added, which})
                                  : Message(", and today's will do")});
        if (reserve.stranded.empty()) return need;
        return Message(
            "If a %select{node|zone}1 is lost, no other place was found for up to %2 %plural{pod|pods}2 (first: %3); %4 nodes "
            "hold the rest.",
            {ofZone, reserve.stranded.size(), snapshot_.podNames[reserve.stranded.front()], problem_.workers(reserve.counts)});
    }

    [[nodiscard]] std::uint32_t fewestShown() const {
        return std::min({needed_ / 2, today_ > 0 ? today_ : needed_, question_.sizes.empty() ? needed_ : question_.sizes.back()});
    }

    // By the number of nodes, up to those that are required. The pods are packed anew on the fullest nodes, as for a purchase.
    // Where that would take too long, the pods of the emptiest nodes count as left over.
    [[nodiscard]] std::vector<std::size_t> leftOverBySize() const {
        constexpr std::size_t kPodsOfAllSizes = 10'000;
        const PodPacking& packing = answer_.packing;
        struct Worker {
            std::size_t pods = 0;
            std::uint32_t kind = 0;
            std::ptrdiff_t turn = 0;  // equally full nodes of each kind take turns, so that a smaller cluster keeps its zones
        };
        std::vector<Worker> workers;
        workers.reserve(packing.kindOfNode.size());
        for (const std::uint32_t kind : packing.kindOfNode) workers.push_back({0, kind});
        for (const std::uint32_t node : packing.nodeOfPod)
            if (node != kNoPlace) ++workers[node].pods;
        for (std::uint32_t k = 0; k < counts_.size(); ++k)
            workers.resize(workers.size() + counts_[k] - packing.counts[k], {0, k});
        ranges::erase_if(workers, [&](const Worker& each) { return problem_.kinds[each.kind].isControlPlane; });
        std::map<std::pair<std::size_t, std::uint32_t>, std::ptrdiff_t> turns;
        for (Worker& each : workers) each.turn = turns[{each.pods, each.kind}]++;
        std::ranges::sort(workers, std::greater(),
                          [](const Worker& each) { return std::tuple(each.pods, -each.turn, each.kind); });
        const std::size_t pods = problem_.pods.size();
        const auto isPacked = [&](std::uint32_t nodes) {
            const bool isAsked =
                question_.sizes.size() * pods <= kPodsOfAllPackings && std::ranges::binary_search(question_.sizes, nodes);
            return question_.axes.empty() && !question_.losesZone && nodes >= std::max(1U, fewestShown()) && nodes < required_ &&
                   (isAsked || nodes == today_ || pods * required_ <= kPodsOfAllSizes);
        };
        std::size_t rest = unplaced_;
        for (const Worker& worker : workers) rest += worker.pods;
        std::vector<std::size_t> left;
        PackingProblem fewer = withAddedTypes(problem_, {}, {}, false);
        for (std::uint32_t nodes = 0; nodes <= required_; ++nodes) {
            if (nodes > 0) ++fewer.listed[fewer.nodes.emplace_back(workers[nodes - 1].kind)];
            if (nodes > question_.lostNodes) rest -= workers[nodes - question_.lostNodes - 1].pods;
            const std::size_t own = isPacked(nodes) ? podsLeftOver(fewer, question_, Progress()) : rest;
            left.push_back(std::min(own + snapshot_.unfit, nodes > 0 ? left.back() : SIZE_MAX));
        }
        // As many nodes of other types may hold more than today's.
        if (today_ > 0 && today_ < required_ && isPacked(today_))
            left[today_] = podsLeftOver(withAddedTypes(problem_, {}, {}, true), question_, Progress()) + snapshot_.unfit;
        return left;
    }

    [[nodiscard]] SummaryPoint pointOf(std::uint32_t nodes, const std::vector<std::size_t>& leftOver) const {
        const auto pods = isEnough(nodes) ? 0 : static_cast<double>(leftOver[std::min(nodes, required_)]);
        const std::optional<MoneyAmount>& price = question_.price;
        return {static_cast<double>(nodes),
                Message::verbatim(std::to_string(nodes)),
                nodesPhrase(nodes),
                {pods, pods, pods},
                price ? Message(Text("%1 a %2", "cost"), {monthlyCostText(nodes, *price), runNoun(RunWord::month, false)})
                      : Message(),
                isEnough(nodes) ? PlanVerdict::sure : PlanVerdict::misses,
                nodes - fewestShown(),
                pods > 0 || isEnough(nodes) ? Message()
                : question_.hasLoss()       ? Message("does not bear the loss")
                                            : Message("needs other types than today's")};
    }

    [[nodiscard]] PlanSummary summary(std::uint32_t chosen) const {
        const std::vector<std::size_t> leftOver = leftOverBySize();
        // That no packing is better needs no saying where the loss of a node is the risk.
        Messages risks = doubts();
        const Message ofLoss =
            unplaced_ + snapshot_.unfit == 0 ? lossSentence(answer_.reserveFor(question_), question_.losesZone) : Message();
        std::ranges::replace(risks, Message(kNoFewerNodes), ofLoss);
        risks.insert(risks.begin(), addedTypesSentence());
        PlanSummary summary{.answer = briefest({sentence(), sentence(false)}),
                            .trust = joinSentences(risks),
                            .warnings = assumptions(),
                            .sizeTitle = Text("nodes"),
                            .metricTitle = Text("pods left over"),
                            .unit = MeasureUnit::count,
                            .goal = 0,
                            .risks = this->risks(true)};
        if (!question_.hasLoss()) summary.risks.insert(summary.risks.begin(), ofLoss);
        const std::uint32_t ofNodeLoss = problem_.workers(answer_.nodeLoss.counts),
                            ofZoneLoss = problem_.workers(answer_.zoneLoss.value_or(answer_.nodeLoss).counts);
        for (std::uint32_t nodes = fewestShown(); nodes <= std::max({today_, ofNodeLoss, ofZoneLoss, chosen}); ++nodes)
            summary.points.push_back(pointOf(nodes, leftOver));
        // Today's nodes may be as many as are needed, and of the wrong types.
        const auto offer = [&](std::uint32_t nodes, bool isToday, const Message& remark) {
            summary.offer({Message(isToday ? Text("Keep today's %1") : Text("Use %1"), {nodesPhrase(nodes)}),
                           pointOf(nodes, leftOver), remark});
        };
        const auto offerCounts = [&](const KindCounts& counts, const Message& remark) {
            const std::uint32_t nodes = problem_.workers(counts);
            offer(nodes, nodes == today_ && problem_.added(counts) == 0, remark);
            if (!remark.empty() && ranges::count(risks, remark) == 0) summary.warnings.insert(summary.warnings.begin(), remark);
        };
        if (chosen != needed_) offer(chosen, chosen == today_ && answer_.addedNodes(question_) == 0, {});
        if (!question_.hasLoss() || chosen == needed_) offerCounts(answer_.packing.counts, {});
        if (!question_.hasLoss() && !ofLoss.empty()) offerCounts(answer_.nodeLoss.counts, ofLoss);
        if (answer_.zoneLoss && !ofLoss.empty() && !question_.losesZone)
            offerCounts(answer_.zoneLoss->counts, lossSentence(*answer_.zoneLoss, true));
        if (today_ > 0 && today_ < required_) offer(today_, true, {});
        return summary;
    }

    // How far to trust the answer, and what would change the decision.
    [[nodiscard]] Messages doubts(bool withBound = true, bool namesUnplaced = true) const {
        Messages lines = snapshot_.whyUnfit;
        const std::vector<std::uint32_t>& nodeOfPod = answer_.packing.nodeOfPod;
        if (unplaced_ > 0 && namesUnplaced)
            lines.push_back(
                Message("No place was found for %1 %plural{pod|pods}1 (first: %2), because of their size, anti-affinity, "
                        "topology spread or a tie to certain nodes.",
                        {unplaced_, snapshot_.podNames[ranges::find(nodeOfPod, kNoPlace) - nodeOfPod.begin()]}));
        if (unplaced_ == problem_.pods.size()) return lines;
        if (withBound && required_ == needed_)
            lines.push_back(answer_.least >= needed_
                                ? Message(kNoFewerNodes)
                                : Message("The lower bound is %1 of these nodes, so a better packing could save at most %2.",
                                          {answer_.least, needed_ - answer_.least}));
        if (problem_.countsLostNodes())
            lines.push_back(
                Message("A required topology spread counts all of today's zones. It also counts a lost node until that is "
                        "deleted, unless its nodeTaintsPolicy is Honor."));
        lines.insert(lines.end(), snapshot_.doubts.begin(), snapshot_.doubts.end());
        if (snapshot_.finished > problem_.pods.size() + snapshot_.unfit)
            lines.push_back(
                Message("Most pods of the list have finished%hint{; --goal 'p95(wait) < 1 min' replays them as jobs}."));
        if (!snapshot_.unmodelled.empty())
            lines.push_back(Message("The plan does not model: %1.", {joinMessages(snapshot_.unmodelled, Text("%1; %2"))}));
        return lines;
    }

    [[nodiscard]] Messages reservations() const {
        Messages lines = doubts();
        if (unplaced_ == problem_.pods.size()) return lines;
        lines.push_back(lossSentence(answer_.nodeLoss, false));
        if (answer_.zoneLoss) lines.push_back(lossSentence(*answer_.zoneLoss, true));
        if (const std::optional<MoneyAmount>& price = question_.price)
            lines.push_back(
                Message("%1 %plural{node costs|nodes cost}1 %2 a month.", {required_, monthlyCostText(required_, *price)}));
        return lines;
    }

    [[nodiscard]] Messages changesOfDemand() const {
        Messages notes;
        if (const double demand = question_.demand.total(); demand != 1)
            notes.push_back(Message("The replicas are multiplied by %1.", {formatNumber(demand, 3)}));
        if (question_.usableShare < 1)
            notes.push_back(
                Message("Requests may take %1 of the CPU and memory of each node.", {percentPhrase(question_.usableShare)}));
        return notes;
    }

    [[nodiscard]] Messages assumptions() const {
        Messages notes{
            Message("The pods request %1, without DaemonSets%select{| and the pods that fit on no node}2. The plan counts "
                    "requests, not usage.",
                    {cpuAndMemoryText(snapshot_.requested), snapshot_.unfit > 0})};
        for (const Message& change : changesOfDemand()) notes.push_back(change);
        if (snapshot_.pending > 0)
            notes.push_back(Message("%1 %plural{pod has no node yet, and counts|pods have no node yet, and count}1 as demand.",
                                    {snapshot_.pending}));
        if (snapshot_.finished > 0)
            notes.push_back(
                Message("%1 %plural{pod has finished or is being deleted, and needs|pods have finished or are being deleted, and "
                        "need}1 no room.",
                        {snapshot_.finished}));
        notes.insert(notes.end(), snapshot_.notes.begin(), snapshot_.notes.end());
        if (!answer_.zoneLoss)
            notes.push_back(Message("The nodes do not name several zones, so the loss of a zone is not examined."));
        notes.push_back(
            Message("By default Kubernetes spreads pods and does not move them, so a tight packing may need a descheduler."));
        return notes;
    }

    [[nodiscard]] ReportTable typesTable() const {
        ReportTable table({{"type", Text("type of node")},
                           {"today", Text("today", "nodes")},
                           {"nodes", Text("needed", "nodes")},
                           {"nodeLoss", Text("if a node is lost")},
                           {"zoneLoss", titleIf(answer_.zoneLoss.has_value(), Text("if a zone is lost"))}});
        table.title = Text("Nodes by type");
        const KindCounts today = answer_.byType(problem_.listed), needed = answer_.byType(answer_.packing.counts),
                         nodeLoss = answer_.byType(answer_.nodeLoss.counts),
                         zoneLoss = answer_.byType(answer_.zoneLoss.value_or(answer_.nodeLoss).counts);
        for (std::size_t type = 0; type < problem_.types; ++type)
            if (today[type] + nodeLoss[type] + zoneLoss[type] > 0)
                table.add({snapshot_.typeNames[type], today[type], needed[type], nodeLoss[type],
                           answer_.zoneLoss ? ReportValue(zoneLoss[type]) : ReportValue()});
        return table;
    }

    [[nodiscard]] Text verdictOf(std::uint32_t nodes, std::uint32_t chosen) const {
        if (isEnough(nodes)) return nodes == chosen ? Text("the answer", "verdict") : Text("enough", "verdict");
        return nodes < answer_.least + question_.lostNodes || snapshot_.unfit > 0 ? Text("not enough", "verdict")
                                                                                  : Text("cannot tell", "verdict");
    }

    [[nodiscard]] ReportTable sizesTable(std::uint32_t chosen) const {
        std::set<std::uint32_t> sizes(question_.sizes.begin(), question_.sizes.end());
        if (sizes.empty()) {
            sizes = {std::max(answer_.least, 2u) - 1, needed_, required_, problem_.workers(answer_.nodeLoss.counts)};
            if (answer_.zoneLoss) sizes.insert(problem_.workers(answer_.zoneLoss->counts));
        }
        ReportTable table({{.title = Text("nodes")}, {.title = Text("verdict", "on a cell")}});
        table.title = Text("Sizes");
        for (const std::uint32_t nodes : sizes) table.add({nodes, verdictOf(nodes, chosen)});
        return table;
    }

    const PodQuestion& question_;
    const PodAnswer& answer_;
    const PodSnapshot& snapshot_;
    const PackingProblem& problem_;
    std::uint32_t needed_, today_;
    std::size_t unplaced_;  // of the pods that some node takes
    KindCounts counts_;     // the needed nodes, and the spare ones for the scenario's crashes
    std::uint32_t required_;
};

}  // namespace

Messages risksOfPacking(const PodQuestion& question, const PodAnswer& answer, bool namesUnplaced) {
    return PodReporter(question, answer).risks(namesUnplaced);
}

void reportOnPods(const PodQuestion& question, const PodAnswer& answer, PodStudy& study) {
    PodReporter(question, answer).write(study);
}

}  // namespace loom

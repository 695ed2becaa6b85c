#include "app/common/picture/fault_edit.h"

#include <algorithm>
#include <utility>

#include "app/common/picture/drawing.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/process/program.h"
#include "core/model/record/record_scan.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

class FaultEditBuilder {
public:
    FaultEditBuilder(const FaultRequest& request, const Run& run, FailurePlan plan, Time length)
        : request_(request),
          run_(run),
          platform_(*run.scenario->platform),
          plan_(std::move(plan)),
          length_(length),
          at_(request.at) {}

    FaultEdit ofTask() {
        at_ = timeToHit();
        std::string pattern(run_.scenario->graph->name(request_.task));
        const std::string name = pattern;
        std::ranges::replace(pattern, ' ', '*');  // spaces separate the names in a rule
        const AttemptChoice once{.tasks = pattern, .at = at_, .times = 1};
        if (request_.kind == Kind::taskError) {
            plan_.taskErrors.push_back({.chance = 1, .of = once});
            return made(Message("%1 ends with an error", {name}));
        }
        plan_.corruption.push_back({.chance = 1, .of = once});
        return made(Message("the result of %1 is corrupt", {name}));
    }

    // A rule cannot tell apart the messages that one process sends to another at one time, so it drops the earlier ones too.
    FaultEdit ofMessage() {
        const Population& population = *run_.scenario->population;
        std::vector<Record> together;
        for (const Record& sent : RecordScan(*run_.trace, {RecordKind::messageSent})) {
            if (!together.empty() && together.back().time != sent.time) together.clear();
            together.push_back(sent);
            if (sent.subject != request_.message.value || std::max(sent.a, sent.b) >= population.processes.size()) continue;
            at_ = sent.time;
            MessageFault& fault =
                plan_.messages.emplace_back(lossOfMessage(population, ProcessId(sent.a), ProcessId(sent.b), at_));
            const auto count = static_cast<int>(
                ranges::count_if(together, [&](const Record& each) { return each.a == sent.a && each.b == sent.b; }));
            fault.most = count;
            return made(Message("%1 %plural{message|messages}1 to %2 dropped", {count, fault.to}));
        }
        return {std::nullopt, Message("A request from outside the cluster cannot be dropped.")};
    }

    // A rule that hits a whole rack or switch is ended for all that it hits.
    FaultEdit ofRepair() {
        FaultTargets targets(run_.scenario->file.failures, platform_);
        std::vector<std::string> names;
        const auto end = [&](const auto& rule, const std::string& name, Time& length,
                             const Result<std::vector<FaultTarget>>& hit) {
            const auto isMeant = [&](const FaultTarget& target) {
                return request_.node.valid()
                           ? ranges::count(target.nodes, request_.node) > 0
                           : ranges::any_of(request_.links, [&](LinkId link) { return ranges::count(target.links, link) > 0; });
            };
            if (rule.moment != FaultMoment()) return false;
            if (rule.at > at_ || at_ - rule.at >= length || !hit || ranges::none_of(*hit, isMeant)) return false;
            names.push_back(name);
            length = at_ - rule.at;
            return length == Time::zero();
        };
        ranges::erase_if(plan_.crashes,
                         [&](NodeCrash& rule) { return end(rule, rule.node, rule.repair, targets.find(rule.scope, rule.node)); });
        if (!names.empty()) return made(Message("%1 is repaired", {names.front()}));  // a slow node comes back slow
        ranges::erase_if(plan_.slowdowns, [&](Slowdown& rule) {
            return rule.every == 0 && end(rule, rule.node, rule.duration, targets.find(rule.scope, rule.node));
        });
        ranges::erase_if(plan_.pauses, [&](auto& rule) {
            return rule.every == 0 && end(rule, rule.node, rule.duration, targets.find(rule.scope, rule.node));
        });
        ranges::erase_if(plan_.cuts, [&](LinkCut& rule) { return end(rule, rule.link, rule.repair, targets.links(rule.link)); });
        if (names.empty())
            return {std::nullopt,
                    Message("There is no single failure to repair here. Failures that are random, repeat or follow the "
                            "clock take their repair time from a rule, which Build › Failures changes.")};
        return made(Message("%1 is repaired", {names.front()}));
    }

    FaultEdit ofLinks() {
        const std::string& switchName = request_.switchName;
        const std::vector<Topology::Vertex>& vertices = platform_.topology().vertices;
        // The plan knows a switch by name only where the platform does.
        if (!switchName.empty() && ranges::count(vertices, switchName, &Topology::Vertex::name) == 1) {
            plan_.cuts.push_back({switchName, at_, repair()});
        } else {
            for (const LinkId link : request_.links) plan_.cuts.push_back({platform_.link(link).name, at_, repair()});
        }
        if (!switchName.empty()) return made(Message("%1 crashes", {switchName}));
        return made(Message("link %1 is cut", {platform_.link(request_.links.front()).name}));
    }

    FaultEdit ofNodes() {
        constexpr double kSlowDownFactor = 4;
        const std::string target = nameInReach(platform_, request_.node, request_.reach);
        const FaultScope scope = request_.reach == Reach::node   ? FaultScope::node
                                 : request_.reach == Reach::rack ? FaultScope::rack
                                                                 : FaultScope::region;
        if (target.empty()) return {};
        if (ranges::any_of(plan_.crashes, [this](const NodeCrash& crash) { return holdsDown(crash); }))
            return {std::nullopt, Message("%1 is already down at %2.", {target, timeText(at_)})};
        switch (request_.kind) {
            case Kind::slowDown:
                plan_.slowdowns.push_back({target, at_, Time::never(), kSlowDownFactor, scope});
                return made(Message("%1 is %2 times slower", {target, formatNumber(kSlowDownFactor)}));
            case Kind::pause:
                plan_.pauses.push_back({target, at_, length_, scope});
                return made(Message("%1 pauses for %2", {target, timeText(length_)}));
            case Kind::failDisk:
                plan_.crashes.push_back({target, at_, length_, FaultScope::disk});
                return made(Message("the disk of %1 fails", {target}));
            case Kind::cutOff:
                plan_.partitions.push_back({.groups = {{target}, {"*"}}, .at = at_, .duration = length_});
                return made(Message("%1 is cut off for %2", {target, timeText(length_)}));
            default:
                plan_.crashes.push_back({target, at_, repair(), scope});
                return made(Message("%1 crashes", {target}));
        }
    }

private:
    using Kind = FaultRequest::Kind;
    using Reach = FaultRequest::Reach;

    FaultEdit made(const Message& what) { return {std::move(plan_), what, at_}; }
    static std::string timeText(Time time) { return picture::roundedQuantity(time.seconds(), Dimension::time); }
    [[nodiscard]] Time repair() const { return request_.kind == Kind::crash ? Time::never() : length_; }

    // Whether the crash already keeps the request's whole target down at the requested time.
    [[nodiscard]] bool holdsDown(const NodeCrash& crash) const {
        return crash.at <= at_ && at_ - crash.at < crash.repair && isOfNode(crash, request_.node, platform_, request_.reach);
    }

    // The requested time, or the start of the task's last attempt if that has already ended.
    [[nodiscard]] Time timeToHit() const {
        const Trace& trace = *run_.trace;
        for (std::size_t i = trace.size(); i-- > 0;) {
            const Record& record = trace[i];
            if (record.task() != request_.task) continue;
            if (record.kind == RecordKind::computeEnd && record.time > at_) break;
            if (record.kind == RecordKind::computeBegin) return std::min(at_, record.time);
        }
        return at_;
    }

    const FaultRequest& request_;
    const Run& run_;
    const Platform& platform_;
    FailurePlan plan_;
    Time length_, at_;
};

}  // namespace

FaultEdit faultEditOf(const FaultRequest& request, const Run& run, FailurePlan plan, Time end) {
    const Time length = Time::fromNanoseconds(std::max<std::int64_t>(1, end.nanoseconds() / 10));
    const Scenario& scenario = *run.scenario;
    FaultEditBuilder editor(request, run, std::move(plan), length);
    if (request.kind == FaultRequest::Kind::repair) return editor.ofRepair();
    if (request.message.valid() && scenario.population) return editor.ofMessage();
    if (isTaskFault(request.kind)) return request.task.index() < scenario.graph->taskCount() ? editor.ofTask() : FaultEdit();
    if (request.node.index() < scenario.platform->nodeCount()) return editor.ofNodes();
    return request.links.empty() ? FaultEdit() : editor.ofLinks();
}

}  // namespace loom

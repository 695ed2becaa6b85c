#include "core/features/alerts/results/alert_rules.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/alerts/results/alert_records.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

class AlertRuleFold final : public RuleFold {
public:
    explicit AlertRuleFold(const Scenario& scenario) : scenario_(scenario), plan_(scenario.part<AlertPlan>().get()) {}

    void read(std::size_t index, const Record& record) override {
        index_ = index;
        if (record.time > now_) acted_.clear();
        now_ = record.time;
        const bool alerted = record.a == static_cast<std::uint32_t>(Reason::alerted);
        if (record.kind == RecordKind::alertChanged || record.kind == RecordKind::alertActed)
            readMark(alertMarkOf(record));
        else if (record.kind == RecordKind::nodeCordoned && alerted && !drained_.contains(record.subject))
            blame("a node is drained by an alert, but none has asked for that");
        else if (record.kind == RecordKind::nodeDown && alerted && !acted_.contains({AlertAction::failOver, record.subject}))
            blame("a node is switched off by an alert, but none has asked for that");
        else if (record.kind == RecordKind::runEnd &&
                 (record.subject == static_cast<std::uint32_t>(Outcome::stopped)) != stopped_)
            blame(stopped_ ? "an alert has stopped the run, but it ends otherwise" : "the run is stopped, but by no alert");
    }

private:
    struct Facts {
        std::uint32_t rule = 0;
        AlertState state = AlertState::resolved;
        Time since = {};
    };

    void blame(std::string text) { breaches.push_back({index_, "alert", std::move(text)}); }

    void readMark(const AlertMark& mark) {
        if (plan_ == nullptr || mark.rule >= plan_->rules.size())
            return blame("an alert is of a rule that the scenario does not have");
        const PlannedRule& rule = plan_->rules[mark.rule];
        Facts& facts = alerts_.try_emplace(mark.alert, Facts{mark.rule}).first->second;
        const char* wrong = facts.rule != mark.rule ? " is an alert of another rule"
                            : mark.acted            ? act(mark, rule, facts)
                                                    : change(mark, rule, facts);
        if (wrong != nullptr) blame(alertName(scenario_, mark) + wrong);
    }

    const char* change(const AlertMark& mark, const PlannedRule& rule, Facts& facts) {
        const Facts before = std::exchange(facts, {mark.rule, mark.state, mark.time});
        const Time lasted = mark.time - before.since;
        const bool active = before.state == AlertState::pending || before.state == AlertState::firing;
        if (mark.time.nanoseconds() % plan_->evaluate.nanoseconds() != 0) return " changes between two evaluations";
        switch (mark.state) {
            case AlertState::pending:
                return active ? " begins although it has not ended" : nullptr;
            case AlertState::firing:
                firstFiring_ = std::min(firstFiring_, mark.time);
                if (before.state == AlertState::firing) return " fires twice";
                if ((active ? lasted : Time::zero()) < rule.pending)
                    return " fires before it has been pending for its rule's time";
                return active && lasted >= rule.pending + plan_->evaluate ? " fires later than its rule says" : nullptr;
            case AlertState::resolved:
                if (before.state != AlertState::firing) return " is resolved although it did not fire";
                return lasted <= rule.keepFiring ? " is resolved while it should keep firing" : nullptr;
            default:
                if (before.state != AlertState::pending) return " is dropped although it was not pending";
                return lasted >= rule.pending + plan_->evaluate ? " was pending for longer than its rule says, and did not fire"
                                                                : nullptr;
        }
    }

    const char* act(const AlertMark& mark, const PlannedRule& rule, const Facts& facts) {
        std::vector<NodeId> nodes{NodeId(mark.entity)};  // an action on a node of a replica applies to all its nodes
        for (const std::vector<NodeId>& replica : replicasOf(scenario_))
            if (ranges::count(replica, NodeId(mark.entity)) > 0) nodes = replica;
        for (const NodeId node : nodes) {
            acted_.emplace(mark.action, node.value);
            if (mark.action == AlertAction::drain) drained_.insert(node.value);
        }
        stopped_ = stopped_ || mark.action == AlertAction::stop;
        if (rule.action(mark.action) == nullptr) return " does what its rule does not say";
        const bool notifies = mark.action == AlertAction::notify, tellsEnd = notifies && mark.count == 0;
        if (!tellsEnd && facts.state != AlertState::firing) return " acts although it does not fire";
        const bool early = notifies && mark.time < firstFiring_ + Time::fromSeconds(plan_->spec.notify.wait);
        return early ? " notifies before its group has waited" : nullptr;
    }

    const Scenario& scenario_;
    const AlertPlan* plan_;  // may be null
    std::map<std::uint32_t, Facts> alerts_;
    std::set<std::pair<AlertAction, std::uint32_t>> acted_;  // actions of this instant, with their nodes
    std::set<std::uint32_t> drained_;
    Time now_, firstFiring_ = Time::never();
    std::size_t index_ = 0;
    bool stopped_ = false;
};

}  // namespace

std::unique_ptr<RuleFold> alertRulesFor(const Scenario& scenario) { return std::make_unique<AlertRuleFold>(scenario); }

}  // namespace loom

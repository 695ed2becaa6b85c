#include "core/features/programs/results/verdict_rules.h"

#include <cassert>
#include <map>

#include "core/features/programs/protocols/membership/opinions.h"
#include "core/model/record/recovery_records.h"

namespace loom {

namespace {

class DetectorVerdictRules final : public RuleFold {
public:
    DetectorVerdictRules(const Scenario& scenario, const ProgramInstance& detector)
        : platform_(*scenario.platform),
          least_(membership::verdictToActOn(detector, scenario.file.detection.hasty)),
          opinions_(detector) {
        for (std::uint32_t member = 0; member < detector.count; ++member)
            members_[scenario.population->processes[detector.process(member).index()].node] = member;
    }

    void read(std::size_t index, const Record& record) override {
        opinions_.read(record);
        if (record.kind != RecordKind::nodeSuspected) return;
        const auto cause = static_cast<SuspicionCause>(record.extra);
        if (cause != SuspicionCause::silence && cause != SuspicionCause::falseAlarm) return;
        const auto watcher = members_.find(NodeId(record.a)), member = members_.find(record.node());
        if (watcher == members_.end() || member == members_.end() ||
            (opinions_.isUp(watcher->second) && opinions_.of(watcher->second, member->second).verdict < least_))
            breaches.push_back({index, "detection",
                                "node " + platform_.node(record.node()).name +
                                    " is given up although the detector that watches has not said so"});
    }

private:
    const Platform& platform_;
    membership::Verdict least_;
    membership::Opinions opinions_;
    std::map<NodeId, std::uint32_t> members_;
};

}  // namespace

std::unique_ptr<RuleFold> verdictRulesFor(const Scenario& scenario) {
    assert(scenario.file.detection.use && scenario.population != nullptr);
    return std::make_unique<DetectorVerdictRules>(scenario, scenario.population->programs.back());
}

}  // namespace loom

// The system `crowd`: items go to the people of the cluster until their answers decide them.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/message.h"
#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/model/person.h"
#include "core/features/crowd/system/crowd_settings.h"
#include "core/systems/system.h"

namespace loom {

inline constexpr std::uint32_t kNoPerson = 0xFFFFFFFF;  // stands in for the number of a person

struct CrowdMember {
    NodeId node;
    Person traits;
    bool adjudicates = false;  // an expert who is kept for ties
    bool replays = false;      // a worker of the job's recorded set
};

// An answer that is not drawn: of a recorded set, or yours.
struct KeptAnswer {
    std::uint32_t person = 0;
    Label label = kNoLabel;  // kNoLabel: you handed the item back
    double seconds = 0;      // 0 if the time was not recorded and must be drawn
};

// Task i is item i of the job. The gold items follow: each is a further item like one of the job, whose truth the requester has.
class CrowdPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] Message summary(std::span<const Figure> figures, double makespan) const override;
    // The name of a class.
    [[nodiscard]] std::string named(std::uint32_t label) const override;
    // Returns a CrowdLedger.
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;

    [[nodiscard]] std::uint32_t items() const { return static_cast<std::uint32_t>(job->items.size()); }
    [[nodiscard]] std::uint32_t tasks() const { return items() + static_cast<std::uint32_t>(known.size()); }
    [[nodiscard]] bool isKnown(std::uint32_t task) const { return task >= items(); }
    // The item of the job that a task is, or is like.
    [[nodiscard]] std::uint32_t itemOf(std::uint32_t task) const { return isKnown(task) ? known[task - items()] : task; }
    [[nodiscard]] Label truthOf(std::uint32_t task) const { return job->items[itemOf(task)].truth; }
    // The most confident model's guess. Its label is kNoLabel if no model guesses.
    [[nodiscard]] ModelGuess guessOf(std::uint32_t item) const;
    // kNoPerson for a machine, and for what is no node.
    [[nodiscard]] std::uint32_t personOn(NodeId node) const {
        return node.index() < personOf.size() ? personOf[node.index()] : kNoPerson;
    }
    // Null if the person has none.
    [[nodiscard]] const KeptAnswer* keptAnswer(std::uint32_t item, std::uint32_t person) const;

    std::shared_ptr<const LabelJob> job;
    CrowdSettings settings;
    std::vector<CrowdMember> people;      // in the order of their nodes
    std::vector<std::uint32_t> personOf;  // by node
    std::uint32_t you = kNoPerson;
    std::vector<NodeId> machines;               // the other nodes with cores, which run the models
    std::vector<std::uint32_t> known;           // the item that each gold item is like
    std::vector<std::vector<KeptAnswer>> kept;  // by item, ascending by person; of several to one item the first
    std::string scriptText;                     // the contents of CrowdSettings::script
    WallTime begins = {};
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::vector<Figure> crowdFigures(const CrowdPlan& plan, const SystemTotals& totals);
Message crowdSummary(const CrowdPlan& plan, std::span<const Figure> figures, double makespan);
std::vector<ReportTable> crowdRunTables(const CrowdPlan& plan, const SystemTotals& totals);
std::vector<ExpectedFigure> crowdLaws(const CrowdPlan& plan);
std::unique_ptr<RuleFold> makeCrowdRules(const CrowdPlan& plan);

// Null if the plan is null or of another system.
[[nodiscard]] inline const CrowdPlan* crowdPlanOf(const SystemPlan* plan) { return dynamic_cast<const CrowdPlan*>(plan); }

System crowdSystem();

}  // namespace loom

// What happened in a run under `crowd`, read from its records alone. Metrics, tables and the window are made from it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/features/crowd/model/aggregation.h"
#include "core/features/crowd/model/label_set.h"
#include "core/features/crowd/system/crowd_messages.h"
#include "core/model/process/program.h"

namespace loom {

class CrowdPlan;

// One item in front of one person. Items count as the plan's tasks do, people as CrowdPlan::people.
struct CrowdAnswer {
    // `expired`: its lease or time limit ran out, or the failure plan ended it. The item that awaits you stays `open`.
    enum class End : std::uint8_t { open, answered, handedBack, expired, withdrawn };
    std::uint32_t item = 0, person = 0;
    Time shown, ended = Time::never();
    End end = End::open;
    Label label = kNoLabel;
    double paid = 0;  // paid to the person, with any bonus, without the platform's fee
};

struct CrowdDecision {
    enum class By : std::uint8_t { nobody, model, people, expert };
    By by = By::nobody;
    Label label = kNoLabel;  // the label when asking stopped; the final one may differ, by the plan's aggregation
    Time at = Time::never();
    CrowdRule rule = CrowdRule::unlabelled;
    std::size_t record = 0;  // the index of its ruleApplied, unless `at` is never()
};

struct CrowdPresence {
    std::uint32_t person = 0;
    Time from, to = Time::never();
};

// The plan must outlive it. Records that do not fit it are skipped.
class CrowdLedger final : public RecordSink {
public:
    explicit CrowdLedger(const CrowdPlan& plan);
    void read(std::size_t index, const Record& record) override;

    // Whether the answer was given to an item of the job, and was not discarded with a ban.
    [[nodiscard]] bool counts(const CrowdAnswer& answer) const;
    // The answers that count, with the truth. Workers are CrowdPlan::people, then the models if `withModels`: they have a vote on
    // every item that they have seen.
    [[nodiscard]] LabelSet labelSet(bool withModels) const;
    // The labels that the run delivers, by item of the job: those that people decided are joined by CrowdSettings::join. An item
    // that is not decided has kNoLabel. Accuracies are by person, estimated without the truth by that method, or by majority.
    [[nodiscard]] Verdicts verdicts() const;

    std::vector<CrowdAnswer> answers;      // in the order in which they were shown
    std::vector<CrowdDecision> decisions;  // by item of the job
    std::vector<Time> guessed;             // by item of the job: when the models had seen it; never() if they have not
    std::vector<CrowdPresence> presence;   // in the order of arrival
    std::vector<Time> banned;              // by person: when banned or screened out, else never()

private:
    void readOfPerson(std::uint32_t person, const Record& record);
    void readOfItem(std::size_t index, const Record& record);
    CrowdAnswer* endAnswer(std::uint32_t person, const Record& record, CrowdAnswer::End end);

    const CrowdPlan& plan_;
    double amount_ = 0;                      // the first amount of the next rule
    std::vector<std::size_t> shown_, stay_;  // by person: the open entry of `answers` and of `presence`
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> awaitsBonus_;  // by item and person
};

}  // namespace loom

// A crowd's run arranged by item and by person, so that any moment of it is found quickly.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/state/view_state.h"
#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/model/person.h"
#include "core/features/crowd/system/crowd_ledger.h"

namespace loom {

// Whether a label matches the ground truth.
enum class Correctness : std::uint8_t { right, wrong, unknown };

struct StoryItem {
    std::uint32_t ofJob = 0;  // index in the job; gold items reuse those of other items
    bool isGold = false;
    Label truth = kNoLabel;
    ModelGuess guess = {};
    CrowdDecision decision = {};
    Label joined = kNoLabel;                  // the label after the final aggregation
    std::vector<std::uint32_t> answers = {};  // answer indices, in the order of assignment

    [[nodiscard]] Correctness judge(Label label) const {
        return truth == kNoLabel ? Correctness::unknown : label == truth ? Correctness::right : Correctness::wrong;
    }
};

enum class PersonStatus : std::uint8_t { there, away, down, banned };

struct StoryPerson {
    struct Absence {
        Time begin, end;
        PersonStatus why = PersonStatus::away;
    };
    NodeId node;
    PersonKind kind = PersonKind::normal;
    std::optional<double> skill = {};         // true probability of a correct answer; unknown for the user
    std::optional<double> estimate = {};      // the skill as estimated from all answers of the run
    std::vector<std::uint32_t> answers = {};  // in time order
    std::vector<Absence> absences = {};       // in time order; the last may never end

    [[nodiscard]] PersonStatus at(Time time) const;
};

// Totals up to a moment. Gold items count only as answers.
struct CrowdProgress {
    std::size_t right = 0, wrong = 0, decided = 0, modelLabelled = 0;
};

// Immutable. Items have the same indices as the run's tasks.
struct CrowdStory {
    RunPtr run;
    const LabelJob* job = nullptr;  // owned by the run's scenario
    std::string currency;
    Time end;                          // time of the last record read
    bool isWhole = false;              // the run has ended
    bool discards = false;             // a banned person's answers are discarded
    bool estimatesByMajority = false;  // a skill is estimated as agreement with the majority
    std::vector<CrowdAnswer> answers;
    std::vector<StoryItem> items;
    std::vector<StoryPerson> people;              // in the order of their nodes
    std::vector<std::uint32_t> leastSureFirst;    // items by the model's confidence; gold items last
    std::size_t jobItems = 0;                     // excludes gold items
    std::optional<std::uint32_t> awaitsYou = {};  // index of the answer that the user still owes

    // Null if the selection is of another kind.
    [[nodiscard]] const StoryItem* itemOf(const Selection& thing) const;
    [[nodiscard]] const StoryPerson* personOf(const Selection& thing) const;
    // Whether the user is about to answer the item, so that nothing may hint at its label.
    [[nodiscard]] bool isSecret(std::uint32_t item, Time time) const;
    [[nodiscard]] bool isStruckOut(const CrowdAnswer& answer, Time time) const {
        return discards && people[answer.person].at(time) == PersonStatus::banned;
    }
    // The decided label, and the aggregated one once the run has ended; kNoLabel before the decision.
    [[nodiscard]] Label labelAt(const StoryItem& item, Time time) const;
    [[nodiscard]] CrowdProgress progressAt(Time time) const;
    // A person's answers that overlap the interval.
    [[nodiscard]] std::span<const std::uint32_t> answersWithin(const StoryPerson& person, Time begin, Time until) const;
    // The answer that the person is working on; null while idle.
    [[nodiscard]] const CrowdAnswer* currentAnswerOf(const StoryPerson& person, Time time) const;
};
using CrowdStoryPtr = std::shared_ptr<const CrowdStory>;

struct AnswerTally {
    std::size_t given = 0, right = 0, wrong = 0;
    double paid = 0;

    void add(const CrowdStory& story, const CrowdAnswer& answer);
};
// Counts those of `answers` that were given by that time.
AnswerTally tallyAnswers(const CrowdStory& story, std::span<const std::uint32_t> answers, Time until);
// Counts all answers given in the interval.
AnswerTally tallyAnswers(const CrowdStory& story, TimeInterval interval);

bool isOfCrowd(const Scenario& scenario);
// Reads the records published so far. The run must satisfy isOfCrowd(). Any thread.
CrowdStoryPtr readCrowdStory(const RunPtr& run);

}  // namespace loom

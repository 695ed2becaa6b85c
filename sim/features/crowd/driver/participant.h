// The user as one of the workers. A front end shows the waiting item, appends the answer to the scenario and simulates again: the
// run is the same up to that item.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/features/crowd/model/label_job.h"
#include "core/results/trace/run.h"

namespace loom {

// Null unless the workload is items to label.
std::shared_ptr<const LabelJob> labelJobOf(const Scenario& scenario);

// The node of the person of the kind `you`.
std::optional<NodeId> yourNode(const Platform& platform);
// The scenario's file with that person among its people; as it is, if you are there. An Error for one that is not of a crowd.
Result<ScenarioFile> withYou(const Scenario& scenario);
// The scenario's file without the participant and their answers.
ScenarioFile withoutYou(const Scenario& scenario);

struct ParticipantTurn {
    std::uint32_t item = 0;  // as the job counts them: for its name, picture and truth
    Time shown;
};

struct ParticipantAnswer {
    ParticipantTurn turn;
    Label label = kNoLabel;  // kNoLabel: handed back
    Time ended;
    bool late = false;  // the time for it had run out
};

struct ParticipantScore {
    std::uint32_t answers = 0;
    std::uint32_t judged = 0, right = 0;  // answers to items whose truth is known
    double seconds = 0, paid = 0;         // totals over all answers
};

struct ParticipantState {
    std::optional<ParticipantTurn> waiting;  // none: the run has nothing more for you
    std::vector<ParticipantAnswer> given;    // those of YourAnswers that the run used, in its order
    ParticipantScore you;
    ParticipantScore others, model;  // scores on the items that you answered
    bool banned = false;
};

// The run must have ended and kept all its records. Fails unless it is of a crowd with the participant in it.
Result<ParticipantState> participantOf(const Run& run);

// Appends your answer to the item that waits. kNoLabel hands it back.
void giveAnswer(ScenarioFile& file, const LabelJob& job, const ParticipantTurn& turn, Label label, double seconds);
// Forks the run: only the first `count` of `participant.given` stay, and the next of them waits again.
void keepAnswers(ScenarioFile& file, const LabelJob& job, const ParticipantState& participant, std::size_t count);

}  // namespace loom

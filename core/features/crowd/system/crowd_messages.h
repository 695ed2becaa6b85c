// What the requester of a crowd records. The enumerations are append only: their numbers are stored.
#pragma once

#include <cstdint>

#include "core/systems/system_messages.h"

namespace loom {

// The comments say what a ruleApplied holds: its subject (task), `a` (node), `b`, and after the semicolon the amounts before it.
//
// An item is shown by the computeBegin of an attempt on a person's node. One of the rules from `answered` to `withdrawn` precedes
// the end of the attempt, unless the failure plan ends it. An attempt that answers commits if its item is decided by it; else it
// ends as a vote, with resultChecked and computeStopped. So does the guess of the models, which is one attempt on a machine.
enum class CrowdRule : std::uint16_t {
    arrived,     // node. People without hours are there from time 0, and have no such record
    left,        // node. Also after a ban, and when your answers end
    leased,      // first task, node, b how many items. It lasts until leaseEnded or leaseRanOut of that node
    leaseEnded,  // node, b items that were never shown and are issued again

    answered,     // task, node, b label; pay. Also of gold items
    handedBack,   // task, node
    timeUp,       // task, node: `timeLimit`
    leaseRanOut,  // task, node, b items that are issued again
    withdrawn,    // task, node: it was decided meanwhile, or the job is done
    awaitsYou,    // task, node: you have no recorded answer to it, and leave. It has no attempt

    guessed,    // task, machine, b label of the surest model or kNoLabel; confidence, threshold. It goes on to people
    unguessed,  // task: no machine could run the models, and it goes on to people
    askedMore,  // task, b how many further answers it needs now; answers so far
    tied,       // task; answers so far. One more is asked
    referred,   // task; answers so far. An expert is asked

    // Decisions: task, the node that spoke last or none, b label. The amounts from `byCount` to `byBudget` are the answers of
    // people that name the label, all their answers that count, and a third where it is given.
    byModel,  // confidence, threshold
    byCount,
    byQuorum,
    byLead,       // the lead
    byPosterior,  // the posterior
    byPoints,     // the points
    byTrust,      // the person's confirmed answers in a row
    byExpert,
    byScript,
    byCap,       // `most` is reached
    byLack,      // nobody is left who may answer it
    byBudget,    // the budget pays for no further answer
    byFallback,  // confidence. No person's answer can be had, so the model's guess stands
    unlabelled,  // b kNoLabel; 1 if for lack of money, else 0. Nobody has said anything of it, and nobody will

    bonusPaid,   // task, node; bonus
    admitted,    // node; gold items right, gold items answered
    turnedAway,  // the same: the screening is failed, and the person is asked no more
    banned,      // the same. With CrowdSettings::discards the person's answers count no more
    reopened,    // task, node of the banned person: its decision is void, and another follows
};

[[nodiscard]] constexpr bool isDecision(CrowdRule rule) { return rule >= CrowdRule::byModel && rule <= CrowdRule::unlabelled; }

enum class CrowdGauge : std::uint16_t { present, undecided, spent };

SystemTexts crowdTexts();

}  // namespace loom

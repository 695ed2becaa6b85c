// What the requester of a crowd knows while the run goes on. It holds no truth but that of gold items.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "sim/features/crowd/driver/crowd_prior.h"

namespace loom {

struct BoardVote {
    std::uint32_t person = 0;
    Label label = 0;
    std::int8_t agreement = 0;  // as it counts in the person's reputation: 1 right, -1 wrong
    bool settled = false;       // a decision has gone into the person's streak, and any bonus is paid
};

struct BoardItem {
    std::vector<BoardVote> votes;  // the votes that count, in the order in which they came
    std::uint32_t out = 0;         // leases that hold it and have not answered it
    bool guessed = false;          // the models have seen it: CrowdPlan::guessOf()
};

struct PersonStanding {
    std::uint32_t answers = 0;
    std::uint32_t right = 0, wrong = 0;  // on gold items, and against the other answers to an item
    std::uint32_t known = 0, knownRight = 0;
    std::uint32_t streak = 0;  // answers in a row that were confirmed
};

struct ClassScore {
    Label label = 0;
    double score = 0;
    std::uint32_t people = 0;  // people who chose the class
};

struct ItemBelief {
    Label label = 0;
    double posterior = 0;
    bool tied = false;  // with a class that as many people name
};

// The plan must outlive it.
struct CrowdBoard {
    explicit CrowdBoard(const CrowdPlan& of) : plan(of), items(of.items()), people(of.people.size()) {}

    // The estimate of a person's accuracy.
    [[nodiscard]] double reputation(std::uint32_t person) const {
        return prior().after(people[person].right, people[person].wrong);
    }
    [[nodiscard]] BetaPrior prior() const { return plan.settings.prior ? BetaPrior{*plan.settings.prior} : moments.prior(); }
    // An answer was found right (1), wrong (-1) or neither (0), in place of what was found `before`.
    void credit(std::uint32_t person, int found, int before = 0);
    // Each answer to the item is right or wrong as most of the other answers have it. Were it compared with a result that it has
    // helped to make, reputations would rise by themselves.
    void compareVotes(std::uint32_t item);
    // The classes that are named, most votes first; of equal ones that which more people name, then the first class. The guess of
    // each model counts `modelWeight`.
    [[nodiscard]] std::vector<ClassScore> tally(std::uint32_t item, double modelWeight) const;
    // The likeliest class by Bayes' rule, with reputations as accuracies, wrong answers spread evenly, and classes equally
    // likely. The guesses of the models count, with their confidence, if `withModels`.
    [[nodiscard]] ItemBelief belief(std::uint32_t item, bool withModels) const;

    // What an answer of the person may come to, with bonus and fee.
    [[nodiscard]] double priceOf(std::uint32_t person) const {
        return withFee(plan.people[person].traits.pay + plan.settings.bonus);
    }
    [[nodiscard]] double withFee(double amount) const { return amount * (1 + plan.settings.fee); }
    [[nodiscard]] bool affords(double price) const;

    const CrowdPlan& plan;
    std::vector<BoardItem> items;        // the items of the job
    std::vector<PersonStanding> people;  // indexed like CrowdPlan::people
    CrowdMoments moments;                // the moments of `people`
    double spent = 0;                    // includes the fee
    double pledged = 0;                  // `spent`, plus what leases and bonuses may still cost
    Time now;
};

}  // namespace loom

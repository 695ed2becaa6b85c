// How the answers of a job fall to people who work all the time, for the formulas of a crowd.
#pragma once

#include <span>
#include <vector>

#include "core/features/crowd/model/person.h"
#include "core/features/crowd/system/crowd_settings.h"

namespace loom {

struct CrowdShare {
    const Person* person = nullptr;
    bool replays = false;  // gives recorded answers, and so never walks away
    double most = 0;       // answers: one to each item that the person can answer
    double answers = 0;    // the person's share, set by shareAnswers()
};

// Each gets a first batch, and further answers in proportion to their pace, up to `most`. `length` is that of the mean item.
// Returns the seconds until the last is done, with hours taken as their share of the week.
double shareAnswers(std::vector<CrowdShare>& people, double answers, double length, const CrowdSettings& settings);

// s; the expected end of a job that would take `seconds` if all its people were busy to the last moment, as shareAnswers() has
// it. Everybody begins a lease at once, and the other leases begin at an even rate. They are independent: each takes a lognormal
// time, and one that is walked away from runs out and is issued again.
double endOfLastLease(std::span<const CrowdShare> people, double seconds, double length, const CrowdSettings& settings);

}  // namespace loom

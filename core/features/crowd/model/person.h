// Somebody who answers items: how well, how fast, for how much and at what hours. See
// resources/manual/explanations/crowd-workers.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/features/crowd/model/person_hours.h"

namespace loom {

// In the order of personRegistry().
enum class PersonKind : std::uint8_t { normal, expert, sloppy, spammer, adversary, you };

struct Person {
    PersonKind kind = PersonKind::normal;
    // The key of this person's random draws; it comes from the name, so that others can join without changing them.
    std::uint64_t key = 0;

    // Chances of being right on an item of difficulty 0. Without `accuracy`, the kind and the number of classes decide.
    std::optional<double> accuracy = {};
    std::optional<double> specificity = {};  // replaces `accuracy` on items of the first class
    std::optional<double> sensitivity = {};  // replaces `accuracy` on items of the other classes
    double bias = 0;                         // chance of naming the class `favourite` whatever the item is
    std::uint32_t favourite = 0;             // taken modulo the number of classes

    double time = 30;     // s, median of the first answer to an item of length 1
    double sigma = 0;     // standard deviation of the logarithm of an answer's time
    double learning = 0;  // b: the nth answer takes n^-b of the time of the first
    double fresh = 0;     // s of work without a break before tiring begins
    double tiring = 0;    // accuracy lost with every 10 answers from then on
    double tiredBy = 0;   // the most accuracy that is lost
    double abandon = 0;   // probability of silently abandoning an item
    double pay = 0;       // pay per answer, without the platform's fee

    PersonHours hours = {};
};

// The kinds of people. All have the same parameters, with defaults of their own: `expert[pay=2,hours=9:00-17:00]`.
const std::vector<RegistryEntry>& personRegistry();
// Errors name the parameter.
Result<Person> makePerson(std::string_view name, const Spec& spec);

}  // namespace loom

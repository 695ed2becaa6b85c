#include "core/features/crowd/model/people_draw.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "core/base/param_defs.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/features/crowd/model/person.h"

namespace loom {
namespace {

// By PersonKind, without `you`. The usual mix and its variety are assumptions.
constexpr std::size_t kDrawnKinds = 5;
using KindShares = std::array<double, kDrawnKinds>;
constexpr KindShares kUsualMix{0.6, 0.1, 0.2, 0.09, 0.01};
constexpr std::array<const char*, kDrawnKinds> kShareParams{"", "experts", "sloppy", "spammers", "adversaries"};
constexpr double kUsualVariety = 0.3;

constexpr double kMaxDrawnPeople = 99'998;  // with `you` and the machine, as many nodes as a platform can have
constexpr int kTraitDigits = 4;
constexpr std::array<const char*, 3> kSkillTraits{"accuracy", "specificity", "sensitivity"};

bool isAmongTraits(std::string_view trait, std::initializer_list<std::string_view> traits) {
    return ranges::find(traits, trait) != traits.end();
}

bool statesSkill(const Params& params) {
    return ranges::any_of(kSkillTraits, [&](const char* trait) { return params.has(trait); });
}

// The kinds without a stated share divide the rest as in `usual`.
Result<KindShares> sharesOfKinds(const Params& params, const KindShares& usual) {
    double stated = 0, open = 0;
    for (std::size_t k = 0; k < kDrawnKinds; ++k) {
        if (params.has(kShareParams[k]))
            stated += params.number(kShareParams[k]);
        else
            open += usual[k];
    }
    if (stated > 1 + 1e-9)
        return failure("crowd: the shares of experts, sloppy, spammers and adversaries add up to %1, more than 1",
                       {formatNumber(stated)});
    KindShares shares{};
    for (std::size_t k = 0; k < kDrawnKinds; ++k)
        shares[k] = params.has(kShareParams[k]) ? params.number(kShareParams[k]) : usual[k] / open * std::max(0.0, 1 - stated);
    return shares;
}

// What all people of one kind have in common.
struct KindOfCrowd {
    Spec traits;
    Person person;
};

Result<KindOfCrowd> kindOfCrowd(const Params& params, PersonKind kind, bool alike, std::size_t people) {
    const RegistryEntry& entry = personRegistry()[static_cast<std::size_t>(kind)];
    Spec traits{entry.name, {}};
    const auto take = [&](const std::string& param, const std::string& trait) {
        if (params.has(param) && !params.text(param).empty()) traits.set(trait, params.text(param));
    };
    for (const ParamDef& trait : entry.params) {
        if (alike && isAmongTraits(trait.name, {"learning", "tiring", "abandon"})) traits.set(trait.name, "0");
        if (kind == PersonKind::normal || !isAmongTraits(trait.name, {"accuracy", "specificity", "sensitivity", "bias"}))
            take(trait.name, trait.name);
    }
    if (params.has("time") || params.has("pay")) {
        const Person own = *makePerson({}, {entry.name, {}}), normal = *makePerson({}, {personRegistry().front().name, {}});
        for (const auto& [trait, ratio] : {std::pair("time", own.time / normal.time), {"pay", own.pay / normal.pay}})
            if (params.has(trait) && ratio != 1) traits.set(trait, formatNumber(params.number(trait) * ratio));
    }
    if (kind == PersonKind::expert) take("expertAccuracy", "accuracy");
    if (kind == PersonKind::expert) take("expertPay", "pay");
    if (kind == PersonKind::spammer) take("spammerBias", "bias");
    if (kind == PersonKind::spammer) take("spammerTime", "time");
    if (params.has("arrivals")) {
        const double visits = params.number("arrivals") * 24 / static_cast<double>(people);
        const double most = ranges::find(entry.params, "visits", &ParamDef::name)->high;
        if (visits == 0 || visits > most)
            return failure("crowd: 'arrivals' must be above 0 and at most %1 for each of the people", {formatNumber(most / 24)});
        traits.set("visits", formatNumber(visits));
    }
    Result<Person> person = makePerson({}, traits);
    if (!person) return person.error();
    return KindOfCrowd{std::move(traits), std::move(*person)};
}

double withinRangeOf(std::string_view trait, double value) {
    const ParamDef& param = *ranges::find(personRegistry().front().params, trait, &ParamDef::name);
    return std::clamp(value, param.low, param.high * 0.999);  // the margin keeps the value in range after rounding
}

Spec variedTraits(const KindOfCrowd& kind, double spread, double variety, RandomStream random) {
    Spec traits = kind.traits;
    const Person& usual = kind.person;
    const std::array<std::optional<double>, 3> skills{usual.accuracy, usual.specificity, usual.sensitivity};
    for (std::size_t s = 0; s < skills.size(); ++s) {
        const double odds = portable(random.logNormal(0, spread));
        if (spread > 0 && skills[s])
            traits.set(kSkillTraits[s], formatNumber(*skills[s] * odds / (*skills[s] * odds + 1 - *skills[s]), kTraitDigits));
    }
    for (const auto& [trait, value] : {std::pair("time", usual.time), {"learning", usual.learning}, {"tiring", usual.tiring}}) {
        const double factor = portable(random.logNormal(0, variety));
        if (variety > 0 && value > 0) traits.set(trait, formatNumber(withinRangeOf(trait, value * factor), kTraitDigits));
    }
    return traits;
}

// The kind that is furthest behind its share, so that the shares hold as well as they can for every number of people.
std::size_t nextKind(const KindShares& shares, KindShares& owed) {
    for (std::size_t k = 0; k < kDrawnKinds; ++k) owed[k] += shares[k];
    const auto most = std::ranges::max_element(owed);
    *most -= 1;
    return static_cast<std::size_t>(most - owed.begin());
}

std::string hoursOfShift(std::size_t person, std::size_t shifts) {
    const auto at = [&](std::size_t shift) {
        return formatTimeOfDay(kSecondsInDay * static_cast<double>(shift) / static_cast<double>(shifts));
    };
    return at(person % shifts) + "-" + at(person % shifts + 1);
}

Result<std::vector<NamedPerson>> peopleCalled(std::span<const std::string> names, const Params& params, std::uint64_t seed,
                                              bool alike) {
    const auto shifts = static_cast<std::size_t>(params.integer("shifts"));
    if (shifts > 1 && !params.text("hours").empty()) return failure("crowd: give 'shifts' or 'hours', not both");
    if (params.has("arrivals") && params.has("visits")) return failure("crowd: give 'arrivals' or 'visits', not both");
    const Result<KindShares> shares = sharesOfKinds(params, alike ? KindShares{1} : kUsualMix);
    if (!shares) return shares.error();
    std::vector<KindOfCrowd> kinds;
    for (std::size_t k = 0; k < kDrawnKinds; ++k) {
        Result<KindOfCrowd> kind = kindOfCrowd(params, static_cast<PersonKind>(k), alike, std::max<std::size_t>(1, names.size()));
        if (!kind) return kind.error();
        kinds.push_back(std::move(*kind));
    }
    const double variety = params.has("variety") ? params.number("variety") : alike ? 0 : kUsualVariety;
    std::vector<NamedPerson> people;
    KindShares owed{};
    for (std::size_t p = 0; p < names.size(); ++p) {
        Spec traits = variedTraits(kinds[nextKind(*shares, owed)], params.number("spread"), variety, {seed, Purpose::people, p});
        if (shifts > 1) traits.set("hours", hoursOfShift(p, shifts));
        people.push_back({names[p], std::move(traits)});
    }
    if (params.boolean("you")) people.push_back({nameBeside(people, "you"), {"you", {}}});
    return people;
}

}  // namespace

std::string nameBeside(const std::vector<NamedPerson>& people, std::string name) {
    while (ranges::find(people, name, &NamedPerson::name) != people.end()) name += '_';
    return name;
}

std::vector<ParamDef> peopleParams() {
    std::vector<ParamDef> params{
        integerParam("people", "20", 0, kMaxDrawnPeople,
                     "number of people; a label set brings its own workers unless this or a skill is given"),
        numberParam("accuracy", "", 0, 1, "gives everyone this accuracy, with no learning, fatigue or abandoned items"),
        numberParam("spread", "0", 0, 5, "standard deviation of the log-odds of accuracy between people of one kind"),
        numberParam("variety", "", 0, 2,
                    "standard deviation of the logarithms of time, learning and fatigue between people; 0.3 in the mix"),
        numberParam("experts", "", 0, 1, "share of experts; 10% in the mix"),
        numberParam("sloppy", "", 0, 1, "share of sloppy people; 20% in the mix"),
        numberParam("spammers", "", 0, 1, "share of spammers; 9% in the mix"),
        numberParam("adversaries", "", 0, 1, "share of adversaries; 1% in the mix"),
        numberParam("expertAccuracy", "", 0, 1, "accuracy of an expert; 0.95 unless given"),
        numberParam("expertPay", "", 0, 1e6, "pay for an expert's answer; five times the pay unless given"),
        numberParam("spammerBias", "", 0, 1, "chance that a spammer names the favourite class instead of a random one"),
        quantityParam("spammerTime", "", Dimension::time, 1e-3, kSecondsInDay,
                      "median time of a spammer's answer, s; half the time unless given"),
        booleanParam("you", false, "adds the person at the keyboard"),
        integerParam("shifts", "1", 1, 24, "number of equal shifts per day, from midnight; people are assigned in turn"),
        numberParam("arrivals", "", 0, 1e9, "visits per hour of all people together, in place of visits"),
    };
    for (ParamDef trait : personRegistry().front().params) {
        trait.defaultValue.clear();
        if (trait.name != "accuracy") params.push_back(std::move(trait));
    }
    return params;
}

bool statesWhoAnswers(const Spec& crowd) {
    const auto states = [&](const char* param) { return crowd.find(param) != nullptr; };
    return states("people") || states("spread") || ranges::any_of(kSkillTraits, states) || ranges::any_of(kShareParams, states);
}

Result<std::vector<NamedPerson>> drawPeople(const Params& params, std::uint64_t seed) {
    std::vector<std::string> names;
    for (std::int64_t p = 1; p <= params.integer("people"); ++p) names.push_back("p" + std::to_string(p));
    if (names.empty() && !params.boolean("you")) return failure("crowd: 'people' may be 0 only with you=true");
    return peopleCalled(names, params, seed, statesSkill(params));
}

Result<std::vector<NamedPerson>> recordedPeople(const Params& params, std::uint64_t seed, const std::vector<std::string>& names) {
    return peopleCalled(names, params, seed, true);
}

}  // namespace loom

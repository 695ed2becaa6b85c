#include "core/features/crowd/model/person.h"

#include <array>
#include <string>
#include <utility>

#include "core/base/hash.h"
#include "core/base/param_defs.h"

namespace loom {
namespace {

constexpr double kLongestPersonTime = 365 * kSecondsInDay;

// All numbers are assumptions; none was measured on people.
struct PersonKindRow {
    const char* name;
    const char* description;
    const char* accuracy;
    const char* time;
    const char* pay;
    bool isSteady = false;  // neither learns, tires nor walks away
};

constexpr std::array<PersonKindRow, 6> kPersonKinds{{
    {"normal", "right four times in five", "0.8", "30s", "0.05"},
    {"expert", "seldom wrong, and paid five times as much", "0.95", "30s", "0.25"},
    {"sloppy", "quick, and right two times in three", "0.65", "20s", "0.05"},
    {"spammer", "answers quickly without looking at the item", "", "15s", "0.05", true},
    {"adversary", "gives wrong answers on purpose", "", "30s", "0.05"},
    {"you", "whoever sits at the keyboard; the answers are recorded in the scenario", "0.95", "3s", "0.05", true},
}};

std::vector<ParamDef> personParams(const PersonKindRow& kind) {
    const auto duration = [](const char* name, const char* value, double low, const char* help) {
        return quantityParam(name, value, Dimension::time, low, kLongestPersonTime, help);
    };
    return {
        numberParam("accuracy", kind.accuracy, 0, 1, "chance of a right answer to an item of difficulty 0"),
        numberParam("specificity", "", 0, 1, "accuracy on items of the first class"),
        numberParam("sensitivity", "", 0, 1, "accuracy on items of all classes but the first"),
        numberParam("bias", "0", 0, 1, "chance of naming the favourite class whatever the item is"),
        integerParam("favourite", "0", 0, 65'534, "the favourite class, counted from 0"),
        duration("time", kind.time, 1e-3, "median time of the first answer, s"),
        numberParam("sigma", "0.8", 0, 3, "standard deviation of the logarithm of an answer's time"),
        numberParam("learning", kind.isSteady ? "0" : "0.15", 0, 1, "b: the nth answer takes n^-b of the time of the first"),
        duration("fresh", "60min", 0, "work without a break before fatigue begins, s"),
        numberParam("tiring", kind.isSteady ? "0" : "0.005", 0, 1, "accuracy lost with every 10 answers when tired"),
        numberParam("tiredBy", "0.1", 0, 1, "maximum accuracy lost to fatigue"),
        numberParam("abandon", kind.isSteady ? "0" : "0.03", 0, 1, "chance of abandoning an item"),
        numberParam("pay", kind.pay, 0, 1e6, "pay for an answer, without the platform's fee"),
        textParam("hours", "", "hours of work, such as 9:00-17:00 or 8-12;13-17; empty = all day"),
        textParam("days", "", "days of work, such as Mon-Fri or Sat;Sun; empty = every day"),
        numberParam("visits", "0", 0, 1440, "visits per day, at random times; 0 = there throughout the hours"),
        duration("stay", "20min", 1, "median length of a visit, s"),
        numberParam("staySigma", "1", 0, 3, "standard deviation of the logarithm of a visit's length"),
        numberParam("swing", "0.5", 0, 1, "share by which visits are more frequent at the peak, and rarer 12 hours later"),
        textParam("peak", "14:00", "time of day with the most visits"),
    };
}

Result<PersonHours> personHoursOf(const Params& params) {
    Result<std::vector<WeeklyShift>> shifts = parseShifts(params.text("hours"), params.text("days"));
    if (!shifts) return shifts.error();
    const Result<double> peak = parseTimeOfDay(params.text("peak"));
    if (!peak) return failure("parameter 'peak': %1", {peak.error().cause});
    return PersonHours{.shifts = std::move(*shifts),
                       .visits = params.number("visits"),
                       .swing = params.number("swing"),
                       .peak = *peak,
                       .stay = params.number("stay"),
                       .staySigma = params.number("staySigma")};
}

}  // namespace

const std::vector<RegistryEntry>& personRegistry() {
    static const std::vector<RegistryEntry> table = [] {
        std::vector<RegistryEntry> entries;
        entries.reserve(std::size(kPersonKinds));
        for (const PersonKindRow& kind : kPersonKinds) entries.push_back({kind.name, kind.description, "", personParams(kind)});
        return entries;
    }();
    return table;
}

Result<Person> makePerson(std::string_view name, const Spec& spec) {
    const Result<const RegistryEntry*> entry = findEntry(personRegistry(), spec.name, Message("kind of person"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(spec, **entry);
    if (!params) return params.error();
    Result<PersonHours> hours = personHoursOf(*params);
    if (!hours) return failure("%1: %2", {(*entry)->name, hours.error().cause});
    const auto stated = [&](const char* key) { return params->has(key) ? std::optional(params->number(key)) : std::nullopt; };
    Hasher key;
    key.add(name);
    return Person{.kind = static_cast<PersonKind>(*entry - personRegistry().data()),
                  .key = key.value(),
                  .accuracy = stated("accuracy"),
                  .specificity = stated("specificity"),
                  .sensitivity = stated("sensitivity"),
                  .bias = params->number("bias"),
                  .favourite = static_cast<std::uint32_t>(params->integer("favourite")),
                  .time = params->number("time"),
                  .sigma = params->number("sigma"),
                  .learning = params->number("learning"),
                  .fresh = params->number("fresh"),
                  .tiring = params->number("tiring"),
                  .tiredBy = params->number("tiredBy"),
                  .abandon = params->number("abandon"),
                  .pay = params->number("pay"),
                  .hours = std::move(*hours)};
}

}  // namespace loom

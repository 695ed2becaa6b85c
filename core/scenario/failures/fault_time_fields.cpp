#include "core/scenario/failures/fault_time_fields.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/wall_time.h"
#include "core/io/fields/json_values.h"
#include "core/model/laws/reliability.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_distribution.h"

namespace loom {

namespace {

constexpr double kFaultYear = 365.25 * kSecondsInDay;
constexpr double kInstantRepair = 1e-9;  // s; 0 means never

constexpr const char* kFaultMomentSchema = R"json({
    "description": "a time from the beginning, or what the clock shows: \"02:00\", \"Tue 02:00\", \"2026-03-03 02:00\"",
    "anyOf": [{"$ref": "#/$defs/time"}, {"type": "string", "pattern": "^\\s*([Mm]on|[Tt]ue|[Ww]ed|[Tt]hu|[Ff]ri|[Ss]at|[Ss]un)"}]})json";
constexpr const char* kFaultMeanSchema = R"({
    "description": "a time, or a distribution with its size: \"weibull[shape=0.7,mean=24h]\", \"lognormal[median=1h]\"",
    "anyOf": [{"$ref": "#/$defs/time"}, {"type": "string", "pattern": "\\[.*\\]"}]})";

double uptimeOfYearlyRate(double share) { return -kFaultYear / std::log1p(-share); }

std::string faultTextOf(const FieldDef& field) {
    return field.givenText() != nullptr ? plainTyped(*field.givenText()) : std::string();
}

std::optional<std::string> takeFaultArgument(Spec& spec, const char* key) {
    const std::string* found = spec.find(key);
    if (found == nullptr) return std::nullopt;
    std::string value = *found;
    ranges::erase_if(spec.arguments, [&](const auto& argument) { return sameWord(argument.first, key); });
    return value;
}

// Extracts the mean from a text such as "weibull[shape=0.7,mean=24h]" or "lognormal[median=1h]", and leaves the shape.
Result<double> takeFaultMean(Spec& spec) {
    if (const std::optional<std::string> variation =
            sameWord(spec.name, "lognormal") ? takeFaultArgument(spec, "cv") : std::nullopt) {
        Result<double> cv = parseQuantity(*variation, Dimension::number);
        if (!cv) return cv;
        spec.set("sigma", exactNumber(laws::LogNormal::fromMean(1, *cv).sigma));
    }
    const char* other = sameWord(spec.name, "weibull") ? "scale" : sameWord(spec.name, "lognormal") ? "median" : "mean";
    const std::optional<std::string> mean = takeFaultArgument(spec, "mean"), scale = takeFaultArgument(spec, other);
    Result<Spec> shape = asRegistered(spec, faultDistributionRegistry(), Message("distribution"));
    if (!shape) return shape.error();
    spec = std::move(*shape);
    if (mean.has_value() == scale.has_value()) return failure("needs one size, such as \"%1[%2=24h]\"", {spec.name, other});
    Result<double> size = parseQuantity(mean ? *mean : scale.value_or(""), Dimension::time);
    if (size && scale) *size /= FaultDistribution(spec, 1).scale();
    return size;
}

bool givesFaultShape(const FieldDef& field) { return faultTextOf(field).find('[') != std::string::npos; }

// Reads a mean and its shape from one text.
Status readShapedMean(const Json& value, double& mean, Spec& shape) {
    std::string text;
    if (Status read = readText(value, text); !read) return read;
    Result<Spec> written = parseSpec(text);
    const Result<double> size = written ? takeFaultMean(*written) : written.error();
    if (!size) return failure(size.error().cause);
    if (!std::isfinite(*size)) return failure("is too long");
    mean = *size;
    shape = std::move(*written);
    return Done{};
}

// A time, or a distribution that also gives the shape.
void declareFaultMean(FieldDef field, double& mean, Spec& shape) {
    const auto read = [&](const Json& value) { return readShapedMean(value, mean, shape); };
    if (givesFaultShape(field)) field.readBy(read);
    field.schema(kFaultMeanSchema, "faultMean").seconds(mean);
}

// `mean` is the key beside it that may have given the shape.
void declareFaultShape(FieldDef field, const Text& title, Spec& shape, std::string_view mean, bool isGivenByMean, bool isUsed) {
    if (isGivenByMean && field.given() != nullptr) field.fail(Message("is already given by '%1'", {mean}));
    field.writtenIf(isUsed && shape != FaultDistributions().up)
        .registry(faultDistributionRegistry)
        .slider(title)
        .slidersIf(isUsed)
        .spec(shape);
    settleFaultSpec(field, shape, faultDistributionRegistry());
}

void describeFaultShapes(Fields& f, FaultDistributions& shapes, const char* upKey, const char* downKey, bool areUsed) {
    const auto hasShape = [&](const char* key) {
        std::string text;
        return f.has(key) && readText(*f.find(key), text) && plainTyped(text).find('[') != std::string::npos;
    };
    declareFaultShape(
        f.key("uptime",
              "distribution of the time to the fault: exponential (default), weibull[shape=0.7], lognormal[sigma=1.2] or fixed")
            .since(kWithFailures),
        Text("uptime"), shapes.up, upKey, hasShape(upKey), areUsed);
    declareFaultShape(f.key("downtime", "distribution of the fault's duration, written like 'uptime'").since(kWithFailures),
                      Text("downtime"), shapes.down, downKey, hasShape(downKey), areUsed);
}

}  // namespace

double typicalUptime(FaultScope scope) {
    if (scope == FaultScope::disk) return uptimeOfYearlyRate(0.015);
    return (scope == FaultScope::node || scope == FaultScope::region ? 5 : 10) * kFaultYear;
}

double typicalDowntime(FaultScope scope) {
    return scope == FaultScope::region ? 4 * 3600.0 : 3600 / FaultDistribution(Spec{"lognormal", {}}, 1).scale();
}

Result<Time> clockMoment(const std::string& clock, std::optional<WallTime> begins) {
    const Result<WallTime> shown = parseWallTime(clock);
    if (!shown) return shown.error();
    const WallTime zero = begins.value_or(WallTime());
    if (shown->dated) {
        if (!zero.dated) return failure("a date needs the date on which the run begins: \"begins\": \"2026-03-02 00:00\", say");
        if (shown->seconds < zero.seconds) return failure("is before the run begins, at %1", {formatWallTime(zero)});
        return Time::fromSeconds(shown->seconds - zero.seconds);
    }
    const bool daily = parseTimeOfDay(clock).ok();
    const double later = daily ? shown->secondsOfDay() - zero.secondsOfDay() : shown->secondsOfWeek() - zero.secondsOfWeek();
    return Time::fromSeconds(later >= 0 ? later : later + (daily ? 1 : 7) * kSecondsInDay);
}

void settleFaultSpec(const FieldDef& field, Spec& spec, const std::vector<RegistryEntry>& table) {
    if (field.given() == nullptr) return;
    Result<Spec> registered = asRegistered(spec, table, Message("distribution"));
    if (!registered) return field.fail(registered.error().cause);
    spec = std::move(*registered);
}

void declareFaultStart(FieldDef field, Time& at, FaultMoment& moment) {
    // A text that can be a duration is one: "1:30:00" is an hour and a half after the start.
    if (const std::string text = faultTextOf(field);
        !text.empty() && !parseQuantity(text, Dimension::time) && parseWallTime(text)) {
        moment.clock = text;
        const Result<Time> fromMidnight = clockMoment(text, std::nullopt);
        at = fromMidnight ? *fromMidnight : Time::zero();
    } else if (field.schema(kFaultMomentSchema, "faultMoment").writtenAs(moment.clock).slider(Text("start time")).time(at)) {
        moment.clock.clear();
    }
}

void declareFaultRepeat(Fields& f, FaultMoment& moment, Time length, const char* lengthKey, bool hasSlider) {
    const NumberRange gaps{Dimension::time, std::max(kShortestFaultGap, length.seconds()),
                           std::max(kAnyTime.high, length.seconds())};
    f.key("repeat", "period with which the fault repeats, from start to start")
        .since(kWithFailures)
        .slider(Text("repeats every"), gaps)
        .slidersIf(hasSlider && !length.isNever())
        .seconds(moment.repeat, kShortestFaultGap, kLongestFaultTime);
    if (moment.repeat > 0 && length > Time::fromSeconds(moment.repeat))
        f.fail("repeat", Message("needs a '%1' that is no longer than it", {lengthKey}));
}

void declareSpellDuration(FieldDef field, const FaultSpellMembers& spell, const NumberRange& lengths) {
    const auto read = [&](const Json& value) {
        double mean = 0;
        Status status = readShapedMean(value, mean, spell.distributions.down);
        spell.duration = Time::fromSeconds(mean);
        return status;
    };
    if (givesFaultShape(field)) field.readBy(read);
    field.byDefault(Time::never())
        .schema(kFaultMeanSchema, "faultMean")
        .slider(Text("duration", "slider"), lengths)
        .time(spell.duration);
}

// Only a fault with a duration can recur, either periodically or at random.
void describeSpellRecurrence(Fields& f, const FaultSpellMembers& spell) {
    declareFaultRepeat(f, spell.moment, spell.duration, "duration", spell.every == 0);
    declareFaultMean(f.key("every", "mean random time from the end of one fault to the next")
                         .since(kWithFailures)
                         .slider(Text("mean interval"), {Dimension::time, kShortestFaultGap, kAnyTime.high})
                         .slidersIf(!spell.duration.isNever() && spell.moment.repeat == 0),
                     spell.every, spell.distributions.up);
    describeFaultShapes(f, spell.distributions, "every", "duration", spell.every > 0);
    if (!f.has("every")) {
        if (spell.distributions != FaultDistributions{})
            f.fail("every", Message("is missing: distributions are for what comes at random"));
        return;
    }
    if (spell.every < kShortestFaultGap) f.fail("every", Message("must be at least 1 us"));
    if (spell.moment.repeat > 0)
        f.fail("repeat", Message("cannot be combined with 'every': it comes either at fixed times or at random"));
    if (spell.duration.isNever()) f.fail("duration", Message("is missing: give the mean duration"));
}

void describeFaultMeans(Fields& f, FaultScope scope, double& toFailure, double& toRepair, FaultDistributions& distributions) {
    f.schemaNeedsOneOf({"mttf", "afr"});
    double share = 0;
    f.key("afr", "annual failure rate, instead of mttf").insteadOf("mttf").quantity(share, Dimension::number, 1e-9, 0.999999);
    if (f.has("afr") && f.has("mttf")) f.fail("afr", Message("says the same as 'mttf'; give one of them"));
    if (!f.has("afr")) f.require("mttf");
    FieldDef up = f.key("mttf", "mean time to failure");
    if (share > 0 || sameWord(faultTextOf(up), "typical"))
        toFailure = share > 0 ? uptimeOfYearlyRate(share) : typicalUptime(scope);
    else
        declareFaultMean(up.alwaysWritten().orWord("typical").slider(Text("mean time to failure"), {Dimension::time, 1e-9, 1e12}),
                         toFailure, distributions.up);
    if (toFailure == 0) f.fail("mttf", Message("must be positive"));
    FieldDef down = f.key("mttr", "mean time to repair; 0 or absent: never");
    if (const bool isTypical = sameWord(faultTextOf(down), "typical"); isTypical || sameWord(faultTextOf(down), "instant")) {
        toRepair = isTypical ? typicalDowntime(scope) : kInstantRepair;
        distributions.down = Spec{isTypical ? "lognormal" : "fixed", {}};
    } else {
        declareFaultMean(down.orWord("typical").orWord("instant").slider(Text("mean time to repair"), kPositiveTime), toRepair,
                         distributions.down);
    }
    describeFaultShapes(f, distributions, "mttf", "mttr", true);
}

}  // namespace loom

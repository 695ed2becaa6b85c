#include "core/features/formats/simgrid/simgrid_profiles.h"

#include <algorithm>
#include <cmath>

#include "core/io/archive/input_file.h"
#include "core/io/text/recognise.h"
#include "core/io/text/lines.h"

namespace loom::simgrid {

namespace {

constexpr double kLatestChange = 1e15;  // s

std::optional<double> numberOf(std::string_view word) {
    const std::optional<double> value = parseExactly<double>(word);
    return value && std::abs(*value) < 1e24 ? value : std::nullopt;
}

bool isComment(std::string_view word) { return word[0] == '#' || word[0] == '%'; }

// "time value" lines, LOOPAFTER (from the last point to the start of the next repetition) and PERIODICITY (from start to start);
// blank lines and comments are skipped. `period` is what stands beside the text instead of in it; not positive: nothing
// (LegacyUpdateCb in SimGrid 3.32's ProfileBuilder.cpp).
Result<Profile> parseProfile(std::string_view text, double period = -1) {
    Profile profile;
    std::size_t line = 0;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        const std::vector<std::string_view> fields = words(text.substr(0, end), 4);
        text.remove_prefix(std::min(end + 1, text.size()));
        ++line;
        if (fields.empty() || isComment(fields[0])) continue;
        const Message where = Message("line %1: ", {line});
        if (fields[0] == "STOCHASTIC") return failure("%1profiles drawn at random are not supported", {where});
        const bool two = fields.size() == 2 || (fields.size() > 2 && isComment(fields[2]));
        const std::optional<double> second = two ? numberOf(fields[1]) : std::nullopt;
        if (!second) return failure("%1expected 'time value', 'LOOPAFTER seconds' or 'PERIODICITY seconds'", {where});
        if (fields[0] == "LOOPAFTER" || fields[0] == "PERIODICITY") {
            if (*second < 0) return failure("%1a profile cannot repeat before it ends", {where});
            // A period of 0 repeats at once, as LOOPAFTER 0 does.
            if (fields[0] == "PERIODICITY" && *second > 0)
                period = *second;
            else
                profile.loopAfter = *second;
            continue;
        }
        const std::optional<double> time = numberOf(fields[0]);
        if (!time || *time < 0 || *time > kLatestChange)
            return failure("%1expected 'time value', 'LOOPAFTER seconds' or 'PERIODICITY seconds'", {where});
        if (!profile.points.empty() && *time < profile.points.back().time) return failure("%1times must not go back", {where});
        profile.points.push_back({*time, *second});
    }
    if (profile.points.empty()) return failure("the profile holds no point");
    if (period > 0) {
        if (profile.loopAfter > 0) return failure("a profile repeats by LOOPAFTER or by PERIODICITY, not by both");
        profile.loopAfter = period - profile.points.back().time;
        if (profile.loopAfter < 0) return failure("the period ends before the last point of the profile");
    }
    if (profile.loopAfter >= 0 && profile.points.back().time + profile.loopAfter <= 0)
        return failure("a profile that repeats must have a positive period");
    return profile;
}

// SimGrid turns a host or link off at any state that is not above zero; a speed, bandwidth or latency cannot be negative.
Status settleNegatives(Profile& profile, bool ofStates) {
    for (Profile::Point& point : profile.points) {
        if (point.value >= 0) continue;
        if (!ofStates) return failure("the values must not be negative");
        point.value = 0;
    }
    return Done{};
}

}  // namespace

Result<Profile> ProfileReader::readProfile(const XmlElement& element, const char* attribute) {
    const std::string name = element.text(attribute);
    Result<Profile> profile = profileFile(element, attribute);
    if (!profile) return profile;
    if (Status settled = settleNegatives(*profile, std::string_view(attribute) == "state_file"); !settled)
        return wrong(element, Message("%1 '%2': %3", {attribute, name, settled.error().cause}));
    return profile;
}

Result<Profile> ProfileReader::profileFile(const XmlElement& element, const char* attribute) {
    const std::string name = element.text(attribute);
    if (const auto known = files_.find(name); known != files_.end()) return known->second;
    if (known_.limits.profileBytes == 0) return wrong(element, Message("profile files are not read here"));
    const Result<std::string> text = readInputFile(besideFile(folder_, name), known_.limits.profileBytes - bytesRead_);
    if (!text) return wrong(element, Message("%1: %2", {attribute, text.error().message()}));
    bytesRead_ += text->size();
    Result<Profile> profile = parseProfile(*text);
    if (!profile) return wrong(element, Message("%1 '%2', %3", {attribute, name, profile.error().cause}));
    files_.emplace(name, *profile);
    return profile;
}

Status ProfileReader::readTrace(const XmlElement& element) {
    const std::string id = element.text("id");
    if (id.empty()) return wrong(element, Message("attribute 'id' is missing"));
    const bool inFile = states(element, "file");
    const std::string periodicity = element.text("periodicity", "-1");
    const std::optional<double> period = numberOf(periodicity);
    if (!period) return wrong(element, Message("periodicity must be a number of seconds, found '%1'", {periodicity}));
    Result<Profile> profile = inFile ? profileFile(element, "file") : parseProfile(element.content(), *period);
    if (!profile) return inFile ? profile.error() : wrong(element, profile.error().cause);
    if (inFile && *period > 0)
        attributes_.warn(Message("the periodicity of a <trace> whose points stand in a file is ignored, as in SimGrid"));
    if (!traces_.emplace(id, std::move(*profile)).second)
        attributes_.warn(Message("two traces are called '%1': the first one counts, as in SimGrid", {id}));
    return Done{};
}

Status ProfileReader::connectTrace(const XmlElement& element) {
    const auto trace = traces_.find(element.text("trace"));
    if (trace == traces_.end()) return wrong(element, Message("no trace is called '%1'", {element.text("trace")}));
    const std::string kind = element.text("kind", "HOST_AVAIL"), target = element.text("element");
    Profile profile = trace->second;
    if (Status settled = settleNegatives(profile, kind.ends_with("_AVAIL")); !settled)
        return wrong(element, Message("trace '%1': %2", {trace->first, settled.error().cause}));
    if (kind == "SPEED" || kind == "POWER" || kind == "HOST_AVAIL") {
        const auto host = known_.points.find(target);
        if (host == known_.points.end() || !host->second.vertex.isNode())
            return wrong(element, Message("no host is called '%1'", {target}));
        NodeInfo& node = known_.draft.node(host->second.vertex.index());
        (kind == "HOST_AVAIL" ? node.stateProfile : node.speedProfile) = std::move(profile);
        return Done{};
    }
    Profile LinkInfo::*place = kind == "BANDWIDTH"    ? &LinkInfo::bandwidthProfile
                               : kind == "LATENCY"    ? &LinkInfo::latencyProfile
                               : kind == "LINK_AVAIL" ? &LinkInfo::stateProfile
                                                      : nullptr;
    if (place == nullptr)
        return wrong(element, Message("kind '%1' is unknown; known: SPEED, HOST_AVAIL, BANDWIDTH, LATENCY, LINK_AVAIL", {kind}));
    if (const auto split = known_.splitLinks.find(target); split != known_.splitLinks.end()) {
        known_.draft.link(split->second.up).*place = profile;
        known_.draft.link(split->second.down).*place = std::move(profile);
        return Done{};
    }
    const auto row = known_.rows.find(target);
    if (row == known_.rows.end()) return wrong(element, Message("no link is called '%1'", {target}));
    known_.draft.link(row->second).*place = std::move(profile);
    return Done{};
}

}  // namespace loom::simgrid

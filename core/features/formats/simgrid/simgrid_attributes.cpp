#include "core/features/formats/simgrid/simgrid_attributes.h"

#include <algorithm>
#include <optional>

#include "core/base/join.h"
#include "core/base/trim.h"
#include "core/io/text/lines.h"

namespace loom::simgrid {

Error wrong(const XmlElement& element, const Message& what) {
    std::string who(element.name());
    if (const std::string* id = element.find("id")) who += " '" + *id + "'";
    return failureAt(element.place(), "%1: %2", {who, what});
}

Result<std::uint32_t> whole(const XmlElement& element, const char* attribute, std::uint32_t whenAbsent, std::uint32_t low,
                            std::uint32_t high) {
    const std::string* text = element.find(attribute);
    if (text == nullptr) return whenAbsent;
    const auto value = parseExactly<std::uint32_t>(*text);
    if (!value || *value < low || *value > high)
        return wrong(element, Message("%1 must be a whole number from %2 to %3, found '%4'", {attribute, low, high, *text}));
    return *value;
}

Result<CableKind> cableKind(const XmlElement& element, const char* attribute, std::string_view whenAbsent) {
    const std::string text = element.text(attribute, whenAbsent);
    if (text == "SHARED") return CableKind::shared;
    if (text == "FATPIPE") return CableKind::fatpipe;
    if (text == "SPLITDUPLEX" || text == "FULLDUPLEX") return CableKind::splitDuplex;
    return wrong(element, Message("%1 '%2' is not supported; known: SHARED, FATPIPE, SPLITDUPLEX", {attribute, text}));
}

Result<std::vector<std::uint32_t>> readRadical(const XmlElement& element, std::uint64_t maxHosts) {
    const std::string text = element.text("radical");
    std::vector<std::uint32_t> numbers;
    for (std::size_t at = 0; at <= text.size();) {
        const std::size_t end = std::min(text.find(',', at), text.size());
        const std::string_view item = std::string_view(text).substr(at, end - at);
        const std::size_t dash = item.find('-');
        const auto first = parseExactly<std::uint32_t>(trim(item.substr(0, dash)));
        const auto last = dash == std::string_view::npos ? first : parseExactly<std::uint32_t>(trim(item.substr(dash + 1)));
        if (!first || !last || *first > *last)
            return wrong(element, Message("radical '%1' must be a comma list of numbers and ranges a-b with a <= b", {text}));
        if (std::uint64_t{*last} - *first + 1 + numbers.size() > maxHosts)
            return wrong(element, Message("the radical names more than %1 hosts", {maxHosts}));
        for (std::uint32_t n = *first;; ++n) {
            numbers.push_back(n);
            if (n == *last) break;
        }
        at = end + 1;
    }
    return numbers;
}

Result<double> AttributeReader::quantity(const XmlElement& element, const char* attribute, SimgridUnit unit,
                                         std::string_view whenAbsent, bool mayBeZero) {
    const std::string text = states(element, attribute) ? element.text(attribute) : std::string(whenAbsent);
    if (text.empty()) return wrong(element, Message("attribute '%1' is missing", {attribute}));
    return quantityOf(element, attribute, text, unit, mayBeZero);
}

Result<double> AttributeReader::quantityOf(const XmlElement& element, const char* attribute, const std::string& text,
                                           SimgridUnit unit, bool mayBeZero) {
    const Result<SimgridValue> value = parseSimgridValue(text, unit);
    if (!value) return wrong(element, Message("%1: %2", {attribute, value.error().cause}));
    if (value->unitless) warn(Message("quantities without a unit are read as flop/s, B/s and s"));
    if (value->value < 0 || (value->value == 0 && !mayBeZero))
        return wrong(element,
                     Message("%1 must be %select{positive|zero or positive}2, found '%3'", {attribute, mayBeZero, text}));
    return value->value;
}

Result<double> AttributeReader::speed(const XmlElement& element) {
    const char* attribute = element.find("speed") == nullptr && element.find("power") != nullptr ? "power" : "speed";
    const std::string list = element.text(attribute);
    if (list.empty()) return wrong(element, Message("attribute 'speed' is missing"));
    if (hasDecimalComma(list))
        return wrong(element, Message("speed: '%1' is not a number; decimals are written with a point", {list}));
    std::vector<double> speeds;
    for (std::size_t at = 0; at <= list.size();) {
        const std::size_t end = std::min(list.find(',', at), list.size());
        const std::string_view item = trim(std::string_view(list).substr(at, end - at));
        const Result<SimgridValue> value = parseSimgridValue(item, SimgridUnit::speed);
        if (!value) return wrong(element, Message("speed: %1", {value.error().cause}));
        if (value->unitless) warn(Message("quantities without a unit are read as flop/s, B/s and s"));
        if (value->value < 0) return wrong(element, Message("speed must not be negative, found '%1'", {item}));
        speeds.push_back(value->value);
        at = end + 1;
    }
    // "0.0" is what the DTD writes for the first.
    const Result<std::uint32_t> state = element.text("pstate") == "0.0"
                                            ? Result<std::uint32_t>(0)
                                            : whole(element, "pstate", 0, 0, static_cast<std::uint32_t>(speeds.size() - 1));
    if (!state) return state.error();
    if (speeds[*state] == 0)
        return wrong(element, Message("the speed of pstate %1 is 0; the one in use must be positive", {*state}));
    return speeds[*state];
}

// Batsim runs no jobs on hosts with the role master or storage (its src/permissions.cpp). All other properties are ignored.
bool AttributeReader::readProperty(const XmlElement& property) {
    const std::string id = property.text("id"), value = property.text("value");
    if (id == "role" && (value == "master" || value == "storage")) return true;
    if (id != "role" || value != "compute_node") ignoredProperties_.insert(id);
    return false;
}

void AttributeReader::warn(const Message& sentence) {
    constexpr std::size_t kMaxWarnings = 50;
    if (warnings_.size() < kMaxWarnings && warned_.insert(sentence.english()).second) warnings_.push_back(sentence);
}

void AttributeReader::warnOfIgnoredProperties() {
    if (!ignoredProperties_.empty())
        warn(Message("<prop> properties are ignored (first: %1)", {joinTexts(ignoredProperties_, ", ")}));
}

Result<NodeInfo> AttributeReader::processor(const XmlElement& element) {
    constexpr std::uint32_t kMaxCores = 1'000'000;
    const Result<double> flops = speed(element);
    if (!flops) return flops.error();
    const Result<std::uint32_t> cores = whole(element, "core", 1, 1, kMaxCores);
    if (!cores) return cores.error();
    NodeInfo node;
    node.speed = *flops;
    node.cores = *cores;
    return node;
}

Result<PortInfo> AttributeReader::port(const XmlElement& element, const char* bandwidth, const char* latency) {
    const Result<double> rate = quantity(element, bandwidth, SimgridUnit::bandwidth, "");
    if (!rate) return rate.error();
    const Result<double> delay = quantity(element, latency, SimgridUnit::latency, "0", true);
    if (!delay) return delay.error();
    return PortInfo{*rate, *delay};
}

}  // namespace loom::simgrid

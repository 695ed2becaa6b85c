#include "core/model/process/shown_log.h"

#include <array>

#include "core/io/text/lines.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

// Returns the name's index. The tones of roles follow the order of appearance, and messages get none that is hidden at first.
std::size_t addShownLabel(ProgramLabels& labels, ShownLog::Kind kind, const std::string& name) {
    constexpr std::array kRoleTones{Tone::quiet, Tone::active, Tone::strong, Tone::answer, Tone::trouble};
    if (kind == ShownLog::Kind::variable) {
        labels.values.push_back(name);
        return labels.values.size() - 1;
    }
    if (kind == ShownLog::Kind::role) {
        labels.states.push_back({name, kRoleTones[labels.states.size() % kRoleTones.size()]});
        return labels.states.size() - 1;
    }
    labels.messages.push_back({name, name == "error" ? Tone::trouble : name.ends_with("_ok") ? Tone::active : Tone::strong});
    return labels.messages.size() - 1;
}

}  // namespace

std::optional<std::uint16_t> ShownLog::numberOf(Kind kind, std::string_view name) {
    std::string entry(1, static_cast<char>(kind));
    entry += name;
    if (const auto known = numbers_.find(entry); known != numbers_.end()) return known->second;
    if (numbers_.size() == kMaxNames || name.size() > kMaxNameBytes) return std::nullopt;
    versions_.push_back(versions_.back());
    const auto number = static_cast<std::uint16_t>(addShownLabel(versions_.back(), kind, std::string(name)));
    labels_.store(&versions_.back(), std::memory_order_release);
    entries_.append(packBody(entry));
    return numbers_[entry] = number;
}

std::uint64_t ShownLog::store(std::string_view json) {
    if (const auto count = parseExactly<std::uint64_t>(json); count && *count < kStored) return *count;
    entries_.append(packBody(json));
    return kStored | (entries_.size() - 1);
}

void ShownLog::restore(Words entry) {
    const std::string_view text = bodyText(entry);
    const std::size_t before = entries_.size();
    for (const Kind kind : {Kind::message, Kind::role, Kind::variable})
        if (text.starts_with(static_cast<char>(kind))) numberOf(kind, text.substr(1));
    if (entries_.size() == before) entries_.append(entry);
}

std::string ShownLog::textOf(std::uint64_t value) const {
    return value < kStored ? std::to_string(value) : std::string(bodyText(entries_[value - kStored]));
}

}  // namespace loom

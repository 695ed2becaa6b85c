#include "core/features/formats/export/player/player_data.h"

#include <cmath>

#include "core/base/units.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

bool beginsSpan(RecordKind kind) {
    using enum RecordKind;
    return kind == taskPlaced || kind == computeBegin || kind == partHeld || kind == workBegin || kind == nodeDown ||
           kind == stateEntered;
}

}  // namespace

std::string playerValue(std::string_view text) {
    std::string out;
    // Without a '<' no name can end the script element or begin a comment.
    for (const char letter : jsonText(text)) out += letter == '<' ? std::string_view("\\u003c") : std::string_view(&letter, 1);
    return out;
}

std::string playerValue(Time time) { return time.isNever() ? "null" : formatNumber(time.seconds(), 15); }
std::string playerValue(double number) { return std::isfinite(number) ? formatNumber(number) : "null"; }
std::string playerValue(const PlayerList& list) { return "[" + list.items() + "]"; }

PlayerData::PlayerData(const Run& ofRun, const Progress& watchedBy, const PlayerLimits& within)
    : run(ofRun), progress(watchedBy), limits(within) {
    const Trace& trace = *run.trace;
    for (std::size_t spans = 0; records < trace.size(); ++records) {
        // A plan places all its tasks at once, without holding a lane.
        const bool planned = trace[records].kind == RecordKind::taskPlaced && trace[records].b == Record::kNone;
        if (beginsSpan(trace[records].kind) && !planned && ++spans > limits.spans) break;
        end = trace[records].time;
    }
    leaveOut(records, trace.size(), Text("The page ends after %1 of the run's %2 events."));
}

std::size_t PlayerData::text(const Message& message) {
    const std::string english = message.english();
    if (const auto known = numbers_.find(english); known != numbers_.end()) return known->second;
    return numbers_[english] = text(english, message.render({Language::chinese}));
}

std::size_t PlayerData::text(const std::string& english, const std::string& chinese) {
    if (chinese.empty() || chinese == english)
        texts_.addRow(english);
    else
        texts_.addRow(english, chinese);
    return texts_.size() - 1;
}

void PlayerData::leaveOut(std::size_t shown, std::size_t all, const Text& pattern) {
    if (shown < all) leftOut_.addRow(text(pattern), PlayerList().add(shown, all));
}

std::string PlayerData::json() {
    set("leftOut", leftOut_);
    return "{" + members_ + "\"texts\":" + playerValue(texts_) + "}";
}

}  // namespace loom

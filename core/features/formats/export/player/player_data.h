// The JSON that the scripts of resources/player read: named lists of rows.
#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/base/message.h"
#include "core/features/formats/export/player/player.h"

namespace loom {

class PlayerList;

// A value as JSON. Times are seconds; never(), invalid ids and infinite numbers are null.
std::string playerValue(std::string_view text);
std::string playerValue(Time time);
std::string playerValue(double number);
std::string playerValue(const PlayerList& list);
inline std::string playerValue(std::nullptr_t) { return "null"; }
std::string playerValue(std::integral auto number) { return std::to_string(number); }
template <class Tag>
std::string playerValue(Id<Tag> id) {
    return id.valid() ? std::to_string(id.value) : "null";
}

class PlayerList {
public:
    PlayerList& add(const auto&... values) {
        (items_.append(size_++ == 0 ? "" : ",").append(playerValue(values)), ...);
        return *this;
    }
    void addRow(const auto&... values) { add(PlayerList().add(values...)); }
    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] const std::string& items() const { return items_; }

private:
    std::string items_;
    std::size_t size_ = 0;
};

class PlayerData {
public:
    PlayerData(const Run& ofRun, const Progress& watchedBy, const PlayerLimits& within);

    void set(std::string_view key, const auto& value) { members_ += playerValue(key) + ":" + playerValue(value) + ",\n"; }
    // The number of a text in both languages.
    std::size_t text(const Message& message);
    std::size_t text(const std::string& english, const std::string& chinese);
    // Where `shown` is less than `all`, the page says so; they stand for %1 and %2.
    void leaveOut(std::size_t shown, std::size_t all, const Text& pattern);
    // Safe inside a script element.
    [[nodiscard]] std::string json();

    const Run& run;
    const Progress& progress;
    const PlayerLimits& limits;
    std::size_t records = 0;  // number of records that the page shows
    Time end;                 // time of the last of those records

private:
    std::string members_;
    PlayerList texts_, leftOut_;
    std::unordered_map<std::string, std::size_t> numbers_;  // index of each text
};

// player_schedule.cpp: nodes, bars, transfers and marks.
void addSchedule(PlayerData& data, const RunBackground& background);
// player_tasks.cpp: tasks with their steps and decisions.
void addTasks(PlayerData& data, const RunBackground& background);
// player_programs.cpp: processes, roles, values and messages.
void addPrograms(PlayerData& data);

}  // namespace loom

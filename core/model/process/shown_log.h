// The texts behind the numbers in the records of JSON programs: the names of message types, roles and variables, and the values
// that the variables had. One thread appends; any number may call the const functions without locks.
#pragma once

#include <atomic>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/process/program.h"

namespace loom {

class ShownLog {
public:
    // The first byte of an entry that is a name. No JSON value begins with one of these.
    enum class Kind : char { message = 'M', role = 'R', variable = 'V' };
    static constexpr std::size_t kMaxNames = 500, kMaxNameBytes = 100;

    // Numbers the name when it is new. Returns nothing beyond the limits above.
    std::optional<std::uint16_t> numberOf(Kind kind, std::string_view name);
    // The value for a valueSet record. A count stands for itself; anything else is stored here.
    std::uint64_t store(std::string_view json);
    // Appends one of the entries() of a saved run.
    void restore(Words entry);

    [[nodiscard]] const ProgramLabels& labels() const { return *labels_.load(std::memory_order_acquire); }
    [[nodiscard]] std::string textOf(std::uint64_t value) const;
    [[nodiscard]] const MessageLog& entries() const { return entries_; }

private:
    static constexpr std::uint64_t kStored = std::uint64_t{1} << 63;  // marks a value that is an index into entries_

    MessageLog entries_;
    std::map<std::string, std::uint16_t> numbers_;  // by entry
    std::list<ProgramLabels> versions_{1};          // a new name makes a new version, since readers may hold the old ones
    std::atomic<const ProgramLabels*> labels_{&versions_.back()};
};

}  // namespace loom

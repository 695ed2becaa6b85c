// Each distinct text once, under a number.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/model/graph/name_index.h"
#include "core/model/graph/string_pool.h"

namespace loom {

class TextTable {
public:
    static constexpr std::uint32_t kNone = NameIndex::kNone;

    // The text's number, which is size() before the call if the text is new.
    std::uint32_t number(std::string_view text) { return index_.intern(pool_, text); }
    [[nodiscard]] std::uint32_t find(std::string_view text) const { return index_.find(pool_, text); }
    [[nodiscard]] std::string text(std::uint32_t number) const { return number == kNone ? "" : std::string(pool_[number]); }
    // Until the next new text.
    [[nodiscard]] std::string_view view(std::uint32_t number) const { return pool_[number]; }
    [[nodiscard]] std::size_t size() const { return pool_.size(); }

private:
    StringPool pool_;
    NameIndex index_;
};

}  // namespace loom

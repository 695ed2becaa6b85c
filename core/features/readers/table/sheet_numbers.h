// Quantities in the cells of one table, whose decimal mark is told from all of them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/units.h"

namespace loom {

class SheetNumbers {
public:
    explicit SheetNumbers(char separator) : separator_(separator) {}

    // Call this for every cell before reading any.
    void learn(std::string_view cell);
    // `unit` is the column's, for cells without one; "h:mm" and "mm:ss" say what "1:30" is.
    [[nodiscard]] Result<double> read(std::string_view cell, const std::string& unit, Dimension dimension) const;
    // A fast path for cells of digits with an unambiguous decimal point. Returns nothing for other cells.
    [[nodiscard]] std::optional<double> plain(std::string_view cell) const;

private:
    [[nodiscard]] Result<std::string> withDecimalPoint(std::string text) const;

    char separator_;
    bool point_ = false, comma_ = false;  // whether each has been seen as a decimal mark
};

// True for an empty cell, a dash, "n/a", "none" and the like.
bool statesNothing(std::string_view cell);
bool isBareNumber(std::string_view cell);

}  // namespace loom

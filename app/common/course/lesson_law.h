// A formula that lessons and `clusterloom formulas` compute from numbers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace loom {

// A further result of a formula, which `clusterloom formulas` prints below the main value.
struct LawFigure {
    std::string name;
    double value = 0;
    const char* unit = "";  // "s", "B", "%" for a share, or empty for a number
};

struct LessonLaw {
    const char* id = "";         // the id in lawCatalog()
    const char* arguments = "";  // the arguments' names, separated by commas
    const char* gives = "";      // what the value is
    // One letter per argument: x at least 0, p from 0 to 1, n a whole number from 1 to 10,000, z one from 0. A capital may be
    // left out, with all that follow it, and is 0 then.
    std::string_view kinds{};
    const char* unit = "";  // as in LawFigure
    double (*compute)(const double* arguments) = nullptr;
    std::vector<LawFigure> (*beside)(const double* arguments) = nullptr;
};

}  // namespace loom

// A metric that is the user's function: `FILE.py[:NAME]`, or `own:NAME` of a program that uses the library. Either may be
// followed by `[better=more]` or `[better=less]`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/results/measures/measures.h"

namespace loom {

struct OwnMetric {
    // Empty for any other metric.
    static std::optional<OwnMetric> named(std::string_view text);

    // Refuses other arguments, and a file that is missing.
    [[nodiscard]] Status check() const;
    [[nodiscard]] Better better() const;
    // The name of the function.
    [[nodiscard]] std::string title() const;
    [[nodiscard]] Result<double> valueOf(const Run& run) const;

    Spec spec;
};

}  // namespace loom

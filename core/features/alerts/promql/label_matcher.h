// What a selector asks of one label: node="n1", node=~"n[0-3]".
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/features/alerts/promql/series_store.h"

namespace re2 {
class RE2;
}

namespace loom::promql {

// A regular expression in the syntax of RE2 that must match a whole value. It takes time in proportion to the value.
class LabelPattern {
public:
    static Result<LabelPattern> compile(const std::string& text);
    [[nodiscard]] bool matches(std::string_view value) const;
    // `replacement` with $1 or $name filled in; none if the value does not match.
    [[nodiscard]] std::optional<std::string> replace(std::string_view value, const std::string& replacement) const;

private:
    std::shared_ptr<const re2::RE2> expression_;
};

struct LabelMatcher {
    std::string label, value;
    bool negated = false;
    std::optional<LabelPattern> pattern = {};  // without a pattern, the value is compared literally
};

bool matchesAll(std::span<const LabelMatcher> matchers, const Labels& labels);

// Lets `change` set the values of node="n2" and node!="n2" in an expression. Regular expressions and values with escapes stay.
void changeMatcherValues(std::string& expression, const Function<void(const std::string& label, std::string& value)>& change);

}  // namespace loom::promql

#include "core/features/alerts/promql/label_matcher.h"

#include <re2/re2.h>

#include <algorithm>
#include <charconv>
#include <vector>

#include "core/base/ranges.h"

namespace loom::promql {

namespace {

constexpr std::size_t kLongestPattern = 1000;
constexpr std::int64_t kMaxPatternBytes = 256 << 10;  // memory limit of the compiled pattern and its caches

// The number of the group that `name` stands for in a replacement; negative if there is none.
int groupOfName(const RE2& expression, const std::string& name) {
    int number = -1;
    if (std::from_chars(name.data(), name.data() + name.size(), number).ptr == name.data() + name.size()) return number;
    const auto named = expression.NamedCapturingGroups().find(name);
    return named == expression.NamedCapturingGroups().end() ? -1 : named->second;
}

}  // namespace

Result<LabelPattern> LabelPattern::compile(const std::string& text) {
    const Message tooLarge("the regular expression is too large");
    if (text.size() > kLongestPattern) return failure(tooLarge);
    RE2::Options options(RE2::Quiet);
    options.set_dot_nl(true);  // as in Prometheus 3
    options.set_max_mem(kMaxPatternBytes);
    LabelPattern pattern;
    pattern.expression_ = std::make_shared<const RE2>(text, options);
    const RE2& expression = *pattern.expression_;
    if (expression.ok()) return pattern;
    if (expression.error_code() == RE2::ErrorPatternTooLarge || expression.error_code() == RE2::ErrorRepeatSize)
        return failure(tooLarge);
    if (expression.error_arg() == "(?=" || expression.error_arg() == "(?!")
        return failure("a regular expression cannot look ahead");
    return failure("this is not a regular expression: %1", {expression.error()});
}

bool LabelPattern::matches(std::string_view value) const { return RE2::FullMatch({value.data(), value.size()}, *expression_); }

std::optional<std::string> LabelPattern::replace(std::string_view value, const std::string& replacement) const {
    const int count = expression_->NumberOfCapturingGroups() + 1;
    std::vector<re2::StringPiece> groups(static_cast<std::size_t>(count));
    if (!expression_->Match({value.data(), value.size()}, 0, value.size(), RE2::ANCHOR_BOTH, groups.data(), count))
        return std::nullopt;
    // As Go's Regexp.Expand: a name is as long as it can be, so that $1x is not ${1}x, and one that names no group is empty.
    constexpr std::string_view kInName = "0123456789_abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    std::string result;
    for (std::size_t at = 0; at < replacement.size();) {
        const bool dollar = replacement[at] == '$', braced = dollar && replacement[at + 1] == '{';
        const std::size_t first = at + (braced ? 2 : 1);
        const std::size_t end = dollar ? std::min(replacement.find_first_not_of(kInName, first), replacement.size()) : first;
        if (end == first || (braced && replacement[end] != '}')) {
            result += replacement[at];
            at += dollar && replacement[at + 1] == '$' ? 2 : 1;
            continue;
        }
        if (const int group = groupOfName(*expression_, replacement.substr(first, end - first)); group >= 0 && group < count)
            result.append(groups[group].begin(), groups[group].end());
        at = end + (braced ? 1 : 0);
    }
    return result;
}

bool matchesAll(std::span<const LabelMatcher> matchers, const Labels& labels) {
    return ranges::all_of(matchers, [&](const LabelMatcher& matcher) {
        const std::string_view value = labelValue(labels, matcher.label);
        return (matcher.pattern ? matcher.pattern->matches(value) : value == matcher.value) != matcher.negated;
    });
}

void changeMatcherValues(std::string& expression, const Function<void(const std::string&, std::string&)>& change) {
    static const re2::RE2 matcher(R"((\w+)\s*!?=\s*("[^"\\]*"|'[^'\\]*'))");
    re2::StringPiece rest(expression), quoted;
    std::string changed, label;
    const char* copied = expression.c_str();
    while (re2::RE2::FindAndConsume(&rest, matcher, &label, &quoted)) {
        std::string value(quoted.data() + 1, quoted.size() - 2);
        change(label, value);
        changed.append(copied, quoted.data() + 1);
        for (const char letter : value) {
            if (letter == '\\' || letter == quoted[0]) changed += '\\';
            changed += letter;
        }
        copied = rest.data() - 1;
    }
    expression = changed.append(copied, expression.c_str() + expression.size());
}

}  // namespace loom::promql

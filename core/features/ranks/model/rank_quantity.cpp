#include "core/features/ranks/model/rank_quantity.h"

#include "core/base/units.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

struct RankDimension {
    Dimension dimension;
    RankQuantity::Unit unit;
};

// In the order in which a unit is tried.
constexpr RankDimension kRankDimensions[]{{Dimension::number, RankQuantity::kPlain}, {Dimension::time, RankQuantity::kSeconds},
                                          {Dimension::bytes, RankQuantity::kBytes},  {Dimension::work, RankQuantity::kFlop},
                                          {Dimension::bandwidth, {-1, 1, 0}},        {Dimension::speed, {-1, 0, 1}}};

}  // namespace

std::string RankQuantity::text() const {
    for (const RankDimension& known : kRankDimensions)
        if (unit == known.unit && unit != kPlain && value >= 0) return formatQuantity(value, known.dimension);
    std::string out = formatNumber(value);
    constexpr const char* kNames[]{" s", " B", " flop"};
    for (std::size_t i = 0; i < unit.size(); ++i)
        if (unit[i] != 0) out += kNames[i] + (unit[i] == 1 ? "" : "^" + std::to_string(unit[i]));
    return out;
}

Result<RankQuantity> parseRankQuantity(std::string_view text) {
    if (const std::optional<double> plain = finiteNumber(text)) return RankQuantity{*plain};
    for (const RankDimension& known : kRankDimensions)
        if (const Result<double> value = parseQuantity(text, known.dimension)) return RankQuantity{*value, known.unit};
    return failure("%1 is not a quantity; units are such as us, ms, s, min, B, kB, MiB, Gflop and GB/s", {shown(text)});
}

Result<std::map<std::string, RankQuantity>> parseRankConstants(const std::map<std::string, std::string>& constants) {
    std::map<std::string, RankQuantity> values;
    for (const auto& [name, text] : constants) {
        const Result<RankQuantity> value = parseRankQuantity(text);
        if (!value) return failure("the constant %1: %2", {shown(name), value.error().cause});
        values.emplace(name, *value);
    }
    return values;
}

Result<RankQuantity> overriddenConstant(const std::string& name, const RankQuantity& usual, const RankQuantity& given) {
    if (given.unit == RankQuantity::kPlain) return RankQuantity{given.value, usual.unit};
    if (given.unit == usual.unit || usual.unit == RankQuantity::kPlain) return given;
    return failure("the constant %1 is %2 here and cannot be set to %3", {shown(name), usual.text(), given.text()});
}

}  // namespace loom

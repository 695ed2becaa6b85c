#include "core/features/formats/simgrid/simgrid_units.h"

#include <charconv>
#include <cmath>
#include <optional>
#include <string>

#include "core/base/trim.h"

namespace loom {

namespace {

constexpr std::string_view kPrefixes = "kMGTPEZY";
constexpr std::string_view kPrefixNames[] = {"kilo", "mega", "giga", "tera", "peta", "exa", "zeta", "yotta"};

std::optional<double> speedUnit(std::string_view unit) {
    if (unit == "f" || unit == "flops") return 1;
    double factor = 1;
    for (std::size_t i = 0; i < kPrefixes.size(); ++i) {
        factor *= 1000;
        if (unit.size() == 2 && unit[0] == kPrefixes[i] && unit[1] == 'f') return factor;
        if (unit.starts_with(kPrefixNames[i]) && unit.substr(kPrefixNames[i].size()) == "flops") return factor;
    }
    return std::nullopt;
}

// Bps and bps with decimal and binary prefixes.
std::optional<double> bandwidthUnit(std::string_view unit) {
    double scale = 1;
    if (unit.ends_with("Bps")) {
        scale = 1;
    } else if (unit.ends_with("bps")) {
        scale = 0.125;
    } else {
        return std::nullopt;
    }
    unit.remove_suffix(3);
    if (unit.empty()) return scale;
    double decimal = 1, binary = 1;
    for (const char prefix : kPrefixes) {
        decimal *= 1000;
        binary *= 1024;
        if (unit[0] != prefix && !(prefix == 'k' && unit == "Ki")) continue;
        if (unit.size() == 1) return scale * decimal;
        if (unit.size() == 2 && unit[1] == 'i') return scale * binary;
    }
    return std::nullopt;
}

std::optional<double> latencyUnit(std::string_view unit) {
    constexpr std::pair<std::string_view, double> kUnits[] = {{"w", 604800}, {"d", 86400}, {"h", 3600}, {"m", 60},  {"s", 1},
                                                              {"ms", 1e-3},  {"us", 1e-6}, {"ns", 1e-9}, {"ps", 1e-12}};
    for (const auto& [name, factor] : kUnits)
        if (unit == name) return factor;
    return std::nullopt;
}

std::optional<double> factorOf(std::string_view name, SimgridUnit unit) {
    switch (unit) {
        case SimgridUnit::speed: return speedUnit(name);
        case SimgridUnit::bandwidth: return bandwidthUnit(name);
        case SimgridUnit::latency: return latencyUnit(name);
    }
    return std::nullopt;
}

const char* known(SimgridUnit unit) {
    switch (unit) {
        case SimgridUnit::speed: return "f, kf, Mf, Gf, Tf, ... or flops, kiloflops, ...";
        case SimgridUnit::bandwidth: return "Bps, kBps, MBps, ..., KiBps, ..., bps, kbps, ...";
        case SimgridUnit::latency: return "w, d, h, m, s, ms, us, ns, ps";
    }
    return "";
}

}  // namespace

bool hasDecimalComma(std::string_view list) {
    const auto isDigit = [&](std::size_t at) { return at < list.size() && list[at] >= '0' && list[at] <= '9'; };
    const std::size_t comma = list.find(',');
    if (comma == std::string_view::npos || comma == 0 || !isDigit(comma - 1) || !isDigit(comma + 1)) return false;
    return !isDigit(list.size() - 1) || comma <= 3;
}

Result<SimgridValue> parseSimgridValue(std::string_view text, SimgridUnit unit) {
    std::string_view digits = trim(text);
    if (digits.starts_with('+') && !digits.starts_with("+-")) digits.remove_prefix(1);
    double number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (error != std::errc{} || !std::isfinite(number)) return failure("'%1' is not a finite number", {text});
    const std::string_view name = digits.substr(static_cast<std::size_t>(end - digits.data()));
    if (name.starts_with(',')) return failure("'%1' is not a number; decimals are written with a point", {text});
    if (name.empty()) return SimgridValue{number, number != 0};
    const std::optional<double> factor = factorOf(name, unit);
    if (!factor)
        return failure("unknown unit '%1' in '%2'; known: %3", {name, text, known(unit)});
    if (!std::isfinite(number * *factor)) return failure("'%1' is too large", {text});
    return SimgridValue{number * *factor, false};
}

}  // namespace loom

#include "core/import/assumptions.h"

#include <cmath>
#include <filesystem>
#include <sstream>

#include "core/base/nearest.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/base/portable.h"
#include "core/import/importer.h"

namespace loom {

double Assumptions::Demand::total() const { return portable(factor * std::pow(1 + growth, months)); }

const std::vector<std::string>& assumptionKeys() {
    static const std::vector<std::string> keys{"runtime", "size", "cores", "sizeFactor", "deadline", "demand", "growth", "months",
                                               "cancelled", "dependencies", "split", "tests", "weeks"};
    return keys;
}

// A file on each line. pytest's ids, "FILE::TEST", stay whole. Of Playwright's "[project] › FILE:LINE:COLUMN › title", the file counts.
static Status readListOfTests(const std::string& path, std::vector<std::string>& files) {
    const Result<std::string> content = readContent(path, {.bytes = 64U << 20});
    if (!content) return failure("tests: %1", {content.error().in(path).message()});
    std::istringstream lines(*content);
    // pytest ends its list with sections such as "=== warnings summary ===".
    for (std::string line; std::getline(lines, line) && (files.empty() || !line.starts_with("==="));) {
        constexpr std::string_view kMark = " › ";
        std::string_view name = trim(line);
        const bool hasProject = name.starts_with('[') && name.contains(kMark);  // of Playwright
        const std::string project(name.substr(0, hasProject ? name.find(kMark) + kMark.size() : 0));
        name.remove_prefix(project.size());
        if (name.starts_with("./")) name.remove_prefix(2);
        const std::string test(name.substr(name.find("::") < name.find(kMark) ? name.find("::") : name.size()));
        name = name.substr(0, std::min(name.find(kMark), name.find("::")));
        // The runners' own remarks, such as "12 tests collected in 0.1s", have spaces and do not end as a file does.
        const std::size_t space = name.rfind(' '), dot = name.rfind('.');
        const bool isRemark = space != std::string_view::npos && (dot == std::string_view::npos || dot < space || dot + 1 == name.size() || std::isalpha(static_cast<unsigned char>(name[dot + 1])) == 0);
        if (!name.empty() && !isRemark) files.push_back(project + std::string(name.substr(0, name.find(':', 2))) + test);
    }
    std::ranges::sort(files);
    files.erase(std::unique(files.begin(), files.end()), files.end());
    return files.empty() ? failure("tests: '%1' lists no test file", {path}) : Status(Done{});
}

std::string wordOf(const Assumptions::RuntimeRule& rule) {
    if (rule.of == Assumptions::RuntimeRule::Of::seconds) return {};
    return rule.of == Assumptions::RuntimeRule::Of::mean ? "mean" : "median";
}

std::optional<Assumptions::RuntimeRule> runtimeRule(std::string_view word) {
    word = withoutQuotes(word);
    if (sameWord(word, "mean")) return Assumptions::RuntimeRule{Assumptions::RuntimeRule::Of::mean, 0};
    if (sameWord(word, "median")) return Assumptions::RuntimeRule{Assumptions::RuntimeRule::Of::median, 0};
    return {};
}

Status readAssumption(std::string_view text, Assumptions& assumptions) {
    const std::string typed = plainTyped(withoutQuotes(text));
    const std::size_t equals = typed.find('=');
    if (equals == std::string::npos) return failure("'%1' is not KEY=VALUE, such as runtime=10s", {typed});
    std::string key(withoutQuotes(std::string_view(typed).substr(0, equals)));
    const std::string value = typed.substr(equals + 1);
    for (const std::string& known : assumptionKeys())
        if (sameWord(known, key)) key = known;
    if (key == "dependencies" || key == "split" || key == "tests") {
        // A name is taken as it was typed.
        const std::string name(withoutQuotes(text).substr(withoutQuotes(text).find('=') + 1));
        std::error_code failed;
        if (name.empty()) return failure("%1: a value is missing after '='", {key});
        if (key == "tests") return readListOfTests(name, assumptions.tests);
        if (key == "split") assumptions.split.push_back(name);
        else assumptions.dependencies = name == kNoDependencies ? name : std::filesystem::absolute(name, failed).string();
        return Done{};
    }
    if (key == "runtime") {
        assumptions.runtime = runtimeRule(value);
        if (assumptions.runtime) return Done{};
        const Result<double> seconds = parseQuantity(value, Dimension::time);
        if (!seconds) return failure("runtime: %1; or 'mean' or 'median' of the known ones", {seconds.error().cause});
        assumptions.runtime = Assumptions::RuntimeRule{Assumptions::RuntimeRule::Of::seconds, *seconds};
        return Done{};
    }
    if (key == "size") {
        const Result<double> bytes = parseQuantity(value, Dimension::bytes);
        if (!bytes) return failure("size: %1", {bytes.error().cause});
        assumptions.size = *bytes;
        return Done{};
    }
    if (key == "deadline") {
        const Result<double> seconds = parseQuantity(value, Dimension::time);
        if (!seconds || *seconds == 0) return failure("deadline: %1", {seconds ? Message("must be above 0") : seconds.error().cause});
        assumptions.deadline = *seconds;
        return Done{};
    }
    for (const DemandKey& each : kDemandKeys) {
        if (key != each.name) continue;
        const Result<double> number = parseQuantity(value, Dimension::number);
        if (!number || *number < each.least || *number > each.most)
            return failure("%1: must be a number from %2 to %3; write a share as 3%",
                           {key, formatNumber(each.least), formatNumber(each.most)});
        assumptions.demand.*each.value = *number;
        return Done{};
    }
    if (key != "cores" && key != "sizeFactor" && key != "cancelled" && key != "weeks")
        return failure(unknownWord(Message("assumption"), key, assumptionKeys()));
    const Result<double> number = parseQuantity(value, Dimension::number);
    if (!number) return failure("%1: %2", {key, number.error().cause});
    if (key == "cancelled") {
        if (*number > 1) return failure("%1: must be a number from %2 to %3; write a share as 3%", {key, 0, 1});
        assumptions.demand.cancelled = *number;
        return Done{};
    }
    if (key == "sizeFactor") {
        if (!(*number > 0)) return failure("sizeFactor: must be above 0");
        assumptions.sizeFactor = *number;
        return Done{};
    }
    const std::uint32_t most = key == "weeks" ? kMostSampledWeeks : kMostAssumedCores;
    if (!(*number >= 1 && *number <= most && *number == std::floor(*number)))
        return failure("%1: must be a whole number from 1 to %2", {key, most});
    (key == "weeks" ? assumptions.weeks : assumptions.cores) = static_cast<std::uint32_t>(*number);
    return Done{};
}

}  // namespace loom

#include "core/features/alerts/results/rule_file.h"

#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/readers/document_tree.h"
#include "core/io/text/plain_text.h"

namespace loom {

namespace {

constexpr std::uint64_t kLargestRuleFile = 8U << 20U;
constexpr double kUsualRuleInterval = 60;  // s; evaluation_interval in the configuration of Prometheus

Status readRuleTime(const TreeValue& value, double& out) {
    if (!value) return Done{};
    const Result<double> seconds = promql::parseDuration(value.text());
    if (!seconds) return value.wrong(seconds.error().cause);
    out = *seconds;
    return Done{};
}

Status readFileRule(const TreeValue& entry, const TreeValue& group, const RuleTiming& timing, Monitoring& into) {
    const std::string expression(trim(entry["expr"].text()));
    if (expression.empty() || (!entry["alert"] && !entry["record"]))
        return entry.wrong(Message("a rule has 'expr', and 'alert' or 'record'"));
    if (const Result<promql::Expression> parsed = promql::parseExpression(expression); !parsed)
        return entry["expr"].wrong(parsed.error().message());
    if (into.rules.size() + into.series.size() >= kMaxAlertRules)
        return entry.wrong(Message("there are more than %1 rules", {kMaxAlertRules}));
    AlertRuleSpec rule{std::string(entry["alert"].text()), expression};
    for (const TreeValue& labels : {group["labels"], entry["labels"]})
        for (const TreeValue& label : labels.items()) {
            if (!promql::isLabelName(label.key())) return label.wrong(Message("this is not a label name"));
            rule.labels[std::string(label.key())] = label.text();
        }
    if (entry["record"]) {
        for (auto& [name, value] : rule.labels) {
            for (std::size_t at = value.find('$'); at != std::string::npos; at = value.find('$', at + 2))
                value.insert(at, 1, '$');
            rule.when = "label_replace(" + rule.when + "\n, \"" + name + "\", " + promql::quotedLabel(value) + ", \"\", \"\")";
        }
        into.series.push_back({std::string(entry["record"].text()), std::move(rule.when), timing});
        return Done{};
    }
    for (const auto& [key, out] : {std::pair("for", &rule.pending), {"keep_firing_for", &rule.keepFiring}})
        if (Status read = readRuleTime(entry[key], *out); !read) return read;
    if (auto severity = rule.labels.extract("severity")) rule.severity = std::move(severity.mapped());
    rule.summary = trim(entry["annotations"]["summary"].text());
    rule.timing = timing;
    rule.labels.erase("alertname");
    // Metrics need names that differ, but the alerts keep the name that the file gives.
    if (ranges::count(into.rules, rule.name, &AlertRuleSpec::name) > 0)
        rule.labels["alertname"] = std::exchange(rule.name, rule.name + "_" + std::to_string(into.rules.size() + 1));
    into.rules.push_back(std::move(rule));
    return Done{};
}

}  // namespace

Status parseRuleFile(std::string_view text, Monitoring& into) {
    const Result<DocumentTree> tree = DocumentTree::read(text, {.bytes = kLargestRuleFile});
    if (!tree) return tree.error();
    const std::size_t before = into.rules.size() + into.series.size();
    std::vector<TreeValue> groups;
    for (const TreeValue& document : tree->documents())
        for (const TreeValue& group : (document["spec"] ? document["spec"] : document)["groups"].items()) groups.push_back(group);
    const bool statesIntervals = ranges::any_of(groups, [](const TreeValue& group) { return bool(group["interval"]); });
    std::int64_t step = 0;  // ms; it divides every interval
    for (const TreeValue& group : groups) {
        RuleTiming timing;
        for (const auto& [key, out] : {std::pair("interval", &timing.interval), {"query_offset", &timing.queryOffset}})
            if (Status read = readRuleTime(group[key], *out); !read) return read;
        if (statesIntervals && timing.interval == 0 && into.evaluate == 0) timing.interval = kUsualRuleInterval;
        step = std::gcd(step, std::llround(timing.interval * 1000));
        for (const TreeValue& entry : group["rules"].items())
            if (Status read = readFileRule(entry, group, timing, into); !read) return read;
    }
    if (into.rules.size() + into.series.size() == before)
        return failure("there are no rules; a rule file of Prometheus has them in 'groups', under 'rules'");
    if (into.evaluate == 0) into.evaluate = static_cast<double>(step) / 1000;
    return Done{};
}

Status loadRuleFile(const std::string& path, Monitoring& into) {
    Result<std::string> text = readWholeFile(path, kLargestRuleFile);
    if (text) text = plainText(std::move(*text));
    const Status read = text ? parseRuleFile(*text, into) : text.error();
    return read ? read : read.error().in(path);
}

}  // namespace loom

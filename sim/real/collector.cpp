#include "sim/real/collector.h"

#include <numeric>

#include "core/base/ranges.h"
#include "core/base/units.h"

namespace loom {

namespace {

std::vector<std::uint64_t> countLabels(const std::vector<ItemAnswer>& answers) {
    std::vector<std::uint64_t> counts;
    for (const ItemAnswer& answer : answers) {
        if (answer.label < 0) continue;
        const auto label = static_cast<std::size_t>(answer.label);
        if (label >= counts.size()) counts.resize(label + 1);
        ++counts[label];
    }
    return counts;
}

Message sentence(const KernelResults& results) {
    if (!results.runs.empty()) return Message("%1 %plural{input|inputs}1", {results.runs.size()});
    if (results.answers.empty()) return Message("the kernel gives no answers");
    Message text = Message("%1 %plural{image|images}1", {results.answers.size()});
    if (ranges::all_of(results.answers, [](const ItemAnswer& answer) { return answer.label < 0; })) return Message("%1 timed, without labels", {text});
    const auto [right, wrong] = countAnswers(results);
    const std::size_t known = right + wrong;
    if (known > 0) {
        const double percent = 100.0 * static_cast<double>(right) / static_cast<double>(known);
        text += Message(", %1 % right, %2 wrong", {formatNumber(percent, 4), wrong});
        return known == results.answers.size() ? text : Message("%1, %2 without known label", {text, results.answers.size() - known});
    }
    const auto labels =
        ranges::count_if(results.labelCounts, [](std::uint64_t n) { return n > 0; });
    return Message("%1, %2 %plural{class|classes}2 found, true labels unknown", {text, labels});
}

}  // namespace

AnswerCounts countAnswers(const KernelResults& results) {
    AnswerCounts counts;
    for (const ItemAnswer& answer : results.answers)
        if (answer.truth >= 0) ++(answer.truth == answer.label ? counts.right : counts.wrong);
    return counts;
}

void Collector::merge(KernelOutput output) {
    for (const ItemAnswer& answer : output.answers) {
        if (!answers_.emplace(answer.item, answer).second) ++duplicates_;
    }
    for (UnreadableImage& image : output.unreadable) unreadable_.emplace(image.item, std::move(image.cause));
    times_ += output.times;
    runs_.append_range(output.runs);
    if (!output.labelCounts.empty()) reduced_ = std::move(output.labelCounts);
}

KernelResults Collector::finish(std::vector<std::string> labelNames) const {
    KernelResults results;
    results.labelNames = std::move(labelNames);
    results.times = times_;
    results.runs = runs_;
    for (const auto& [item, cause] : unreadable_) results.unreadable.push_back({item, cause});
    results.duplicates = duplicates_;
    for (const auto& [item, answer] : answers_) results.answers.push_back(answer);
    // A workload may reduce in parts, or not at all; then the answers themselves are counted.
    const std::uint64_t reduced = std::accumulate(reduced_.begin(), reduced_.end(), std::uint64_t{0});
    results.labelCounts = reduced == answers_.size() ? reduced_ : countLabels(results.answers);
    results.summary = sentence(results);
    if (!unreadable_.empty())
        results.summary += Message(runs_.empty() ? Text(", %1 unreadable") : Text(", %1 failed"), {unreadable_.size()});
    return results;
}

KernelResults resultsOf(const Collector& collector, const Kernel& kernel) {
    KernelResults results = collector.finish(kernel.labelNames());
    results.files = kernel.files();
    results.notes = kernel.notes();
    return results;
}

}  // namespace loom

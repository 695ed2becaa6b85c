// Any bytes as a table of labels: an error that names the file, or a set that can be studied. A form feed begins the truths.
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "core/features/crowd/model/label_study.h"
#include "core/features/crowd/workload/label_file.h"

namespace {

void require(bool holds) {
    if (!holds) std::abort();
}

void checkLabels(const loom::LabelSet& set) {
    require(!set.votes.empty() && (set.truth.empty() || set.truth.size() == set.items.size()));
    for (const loom::Label truth : set.truth) require(truth == loom::kNoLabel || truth < set.classes.size());
    for (const loom::Vote& vote : set.votes)
        require(vote.item < set.items.size() && vote.worker < set.workers.size() && vote.label < set.classes.size());
    const loom::LabelStudy study = loom::studyLabels(set, {.dawidSkene = {.smoothing = 0, .iterations = 2}});
    for (const std::uint32_t item : study.hardest) {
        double sum = 0;
        for (const loom::ClassChance& each : study.fit.posteriors[item]) sum += each.chance;
        require(std::abs(sum - 1) < 1e-4);
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string text(reinterpret_cast<const char*>(data), size);
    const std::size_t cut = text.find('\f');
    const auto read = [&](const std::string& path) { return path == "answers" ? text.substr(0, cut) : text.substr(cut + 1); };
    const std::string truths = cut == std::string::npos ? "" : "truths";
    static_cast<void>(loom::isLabelSet(text));
    for (const loom::LabelFileOptions& options :
         {loom::LabelFileOptions{.truthFile = truths}, {.wide = true}, {.worker = "2", .item = "1", .label = "3"}}) {
        const loom::Result<loom::LabelSet> set = loom::readLabelSet("answers", options, read);
        require(set.ok() || !(set.error().file.empty() || set.error().cause.empty()));
        if (set) checkLabels(*set);
    }
    return 0;
}

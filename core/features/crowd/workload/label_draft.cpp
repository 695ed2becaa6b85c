#include "core/features/crowd/workload/label_draft.h"

#include <map>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// What R, pandas and spreadsheets write for a missing value. "none" may well be a class.
bool isMissingLabel(std::string_view label) {
    constexpr std::string_view kWords = "||NA|N/A|n/a|NaN|nan|NULL|null|<NA>|#N/A|\\N|";
    return label.size() < 5 && kWords.find("|" + std::string(label) + "|") != std::string_view::npos;
}

// Numbers by value, before words by their letters in any case and without a final full stop, which language models tend to add.
// Single letters keep their case: they may be what is recognised.
using LabelClassKey = std::tuple<bool, double, std::string>;

LabelClassKey keyOfClass(std::string_view spelling) {
    std::string text = plainTyped(spelling), number = text;
    if (number.ends_with(",0") || number.ends_with(",00")) number.resize(number.rfind(','));
    if (const std::optional<double> value = finiteNumber(std::string_view(number)); value && std::abs(*value) < 1e15)
        return {false, *value + 0.0, {}};
    if (text.size() > 1 && text.ends_with('.') && text[text.size() - 2] != '.') text.pop_back();
    return {true, 0, text.size() > 1 ? lowerCase(text) : text};
}

}  // namespace

std::string_view LabelDraft::plainName(std::string_view name) {
    if (name.starts_with('\xEF') && isWhole(name_ = plainTyped(name))) return name_;
    return name.ends_with(".0") && isWhole(name.substr(0, name.size() - 2)) ? name.substr(0, name.size() - 2) : name;
}

Label LabelDraft::spellingOf(std::string_view label) {
    if (const std::uint32_t known = spellings_.find(label); known != TextTable::kNone) return static_cast<Label>(known);
    return label.empty() || isMissingLabel(label) || hasTooManyLabels() ? kNoLabel : static_cast<Label>(spellings_.number(label));
}

void LabelDraft::addVote(std::uint32_t item, std::string_view worker, std::string_view label, double seconds, bool isModel) {
    const Label spelling = spellingOf(label);
    if (spelling == kNoLabel) return;
    const std::uint32_t number = workers_.number(plainName(worker));
    if (number == set_.workers.size()) set_.workers.push_back({workers_.text(number)});
    if (isModel) set_.workers[number].isModel = true;
    set_.votes.push_back({item, number, spelling, seconds});
}

void LabelDraft::addTruth(std::uint32_t item, std::string_view label) {
    const Label spelling = spellingOf(label);
    if (spelling == kNoLabel) return;
    if (item >= set_.truth.size()) set_.truth.resize(item + 1, kNoLabel);
    if (set_.truth[item] == kNoLabel) set_.truth[item] = spelling;
    if (set_.truth[item] != spelling) otherTruths_.emplace_back(item, spelling);
}

// A dash is a class only beside a plus. A truth of "?" or -1 that no worker ever says is one that is not known.
std::vector<Label> LabelDraft::joinSpellings() {
    std::vector<bool> said(spellings_.size());
    for (const Vote& vote : set_.votes) said[vote.label] = true;
    std::map<LabelClassKey, std::vector<Label>> classes;
    for (Label spelling = 0; spelling < static_cast<Label>(spellings_.size()); ++spelling)
        classes[keyOfClass(spellings_.view(spelling))].push_back(spelling);
    if (!classes.contains(keyOfClass("+"))) classes.erase(keyOfClass("-"));
    for (const char* unknown : {"?", "-1", "unknown", "none"})
        if (const auto found = classes.find(keyOfClass(unknown));
            found != classes.end() && ranges::none_of(found->second, [&](Label spelling) { return said[spelling]; }))
            classes.erase(found);

    std::vector<Label> classOf(spellings_.size(), kNoLabel);
    bool warned = false;
    for (const auto& [key, spellings] : classes) {
        const auto& [isWord, value, letters] = key;
        for (const Label spelling : spellings) classOf[spelling] = static_cast<Label>(set_.classes.size());
        set_.classes.push_back(isWord ? spellings_.text(spellings.front()) : formatNumber(value, 15));
        if (isWord && spellings.size() > 1 && !std::exchange(warned, true))
            warn(Message("labels that differ only in case or a final full stop, such as %1 and %2, are one class",
                         {shown(spellings_.view(spellings[0])), shown(spellings_.view(spellings[1]))}));
    }
    return classOf;
}

void LabelDraft::settleTruths(const std::vector<Label>& classOf) {
    set_.truth.resize(set_.items.size(), kNoLabel);
    for (Label& truth : set_.truth) truth = truth == kNoLabel ? kNoLabel : classOf[truth];
    std::vector<std::uint32_t> conflicts;
    for (const auto& [item, spelling] : otherTruths_) {
        if (set_.truth[item] == kNoLabel) set_.truth[item] = classOf[spelling];
        if (classOf[spelling] != kNoLabel && classOf[spelling] != set_.truth[item]) conflicts.push_back(item);
    }
    std::size_t count = 0;
    for (const std::uint32_t item : conflicts) count += std::exchange(set_.truth[item], kNoLabel) != kNoLabel;
    if (count > 0)
        warn(Message("items with two different truths count as having none: %1, the first %2",
                     {count, shown(set_.items[conflicts.front()])}));

    std::vector<bool> said(set_.classes.size());
    for (const Vote& vote : set_.votes) said[vote.label] = true;
    const auto unsaid = ranges::find_if(set_.truth, [&](Label truth) { return truth != kNoLabel && !said[truth]; });
    if (unsaid != set_.truth.end())
        warn(Message("no worker ever says %1, which is a truth; are both spelt alike?", {shown(set_.classes[*unsaid])}));
    if (ranges::all_of(set_.truth, [](Label truth) { return truth == kNoLabel; })) set_.truth.clear();
}

Result<LabelSet> LabelDraft::build() {
    const std::vector<Label> classOf = joinSpellings();
    for (Vote& vote : set_.votes) vote.label = classOf[vote.label];
    ranges::erase_if(set_.votes, [](const Vote& vote) { return vote.label == kNoLabel; });
    if (set_.votes.empty()) return failure("the table has no answers");
    for (std::uint32_t item = 0; item < items_.size(); ++item) set_.items.push_back(items_.text(item));
    settleTruths(classOf);
    if (set_.classes.size() > 20 && 2 * set_.classes.size() > set_.votes.size())
        warn(Message(
            "most labels occur once: each of the %1 is a class of its own, which does not suit free text and measurements",
            {set_.classes.size()}));
    return std::move(set_);
}

}  // namespace loom

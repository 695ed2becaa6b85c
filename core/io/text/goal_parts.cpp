#include "core/io/text/goal_parts.h"

#include <algorithm>

#include "core/base/trim.h"
#include "core/base/typed_text.h"

namespace loom {
namespace {

struct RelationWord {
    std::string_view word;
    GoalRelation relation;
};
// Of two that begin at the same place the longer comes first.
constexpr RelationWord kRelationWords[]{{"<=", GoalRelation::atMost},         {"=<", GoalRelation::atMost},
                                        {"≤", GoalRelation::atMost},          {">=", GoalRelation::atLeast},
                                        {"≥", GoalRelation::atLeast},         {"<", GoalRelation::below},
                                        {">", GoalRelation::above},           {"==", GoalRelation::equal},
                                        {"=", GoalRelation::equal},           {" before ", GoalRelation::atMost},
                                        {" by ", GoalRelation::atMost},       {" within ", GoalRelation::atMost},
                                        {" at most ", GoalRelation::atMost},  {" no more than ", GoalRelation::atMost},
                                        {" below ", GoalRelation::below},     {" under ", GoalRelation::below},
                                        {" less than ", GoalRelation::below}, {" at least ", GoalRelation::atLeast},
                                        {" above ", GoalRelation::above},     {" over ", GoalRelation::above},
                                        {" more than ", GoalRelation::above}};

}  // namespace

std::optional<GoalParts> splitGoal(std::string_view typed) {
    const std::string text = plainTyped(withoutQuotes(typed)), small = lowerCase(text);
    const std::size_t from = text.rfind(']') + 1;  // behind the group of jobs, if there is one
    const RelationWord* first =
        std::ranges::min_element(kRelationWords, {}, [&](const RelationWord& each) { return small.find(each.word, from); });
    const std::size_t at = small.find(first->word, from);
    if (at == std::string::npos) return std::nullopt;
    std::string_view metric = trim(std::string_view(text).substr(0, at));
    for (const std::string_view filler : {" must be", " is", " stays"})
        if (metric.ends_with(filler)) metric.remove_suffix(filler.size());
    return GoalParts{std::string(metric), first->word, first->relation,
                     std::string(trim(std::string_view(text).substr(at + first->word.size())))};
}

}  // namespace loom

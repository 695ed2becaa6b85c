#include "core/features/programs/protocols/membership/outlook.h"

#include <utility>

namespace loom::membership {

ProgramLabels words() {
    ProgramLabels words;
    words.figures = {{"false suspicions", Text(), MeasureUnit::number, Better::less},
                     {"false deaths", Text(), MeasureUnit::number, Better::less},
                     {"time to first suspicion", Text(), MeasureUnit::seconds, Better::less},
                     {"time to first declared dead", Text(), MeasureUnit::seconds, Better::less},
                     {"time until all know", Text(), MeasureUnit::seconds, Better::less},
                     {"messages a member a second", Text(), MeasureUnit::perSecond, Better::less},
                     {"probe periods to the first ping", Text(), MeasureUnit::number, Better::less},
                     {"probes", Text(), MeasureUnit::number, Better::neither},
                     {"failed probes", Text(), MeasureUnit::number, Better::less}};
    words.states = {{"sees all alive", Tone::quiet}, {"suspects some", Tone::active}, {"misses some", Tone::trouble}};
    words.values = {"incarnation meant", "alive again", "suspected", "declared dead", "did not answer"};
    return words;
}

void Outlook::judge(std::uint32_t member, Verdict before, Verdict now, std::uint32_t incarnation, ProcessContext& context) {
    const State was = state();
    suspects_ += (now == Verdict::suspect ? 1U : 0U) - (before == Verdict::suspect ? 1U : 0U);
    dead_ += (now == Verdict::dead ? 1U : 0U) - (before == Verdict::dead ? 1U : 0U);
    if (std::exchange(meant_, incarnation) != incarnation) context.set(meant, incarnation);
    context.set(now == Verdict::alive ? alive : now == Verdict::suspect ? suspected : dead, member);
    if (state() != was) context.enter(state(), incarnation_);
}

void Outlook::renew(std::uint32_t incarnation, ProcessContext& context) {
    incarnation_ = incarnation;
    context.enter(state(), incarnation);
}

}  // namespace loom::membership

#include "core/features/crowd/system/crowd_messages.h"

#include "core/features/crowd/system/crowd_figures.h"

namespace loom {

namespace {

// In the order of CrowdRule.
constexpr RuleText kCrowdRuleTexts[] = {
    {Text("%node arrives.")},
    {Text("%node leaves.")},
    {Text("%node takes a batch that begins with %task (items: %other).")},
    {Text("The lease of %node ends (items issued again: %other).")},
    {Text("%node answers “%named” to %task, and is paid %1."), {kAsNumber}},
    {Text("%node hands %task back.")},
    {Text("%node has not answered %task within the time limit, and is not paid for it.")},
    {Text("The lease of %node runs out before %task is answered (items issued again: %other).")},
    {Text("%task is taken from %node: the answer is no longer needed.")},
    {Text("%task is next for %node, whose recorded answers end here.")},
    {Text("%task goes to people: the model-labelled “%named” has a confidence of %1, below the threshold of %2."),
     {kAsNumber, kAsNumber}},
    {Text("%task goes to people without a guess: no machine could run the model on it.")},
    {Text("%task is not decided (answers: %1), and needs at least %other more."), {kAsNumber}},
    {Text("%task is tied (answers: %1), so one more person is asked."), {kAsNumber}},
    {Text("%task is tied (answers: %1), so an expert is asked."), {kAsNumber}},
    {Text("%task is model-labelled “%named”: the confidence of %1 reaches the threshold of %2."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: it has all that were asked for."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: that class is the first to reach the quorum."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: that class leads by %3."), {kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: weighed by reputation, they give it a posterior of %3."),
     {kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: that class has %3 points."), {kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task is “%named” by one answer: it is of a trusted person (confirmed answers in a row: %3)."),
     {kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: an expert has broken the tie."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: the script says that they are enough."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: it may have no more."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: it needs more, but nobody is left who may answer it."), {kAsNumber, kAsNumber}},
    {Text("%task is “%named” by %1 of %2 answers: it needs more, but the budget is spent."), {kAsNumber, kAsNumber}},
    {Text("%task stays model-labelled “%named”, with a confidence of %1: no person's answer can be had."), {kAsNumber}},
    {Text("%task stays without a label: %select{nobody is left who may answer it|the budget is spent}1."), {kAsNumber}},
    {Text("%node is paid a bonus of %1: the answer to %task agrees with the decision."), {kAsNumber}},
    {Text("%node passes the screening with %1 of %2 gold items right."), {kAsNumber, kAsNumber}},
    {Text("%node fails the screening with %1 of %2 gold items right, and is asked no more."), {kAsNumber, kAsNumber}},
    {Text("%node is banned with %1 of %2 gold items right."), {kAsNumber, kAsNumber}},
    {Text("%task is open again: its decision does not stand without the answer of %node, who is banned.")},
};

}  // namespace

SystemTexts crowdTexts() {
    SystemTexts texts{Text("kind of item")};
    texts.rules.insert(texts.rules.end(), std::begin(kCrowdRuleTexts), std::end(kCrowdRuleTexts));
    texts.gauges = {
        {{"present", Text("people present")}}, {{"undecided", Text("undecided items")}}, {{"spent", Text("money spent")}}};
    texts.figures = crowdMetricTexts();
    return texts;
}

}  // namespace loom

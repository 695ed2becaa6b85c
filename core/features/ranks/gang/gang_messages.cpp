#include "core/features/ranks/gang/gang_messages.h"

#include <vector>

namespace loom {

namespace {

// In the order of GangRule.
constexpr RuleText kGangRuleTexts[] = {
    {Text("%task is placed on %node.")},
    {Text("%task moves from %other to %node: its server cannot be used."), {}, Noun::node},
    {Text("The job runs from step %1 on %2 ranks."), {kAsNumber, kAsNumber}},
    {Text("Step %1 is simulated."), {kAsNumber}},
    {Text("The simulated step took %1."), {kAsTime}},
    {Text("Nothing has changed since the last simulated step, which took %1: from step %2 on it is repeated."),
     {kAsTime, kAsNumber},
     Noun::number,
     {"reuses", Text("stretches of repeated steps"), MeasureUnit::number, Better::neither}},
    {Text("Repeated steps (%1) took %2: %3 times what was simulated."), {kAsNumber, kAsTime, kAsNumber}},
    {Text("A checkpoint begins before step %1. It blocks the ranks for %2."), {kAsNumber, kAsTime}},
    {Text("The ranks have handed over their state and go on.")},
    {Text("The checkpoint before step %1 is complete."),
     {kAsNumber},
     Noun::number,
     {"checkpoints", Text("checkpoints"), MeasureUnit::number, Better::neither}},
    {Text("%node has failed under %task in step %1. All ranks stop, and will go back to step %2."), {kAsNumber, kAsNumber}},
    {Text("%task on %node has ended with an error in step %1. All ranks stop, and will go back to step %2."),
     {kAsNumber, kAsNumber}},
    {Text("%task on %node is cut off in step %1. All ranks stop, and will go back to step %2."), {kAsNumber, kAsNumber}},
    {Text("%task has a node again, %node. All ranks stop in step %1 to take it in, and will go back to step %2."),
     {kAsNumber, kAsNumber}},
    {Text("%task is lost with %node. The others go on."),
     {},
     Noun::number,
     {"lostRanks", Text("ranks lost without an interruption"), MeasureUnit::number, Better::less}},
    {Text("No server is free: the job waits for a place for %task (ranks without one: %1)."), {kAsNumber}},
    {Text("The ranks start again in %1, and read the checkpoint in %2."), {kAsTime, kAsTime}},
    {Text("The job goes on with %1 of its %2 ranks."), {kAsNumber, kAsNumber}},
    {Text("%task has started again on %node and joins the others.")},
    {Text("All ranks are done.")},
};

template <class Item>
void putGangFirst(std::vector<Item>& own, const std::vector<Item>& shared) {
    own.insert(own.begin(), shared.begin(), shared.end());
}

}  // namespace

SystemTexts gangTexts(SystemTexts own) {
    putGangFirst(own.rules, {std::begin(kGangRuleTexts), std::end(kGangRuleTexts)});
    putGangFirst(own.gauges,
                 {{{"progress", Text("steps done")}},
                  {{"ranksRunning", Text("running ranks")}},
                  {{"serversAway", Text("servers under repair")},
                   kAsNumber,
                   false,
                   {"mostServersAway", Text("most servers under repair at once"), MeasureUnit::number, Better::less}}});
    putGangFirst(own.figures,
                 {{"steps", Text("steps"), MeasureUnit::number, Better::neither},
                  {"simulatedSteps", Text("steps simulated in full"), MeasureUnit::number, Better::neither},
                  {"stepSeconds", Text("time of a step"), MeasureUnit::seconds, Better::less},
                  {"goodput", Text("goodput"), MeasureUnit::number, Better::more},
                  {"stops", Text("interruptions"), MeasureUnit::number, Better::less},
                  {"timeBetweenStops", Text("running time between interruptions"), MeasureUnit::seconds, Better::more},
                  {"checkpointInterval", Text("work between checkpoints"), MeasureUnit::seconds, Better::neither},
                  {"usefulTime", Text("useful time"), MeasureUnit::seconds, Better::neither},
                  {"repeatedTime", Text("time of work done again"), MeasureUnit::seconds, Better::less},
                  {"savingTime", Text("checkpoint time"), MeasureUnit::seconds, Better::less},
                  {"restartingTime", Text("restart time"), MeasureUnit::seconds, Better::less},
                  {"waitingTime", Text("time waiting for a server"), MeasureUnit::seconds, Better::less},
                  {"waitingShare", Text("share of the time waiting for a server"), MeasureUnit::number, Better::less}});
    return own;
}

}  // namespace loom

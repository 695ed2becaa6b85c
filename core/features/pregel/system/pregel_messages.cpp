#include "core/features/pregel/system/pregel_messages.h"

namespace loom {

namespace {

constexpr MeasureDef kPregelRecoveries{"recoveries", Text("recoveries"), MeasureUnit::number, Better::less};

// In the order of PregelRule.
constexpr RuleText kPregelRuleTexts[] = {
    {Text("Worker %other runs on %node: of the open nodes with enough free cores (%1), none has fewer workers."), {kAsNumber}},
    {Text("%task cannot begin: no open node has enough free cores (%1) for worker %other."), {kAsNumber}},
    {Text("Superstep %1 waited %3 for %2 of partitions to be loaded; %task on %node was the last to finish."),
     {kAsNumber, kAsBytes, kAsTime}},
    {Text("Superstep %1 waited for %task on %node, which has more to do than others: its active vertices (%2) and "
          "messages (%3) took %4, against a mean of %5. Its heaviest partition is %other."),
     {kAsNumber, kAsNumber, kAsNumber, kAsTime, kAsTime}},
    {Text("Superstep %1 waited for %task on %node, which ran slowly: it took %2 for what the fastest core does in %3; "
          "the mean was %4."),
     {kAsNumber, kAsTime, kAsTime, kAsTime}},
    {Text("In superstep %1 no worker waited for another's computing: each took %2."), {kAsNumber, kAsTime}},
    {Text("%task had computed after %1, and worker %other needed %2 longer."), {kAsTime, kAsTime}},
    {Text("Superstep %1 then waited %2 for messages, last for those from %node. %other had the most to move: %3 out and "
          "%4 in."),
     {kAsNumber, kAsTime, kAsBytes, kAsBytes},
     Noun::node},
    {Text("Superstep %1 ends with a barrier of %2. Another follows (active vertices: %3, messages to read: %4)."),
     {kAsNumber, kAsTime, kAsNumber, kAsNumber}},
    {Text("Superstep %1 is the last: every vertex has voted to halt, and no message is left to read."), {kAsNumber}},
    {Text("Superstep %1 is the last: the number of iterations is %2."), {kAsNumber, kAsNumber}},
    {Text("Superstep %1 is the last: an aggregator says that the ranks changed by %2 in the one before, less than %3."),
     {kAsNumber, kAsNumber, kAsNumber}},
    {Text("A checkpoint is written before superstep %1: checkpointEvery is %2."), {kAsNumber, kAsNumber}},
    {Text("A checkpoint is written before superstep %1: %2 have passed without one, and the best interval is %3 where saving "
          "takes %4 and failures are %5 apart."),
     {kAsNumber, kAsTime, kAsTime, kAsTime, kAsTime}},
    {Text("The checkpoint of superstep %1 is complete: %2 took %3, and %task on %node was the last to finish."),
     {kAsNumber, kAsBytes, kAsTime},
     Noun::number,
     {"checkpoints", Text("checkpoints"), MeasureUnit::number, Better::neither}},
    {Text("Worker %other has ended with an error in %task on %node, and its partitions are lost.")},
    {Text("%node is declared dead in superstep %1, and its workers (%2) are lost with their partitions."),
     {kAsNumber, kAsNumber}},
    {Text("%node has taken no work for %1, so worker %other is given up there."), {kAsTime}},
    {Text("The checkpoint of superstep %1 cannot be used: a part of it has no replica that can be read."), {kAsNumber}},
    {Text("Recovery cannot be confined: the logs of messages do not reach back to superstep %1."), {kAsNumber}},
    {Text("Worker %other on %node takes over partitions (%1) of workers that have no node: each goes to who holds least."),
     {kAsNumber}},
    {Text("All partitions (%3) go back from superstep %1 to the checkpoint of superstep %2."),
     {kAsNumber, kAsNumber, kAsNumber},
     Noun::number,
     kPregelRecoveries},
    {Text("Only the lost partitions (%3) go back from superstep %1 to the checkpoint of superstep %2; the others send them "
          "logged messages."),
     {kAsNumber, kAsNumber, kAsNumber},
     Noun::number,
     kPregelRecoveries},
    {Text("All partitions (%3) go back from superstep %1 to the input and superstep %2: there is no checkpoint."),
     {kAsNumber, kAsNumber, kAsNumber},
     Noun::number,
     kPregelRecoveries},
    {Text("The job is back at superstep %1, %2 after the failure was noticed."), {kAsNumber, kAsTime}},
    {Text("Worker %other has a node again, %node, and gets its partitions (%1) back."), {kAsNumber}},
    {Text("What %node sends has not arrived, and is sent again in %1."), {kAsTime}},
    {Text("Only the lost partitions (%3) go back from superstep %1 to the input and superstep %2; the others send them "
          "logged messages."),
     {kAsNumber, kAsNumber, kAsNumber},
     Noun::number,
     kPregelRecoveries},
    {Text("No checkpoint is ever due: the failure plan has no random crashes, and no mtbf is given.")},
    {Text("%task cannot begin: %node does not answer or takes no work.")},
    {Text("%task begins on %node, where worker %other is: the master has ordered this superstep of all workers.")},
};

GaugeText pregelSum(const char* name, Text soFar, Text title, const char* released = "") {
    return {{name, soFar, released}, kAsTime, false, {name, title, MeasureUnit::seconds, Better::less}};
}

}  // namespace

SystemTexts pregelTexts() {
    SystemTexts texts{Text("superstep"), {std::begin(kPregelRuleTexts), std::end(kPregelRuleTexts)}};
    texts.gauges = {{{"active", Text("active vertices")}},
                    {{"messages", Text("messages of the superstep")}},
                    {{"workers", Text("workers with a node")}},
                    pregelSum("barrierWait", Text("barrier wait so far"), Text("barrier wait (longest less mean)")),
                    pregelSum("superstepTime", Text("time in supersteps so far"), Text("time in supersteps")),
                    pregelSum("loadTime", Text("time loading so far"), Text("time loading")),
                    pregelSum("checkpointTime", Text("checkpoint time so far"), Text("checkpoint time"), "time saving so far"),
                    pregelSum("recoveryTime", Text("recovery time so far"), Text("recovery time"))};
    texts.figures = {{"supersteps", Text("supersteps"), MeasureUnit::number, Better::neither},
                     {"vertices", Text("vertices", "pregel"), MeasureUnit::number, Better::neither},
                     {"edges", Text("edges"), MeasureUnit::number, Better::neither},
                     {"workers", Text("workers"), MeasureUnit::number, Better::less},
                     {"partitions", Text("partitions"), MeasureUnit::number, Better::neither},
                     {"messages", Text("messages before combining"), MeasureUnit::number, Better::less},
                     {"combinedMessages", Text("messages after combining"), MeasureUnit::number, Better::neither},
                     {"remoteMessages", Text("messages between workers"), MeasureUnit::number, Better::less},
                     {"cutEdges", Text("cut edges"), MeasureUnit::number, Better::less},
                     {"imbalance", Text("imbalance (longest over mean)"), MeasureUnit::number, Better::less},
                     {"reached", Text("vertices reached"), MeasureUnit::number, Better::neither},
                     {"farthest", Text("distance of the farthest"), MeasureUnit::number, Better::neither},
                     {"groups", Text("components or communities"), MeasureUnit::number, Better::neither},
                     {"largestGroup", Text("vertices of the largest"), MeasureUnit::number, Better::neither},
                     {"greatestValue", Text("greatest value"), MeasureUnit::number, Better::neither}};
    return texts;
}

}  // namespace loom

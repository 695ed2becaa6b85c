#include "core/features/dask/dask_messages.h"

#include <vector>

namespace loom {

namespace {

// In the order of DaskRule, after the levels of stealing.
constexpr RuleText kDaskRuleTexts[] = {
    {Text("%task goes to %node, the only worker that holds an input of it and can take it; it should start there in %1."),
     {kAsTime}},
    {Text("%task goes to %node: of the %1 workers that hold an input it would start it first, in %2 (%3 of work per thread, %4 "
          "to fetch); %other would in %5."),
     {kAsNumber, kAsTime, kAsTime, kAsBytes, kAsTime},
     Noun::node},
    {Text("%task goes to %node: no worker that can take it holds an input, and of %1 it would start it first, in %2."),
     {kAsNumber, kAsTime}},
    {Text("%task goes to %node, which it names; it should start there in %1."), {kAsTime}},
    {Text("%task is a root and queuing is off: %node would start it first, in %1, and gets up to %2 neighbours in a row."),
     {kAsTime, kAsNumber}},
    {Text("%task is a root and queuing is off: it follows its neighbour to %node, whatever that has to do (tasks there: %1)."),
     {kAsNumber}},
    {Text("%task has no inputs and goes to %node, which has %2 of work: the %1 workers that are idle, or all if none is, "
          "take turns, and among fewer than 20 the least occupied goes first."),
     {kAsNumber, kAsTime}},
    {Text("%task is a root and goes to %node: with %1 of %2 slots taken it has fewest tasks per thread among the workers with a "
          "free slot."),
     {kAsNumber, kAsNumber}},
    {Text("%task is queued at the scheduler: it is one of %1 roots for %2 threads, and no worker has a free slot."),
     {kAsNumber, kAsNumber},
     Noun::number,
     {"queuedTasks", Text("tasks that were queued"), MeasureUnit::number, Better::less}},
    {Text("%task waits: no running worker can take it (running: %1)."), {kAsNumber}},
    {Text("%node is idle and asks %other for %task, of level %1: it would be done with it in %2, no later than the %3 of "
          "work that %other has, less half of the task."),
     {kAsNumber, kAsTime, kAsTime},
     Noun::node,
     {"stealRequests", Text("requests to steal"), MeasureUnit::number, Better::neither}},
    {Text("%node does not give %task to %other: it has begun it, or does not answer. It is not asked for it again."),
     {},
     Noun::node,
     {"stealsRefused", Text("steals refused"), MeasureUnit::number, Better::less}},
    {Text("%node has given up %task, but the thief takes no work any more: it is placed anew.")},
    {Text("%task waits on %node for %2 of input on other workers (results: %1)."), {kAsNumber, kAsBytes}},
    {Text("%task waits on %node for a thread or for resources; ready tasks start by priority (running: %1, ready: %2)."),
     {kAsNumber, kAsNumber}},
    {Text("%task waits on %node, which is paused.")},
    {Text("%task waits on %node, which starts nothing while it writes results to its disk.")},
    {Text("%node fetches %2 from %other in one message, first of all for %task (results: %1)."),
     {kAsNumber, kAsBytes},
     Noun::node,
     {"fetches", Text("messages that fetch results"), MeasureUnit::number, Better::less}},
    {Text("%node fetches %2 from %other, which is retiring and has the only replica (results: %1)."),
     {kAsNumber, kAsBytes},
     Noun::node,
     {"fetches", Text("messages that fetch results"), MeasureUnit::number, Better::less}},
    {Text("%node fetches no more for now: %2 are on their way, and its limit is %4 (messages: %1, limit: %3)."),
     {kAsNumber, kAsBytes, kAsNumber, kAsBytes}},
    {Text("%other is too busy to serve %node: its connections are all in use (%1 of %2)."),
     {kAsNumber, kAsNumber},
     Noun::node,
     {"busyAnswers", Text("fetches turned away"), MeasureUnit::number, Better::less}},
    {Text("The fetch of %node from %other has broken: it asks other holders, and this one again in %1."), {kAsTime}, Noun::node},
    {Text("%task is done, and %2 that nobody needs any more are released (results: %1)."), {kAsNumber, kAsBytes}},
    {Text("The active memory manager drops the replica of %other on %node: there are %1, and its readers need %2."),
     {kAsNumber, kAsNumber},
     Noun::data,
     {"replicasDropped", Text("replicas dropped"), MeasureUnit::number, Better::less}},
    {Text("%node spills what it has used least recently: its results take %1, above the target of %2."), {kAsBytes, kAsBytes}},
    {Text("%node spills what it has used least recently: its process takes %1, above %2, and is to come down to %3."),
     {kAsBytes, kAsBytes, kAsBytes}},
    {Text("%node cannot spill: %1 are on its disk, and the next result would pass the limit of %2."), {kAsBytes, kAsBytes}},
    {Text("%task first reads %1 of its inputs back from the disk of %node."), {kAsBytes}},
    {Text("%node pauses: its process takes %1, above %2; %3 of that is unmanaged and cannot be spilled."),
     {kAsBytes, kAsBytes, kAsBytes},
     Noun::number,
     {"pauses", Text("pauses of workers"), MeasureUnit::number, Better::less}},
    {Text("%node resumes: its process takes %1, no more than %2."), {kAsBytes, kAsBytes}},
    {Text("The nanny restarts %node: its process takes %1, above %2; %3 of that is unmanaged."),
     {kAsBytes, kAsBytes, kAsBytes},
     Noun::number,
     {"restarts", Text("restarts of workers"), MeasureUnit::number, Better::less}},
    {Text("%node joins as an empty worker (threads: %1)."), {kAsNumber}},
    {Text("The scheduler removes %node, which has died or is silent: its tasks (%1) and the needed results that only it had "
          "(%2) are lost."),
     {kAsNumber, kAsNumber},
     Noun::number,
     {"workersLost", Text("workers lost"), MeasureUnit::number, Better::less}},
    {Text("%node leaves as announced (tasks: %1, needed results that only it had: %2)."), {kAsNumber, kAsNumber}},
    {Text("%node is to go: it gets no more tasks, gives back those it has not begun, and hands over its results.")},
    {Text("%node is not to go after all, and takes tasks again.")},
    {Text("%task is taken back from %node, which leaves or has lost its disk, and is placed anew.")},
    {Text("%task was assigned to %node when that died, and is placed anew: this is death %1 of the %2 that it may survive."),
     {kAsNumber, kAsNumber}},
    {Text("%task fails with KilledWorker: %1 workers have died with it, the last of them %node, and %2 are allowed."),
     {kAsNumber, kAsNumber}},
    {Text("%task runs again: %other is needed, and no worker has it any more."),
     {},
     Noun::data,
     {"recomputed", Text("recomputed tasks"), MeasureUnit::number, Better::less}},
    {Text("%task waits again: its input %other is lost and must be computed anew."), {}, Noun::data},
    {Text("%task has raised an error on %node and runs again: this is retry %1 of %2."),
     {kAsNumber, kAsNumber},
     Noun::number,
     {"retries", Text("retries after errors"), MeasureUnit::number, Better::less}},
    {Text("%task has raised an error on %node, and none of its %1 retries is left: the job fails."), {kAsNumber}},
};

std::vector<GaugeText> daskGaugeTexts() {
    return {
        {{"processMemory", Text("memory of the process")},
         kAsBytes,
         true,
         {"peakMemory", Text("peak memory of a worker"), MeasureUnit::bytes, Better::less}},
        {{"managedMemory", Text("results in memory")},
         kAsBytes,
         true,
         {"peakManaged", Text("peak of a worker's results in memory"), MeasureUnit::bytes, Better::less}},
        {{"spilled", Text("results on disk")},
         kAsBytes,
         true,
         {"peakSpilled", Text("peak of a worker's results on disk"), MeasureUnit::bytes, Better::less}},
        {{"stored", Text("bytes stored in the cluster")},
         kAsBytes,
         false,
         {"peakStored", Text("peak of bytes stored in the cluster"), MeasureUnit::bytes, Better::less}},
        {{"queued", Text("tasks queued")},
         kAsNumber,
         false,
         {"peakQueued", Text("most tasks queued"), MeasureUnit::number, Better::less}},
        {{"processing", Text("tasks processing")},
         kAsNumber,
         true,
         {"peakProcessing", Text("most tasks processing on a worker"), MeasureUnit::number, Better::less}},
        {{"occupancy", Text("occupancy", "dask")},
         kAsTime,
         true,
         {"peakOccupancy", Text("peak occupancy of a worker"), MeasureUnit::seconds, Better::less}},
        {{.name = "bandwidth",
          .title = Text("bandwidth as the scheduler estimates it"),
          .released = "bandwidth that the scheduler believes"},
         Dimension::bandwidth,
         false},
        {{"fetched", Text("bytes fetched so far")}, kAsBytes, true},
        {{"fetchTime", Text("transfer time so far")}, kAsTime, true},
        {{"pausedTime", Text("time paused so far")}, kAsTime, true},
    };
}

}  // namespace

SystemTexts daskTexts() {
    SystemTexts texts{Text("task group")};
    texts.rules.assign(kDaskStealLevels, {Text("%other had not begun %task, of level %1, and gives it to %node."),
                                          {kAsNumber},
                                          Noun::node,
                                          {"steals", Text("tasks stolen"), MeasureUnit::number, Better::neither}});
    texts.rules.insert(texts.rules.end(), std::begin(kDaskRuleTexts), std::end(kDaskRuleTexts));
    texts.gauges = daskGaugeTexts();
    texts.figures = {
        {"transferBytes", Text("bytes between workers"), MeasureUnit::bytes, Better::less},
        {"transferSeconds", Text("transfer time"), MeasureUnit::seconds, Better::less},
        {"transferShare", Text("share of transfers in transfer and compute time"), MeasureUnit::number, Better::less},
        {"pausedSeconds", Text("time that workers were paused"), MeasureUnit::seconds, Better::less},
        {"schedulerSeconds", Text("scheduler overhead"), MeasureUnit::seconds, Better::less},
        {"slots", Text("slots for roots"), MeasureUnit::number, Better::neither},
        {"peakStoredQueued", Text("peak of bytes stored, with queuing"), MeasureUnit::bytes, Better::less},
        {"peakStoredUnqueued", Text("peak of bytes stored, without queuing"), MeasureUnit::bytes, Better::less},
    };
    return texts;
}

}  // namespace loom

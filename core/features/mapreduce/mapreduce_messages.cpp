#include "core/features/mapreduce/mapreduce_messages.h"

namespace loom {

namespace {

constexpr MeasureDef kMapReduceKilled{"killedAttempts", Text("killed attempts"), MeasureUnit::number, Better::less};
constexpr MeasureDef kMapReduceFailed{"failedAttempts", Text("failed attempts"), MeasureUnit::number, Better::less};
constexpr MeasureDef kMapReduceBackups{"backups", Text("speculative attempts"), MeasureUnit::number, Better::less};
constexpr MeasureDef kMapReduceRerun{"mapsRunAgain", Text("maps run again for a lost output"), MeasureUnit::number, Better::less};

// In the order of MapReduceRule.
// clang-format off
constexpr RuleText kMapReduceRuleTexts[] = {
    {Text("The job of %task is submitted, and starts up for %1."),
     {kAsTime}},
    {Text("%task runs on %node, which holds its split."),
     {}, Noun::number, {"dataLocalMaps", Text("data-local maps"), MeasureUnit::number, Better::more}},
    {Text("%task runs on %node, whose rack holds its split: no map of its job that may run there has its split on the node."),
     {}, Noun::number, {"rackLocalMaps", Text("rack-local maps"), MeasureUnit::number, Better::neither}},
    {Text("%task runs on %node, though its split is not in that rack: no nearer map of its job could run there."),
     {}, Noun::number, {"offRackMaps", Text("off-rack maps"), MeasureUnit::number, Better::less}},
    {Text("%task runs on %node, which the job names for it.")},
    {Text("%task is the first in its queue that may run on %node, which has a free slot.")},
    {Text("%task waits until %1 of the %2 maps are done (slow start)."),
     {kAsNumber, kAsNumber}},
    {Text("The reduces from %task on may begin: %1 of the %2 maps are done."),
     {kAsNumber, kAsNumber}},
    {Text("%task waits for a slot: %1 tasks of its phase wait, and %2 slots are free."),
     {kAsNumber, kAsNumber}},
    {Text("%task waits for a node to ask: each does so every %1."),
     {kAsTime}},
    {Text("%task waits for workers: %1 of %2 nodes have joined its job."),
     {kAsNumber, kAsNumber}},
    {Text("%task waits, since %1 maps wait for the same cores: reduces may hold %2 of %3 slots now."),
     {kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task lets %node pass, and waits up to %1 for a node with its split and as long again for a rack with it."),
     {kAsTime}},
    {Text("%task waits, though slots are free: it may not run on their nodes now.")},
    {Text("%task waits to write: the file system takes %1, and %2 other writes wait."),
     {Dimension::bandwidth, kAsNumber}},
    {Text("%task is killed on %node: %1 maps wait, none runs, and no slot is free for them."),
     {kAsNumber}, Noun::number, kMapReduceKilled},
    {Text("%task spills %1 times, as its output of %2 exceeds the %3 at which its buffer is spilled, and merges the runs."),
     {kAsNumber, kAsBytes, kAsBytes}},
    {Text("%task writes %1 of the %2 that it fetches to its disk, in %3 runs: its heap is %4. Merges write %5 more."),
     {kAsBytes, kAsBytes, kAsNumber, kAsBytes, kAsBytes}},
    {Text("The combiner of %task leaves %1 of %2."),
     {kAsBytes, kAsBytes}},
    {Text("%task gets a speculative attempt: only %1 of the %2 tasks of its phase remain, and speculative execution begins at %3."),
     {kAsNumber, kAsNumber, kAsNumber}, Noun::number, kMapReduceBackups},
    {Text("%task gets a speculative attempt: after %1 on %node its progress is %2, at least 0.2 below the mean of %3."),
     {kAsTime, kAsNumber, kAsNumber}, Noun::number, kMapReduceBackups},
    {Text("%task gets a speculative attempt: at a progress of %1 on %node it would need %2 more, a new attempt %3; no other task gains more."),
     {kAsNumber, kAsTime, kAsTime}, Noun::number, kMapReduceBackups},
    {Text("The speculative attempt of %task on %node is done first, after %1."),
     {kAsTime}, Noun::number, {"backupWins", Text("speculative attempts that won"), MeasureUnit::number, Better::neither}},
    {Text("%task is killed on %node after %1: its attempt on %other is done."),
     {kAsTime}, Noun::node, kMapReduceKilled},
    {Text("%task fails on %node by an error of its own: failure %1 of at most %2."),
     {kAsNumber, kAsNumber}, Noun::number, kMapReduceFailed},
    {Text("%task fails on %node, since it reaches no replica of a file that it reads: failure %1 of at most %2."),
     {kAsNumber, kAsNumber}, Noun::number, kMapReduceFailed},
    {Text("%task fails on %node, since no replica of its output could be written: failure %1 of at most %2."),
     {kAsNumber, kAsNumber}, Noun::number, kMapReduceFailed},
    {Text("%task has failed %1 times, which ends its job."),
     {kAsNumber}},
    {Text("%task skips from now on the record on which it has failed %1 times."),
     {kAsNumber}, Noun::number, {"skippedRecords", Text("bad records skipped"), MeasureUnit::number, Better::less}},
    {Text("The job of %task blacklists %node, where %1 of its attempts have failed."),
     {kAsNumber}, Noun::number, {"blacklistedNodes", Text("nodes blacklisted"), MeasureUnit::number, Better::less}},
    {Text("The attempt of %task is lost with %node; that does not count as a failure."),
     {}, Noun::number, kMapReduceKilled},
    {Text("%task runs again: its output was on %node, which is lost, and a reduce has yet to fetch it."),
     {}, Noun::number, kMapReduceRerun},
    {Text("%task runs again: its output was on the failed disk of %node, and a reduce has yet to fetch it."),
     {}, Noun::number, kMapReduceRerun},
    {Text("%task runs again: %1 fetches from %node have failed, at least half as many as the %2 reduces that fetch."),
     {kAsNumber, kAsNumber}, Noun::number, kMapReduceRerun},
    {Text("The output of %task on %node is lost, but every reduce has it already.")},
    {Text("%task runs again: its output was lost, and a new attempt of %other needs it."),
     {}, Noun::task, kMapReduceRerun},
    {Text("%task cannot fetch %1 map outputs from %other, and tries again in %2."),
     {kAsNumber, kAsTime}, Noun::node, {"failedFetches", Text("failed fetches"), MeasureUnit::number, Better::less}},
    {Text("%task fails on %node, since its fetches keep breaking and bring nothing: failure %1 of at most %2."),
     {kAsNumber, kAsNumber}, Noun::number, kMapReduceFailed},
    {Text("The master is lost with %node. Attempt %1 of at most %2 begins in %3, and keeps what is done."),
     {kAsNumber, kAsNumber, kAsTime}, Noun::number, {"masterRestarts", Text("restarts of the master"), MeasureUnit::number, Better::less}},
    {Text("%task is killed on %node: the master that began it is lost."),
     {}, Noun::number, kMapReduceKilled},
    {Text("The master is lost with %node in attempt %1, its last: its jobs end."),
     {kAsNumber}},
    {Text("%task is killed on %node: its job is done without it."),
     {}, Noun::number, kMapReduceKilled},
    {Text("The shuffle of the job of %task has %1 pairs of a map and a reduce: equal fetches are simulated together."),
     {kAsNumber}},
};
// clang-format on

}  // namespace

SystemTexts mapReduceTexts() {
    SystemTexts texts{Text("stage"), {std::begin(kMapReduceRuleTexts), std::end(kMapReduceRuleTexts)}};
    texts.gauges = {
        {{"mapsDone", Text("maps done")}},
        {{"reducesDone", Text("reduces done")}},
        {{"runningMaps", Text("running maps")},
         kAsNumber,
         false,
         {"peakMaps", Text("most maps at once"), MeasureUnit::number, Better::less}},
        {{"runningReduces", Text("running reduces")},
         kAsNumber,
         false,
         {"peakReduces", Text("most reduces at once"), MeasureUnit::number, Better::less}},
        {{"spilled", Text("spilled so far")},
         kAsBytes,
         false,
         {"spilledBytes", Text("spilled: all that tasks wrote to their disks"), MeasureUnit::bytes, Better::less}},
    };
    texts.figures = {
        {"jobs", Text("jobs"), MeasureUnit::number, Better::neither},
        {"maps", Text("maps"), MeasureUnit::number, Better::neither},
        {"reduces", Text("reduces"), MeasureUnit::number, Better::neither},
        {"launchedMaps", Text("launched maps"), MeasureUnit::number, Better::less},
        {"launchedReduces", Text("launched reduces"), MeasureUnit::number, Better::less},
        {"dataLocalShare", Text("share of data-local maps"), MeasureUnit::number, Better::more},
        {"mapWaves", Text("waves of maps"), MeasureUnit::number, Better::less},
        {"reduceWaves", Text("waves of reduces"), MeasureUnit::number, Better::less},
        {"mapTime", Text("map phase, first begin to last commit"), MeasureUnit::seconds, Better::less},
        {"shuffleTime", Text("shuffle, first fetch to last byte"), MeasureUnit::seconds, Better::less},
        {"reduceTime", Text("after the last byte of the shuffle"), MeasureUnit::seconds, Better::less},
        {"meanMapTime", Text("mean map time"), MeasureUnit::seconds, Better::less},
        {"meanReduceTime", Text("mean reduce time"), MeasureUnit::seconds, Better::less},
        {"skew", Text("skew: largest partition over the mean"), MeasureUnit::number, Better::less},
        {"networkShuffleBytes", Text("shuffled between nodes"), MeasureUnit::bytes, Better::less},
        {"wastedShare", Text("share of task time in killed and failed attempts"), MeasureUnit::number, Better::less},
        {"makespan", Text("makespan"), MeasureUnit::seconds, Better::less},
    };
    return texts;
}

}  // namespace loom

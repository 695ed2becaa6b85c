#include "core/schedule/online/online_schedulers.h"
#include "core/schedule/registry_row.h"

namespace loom {

namespace {

QueueKey keyOf(const std::string& name) {
    if (name == "rank_u") return QueueKey::rankU;
    if (name == "user") return QueueKey::user;
    return name == "b-level" ? QueueKey::bLevel : QueueKey::staticLevel;
}

}  // namespace

void addOnlineRows(std::vector<SchedulerRow>& rows) {
    std::vector<SchedulerRow> added = {
        {{"priority-queue",
          "online: the highest-priority ready task goes to an idle node",
          "Topcuoglu, Hariri, Wu, IEEE TPDS 13(3), 2002, for rank_u",
          {choiceParam(
               "key", {"rank_u", "b-level", "static-level", "user"},
               "longest path to an exit with mean transfers, with transfers at mean bandwidth, or without transfers; or the "
               "task's own priority"),
           choiceParam("node", {"index", "finish"}, "the idle node of lowest number, or where the task would finish first")}},
         [](const Params& p) { return makePriorityQueue(keyOf(p.text("key")), p.text("node") == "finish"); }},
        {{"power-of-d",
          "online: first come first served; samples d nodes and takes the one with the most free cores",
          "Mitzenmacher, IEEE TPDS 12(10), 2001",
          {integerParam("d", "2", 1, 1e6, "number of nodes sampled for each task, among those it fits"),
           booleanParam("queues", false, "draw among busy nodes too, and wait in the shortest queue")}},
         [](const Params& p) { return makePowerOfD(static_cast<std::size_t>(p.integer("d")), p.boolean("queues")); }},
        {{"work-stealing",
          "online: tasks stay where their parents ran until an idle node steals them",
          "Blumofe, Leiserson, J. ACM 46(5), 1999",
          {booleanParam("half", false, "steal half of the victim's tasks instead of one"),
           booleanParam("locality", false, "steal where the task has most bytes on the thief instead of from a drawn node"),
           timeOf("latency", "0", 0, 1e9, "time until stolen tasks reach the thief's deque")}},
         [](const Params& p) {
             return makeWorkStealing(p.boolean("half"), p.boolean("locality"), Time::fromSeconds(p.number("latency")));
         }},
    };
    for (SchedulerRow& row : added) rows.push_back(std::move(row));
}

}  // namespace loom

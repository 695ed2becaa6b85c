// Data of the first node goes to all others. A message is a task that sends and one that receives, each pinned to its node.
#include <bit>
#include <string>
#include <vector>

#include "core/workloads/generator.h"

namespace loom {
namespace {

TaskId addPinned(GraphBuilder& builder, const std::string& kind, const std::string& suffix, std::size_t node) {
    TaskAttributes task;
    task.name = kind + suffix;
    task.kind = kind;
    task.work = 1;
    task.terms.on = {std::string("n").append(std::to_string(node))};
    return builder.addTask(task);
}

Result<TaskGraph> buildBroadcast(const Params& params, std::uint64_t) {
    const auto nodes = static_cast<std::size_t>(params.integer("nodes"));
    const auto pieces = static_cast<std::size_t>(params.integer("pieces"));
    const double messages = static_cast<double>(nodes - 1) * static_cast<double>(pieces);
    if (const Status fits = withinLimits(2 * messages, 3 * messages); !fits) return fits.error();
    const double bytes = params.number("bytes") / static_cast<double>(pieces);
    const bool direct = params.text("shape") == "direct", chain = params.text("shape") == "chain";

    GraphBuilder builder;
    std::vector<TaskId> received(nodes, TaskId::none());   // by node: the receipt of its latest piece
    std::vector<TaskId> delivered(nodes, TaskId::none());  // by node: the receipt of the latest message it sent
    for (std::size_t piece = 0; piece < pieces; ++piece)
        for (std::size_t to = 1; to < nodes; ++to) {
            const std::size_t from = direct ? 0 : chain ? to - 1 : to - std::bit_floor(to);
            const std::string suffix = "_" + std::to_string(to) + (pieces == 1 ? "" : "_" + std::to_string(piece));
            const TaskId send = addPinned(builder, "send", suffix, from);
            // A node sends one message at a time; only a direct broadcast serves all receivers at once.
            for (const TaskId before : {received[from], direct ? received[to] : delivered[from]})
                if (before.valid()) builder.addEdge(before, send);
            delivered[from] = received[to] = addPinned(builder, "receive", suffix, to);
            builder.addEdge(send, received[to], bytes);
        }
    return builder.build();
}

}  // namespace

Generator broadcastGenerator() {
    return {{"broadcast",
             "Node n0 sends the same data to n1, n2 and so on",
             "",
             {integerParam("nodes", "4", 2, 1e5, "nodes that take part, n0 included"),
              bytesParam("bytes", "100 MB", "bytes that every node gets"),
              choiceParam("shape", {"direct", "chain", "tree"}, "to all at once, each to the next, or along a binomial tree"),
              integerParam("pieces", "1", 1, 1e6, "pieces that are sent one after another")}},
            buildBroadcast};
}

}  // namespace loom

// Where the requests of devices spend their time, and how many wait at each node.
#pragma once

#include <array>
#include <vector>

#include "core/model/cost/task_origins.h"
#include "core/results/trace/run.h"

namespace loom {

// It reads records whose ids are in range. A task that serves several requests counts for the earliest, and the others wait.
class RequestTally {
public:
    // A request that does several of these at once counts for the first. A download is a transfer to a device.
    enum Activity : std::uint8_t { computing, upload, download, waiting };
    using Seconds = std::array<double, waiting + 1>;

    struct QueueStep {
        double time = 0;  // s
        int length = 0;
    };
    struct Node {
        std::vector<QueueStep> queue{{}};  // of the waiting requests whose latest task was placed here
        std::size_t tasks = 0;             // that have been placed here
    };

    // The scenario has requests of devices, and outlives the tally.
    explicit RequestTally(const Scenario& scenario);
    void fold(const Record& record);

    // The means of the answered requests. Until there is one, the times of the earliest request so far.
    [[nodiscard]] Seconds meanSeconds(Time now) const;

    TaskOrigins origins;
    std::vector<Node> nodes;
    std::size_t answered = 0;
    int uploading = 0;    // transfers from a device that are under way
    double uploaded = 0;  // B, including those

private:
    struct Request {
        Time since;  // at first its arrival
        std::array<int, waiting> open = {};
        Seconds seconds = {};
        NodeId placedOn = {};
        bool isAnswered = false;

        [[nodiscard]] Activity activity() const;
        void advance(Time now);
    };
    void change(TaskId task, const Record& record, Activity activity, int by);
    void countInQueue(const Request& request, Time now, int by);

    const TaskGraph& graph_;
    std::vector<Request> requests_;
    std::vector<std::uint32_t> requestOf_;  // by task; Record::kNone if it serves none
    std::uint32_t earliest_ = 0;
    Seconds sums_ = {};
};

}  // namespace loom

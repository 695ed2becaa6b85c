// What unrolling a program collects before its graph is built. Inside core/features/ray/model only.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/features/ray/model/remote_job.h"

namespace loom {

struct RemoteDraft {
    struct Part {
        CallId call;
        std::uint32_t index = 0;
    };
    struct Object {
        double bytes = 0;
        Part maker = {};
        std::uint32_t name = kNoRemote;  // for a put object, an index into `putNames`
    };
    struct Order {
        Part before, after;
        bool holds = true;  // the order applies under Ray; if false, it only serialises an actor's calls
    };

    RemoteJob job;                              // without its graph; the driver has its parts
    std::vector<std::pair<Part, double>> work;  // each part's time in s
    std::vector<Object> objects;
    std::vector<std::string> putNames;
    std::vector<std::pair<Part, DataId>> reads;
    std::vector<Order> orders;
};

Result<RemoteDraft> draftRemote(const RemoteDescription& description, std::uint64_t seed);

}  // namespace loom

// The client of a chain of MapReduce jobs: it submits each when its action is due and the jobs that it reads are complete.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/function.h"
#include "core/features/mapreduce/job_chain.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// It finishes the run with the last job. The runtime and the chain must outlive it.
class MapReduceSubmitter {
public:
    MapReduceSubmitter(SystemRuntime& runtime, const MapReduceChain& chain, Function<void(std::uint32_t job)> submit);

    void start();
    void complete(std::uint32_t job);

private:
    struct Job {
        bool wanted = false, complete = false;
        std::size_t parentsLeft = 0;
        std::vector<std::uint32_t> readers = {};  // numbers of jobs
        std::vector<std::uint32_t> actions = {};  // actions that are due, and end with it
    };
    struct Action {
        std::size_t afterLeft = 0;
        std::vector<std::uint32_t> followers = {};
    };

    void await(std::uint32_t action);
    void begin(std::uint32_t action);
    void end(std::uint32_t action);

    SystemRuntime& runtime_;
    const MapReduceChain& chain_;
    Function<void(std::uint32_t)> submit_;
    std::vector<Job> jobs_;
    std::vector<Action> actions_;
    std::size_t jobsLeft_;
};

}  // namespace loom

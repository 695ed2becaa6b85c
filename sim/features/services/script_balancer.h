// A user's balancer in Lua: the function choose(instances) returns a place in that list.
#pragma once

#include <memory>
#include <vector>

#include "core/features/services/service_plan.h"

namespace loom {

class LuaSandbox;

class ScriptBalancer {
public:
    struct Candidate {
        std::size_t number = 0, running = 0, waiting = 0;
    };

    // The plan must have a script. Errors name its file and line.
    static Result<std::unique_ptr<ScriptBalancer>> open(const ServicePlan& plan, std::uint64_t seed);
    ~ScriptBalancer();

    // The number of one of the candidates, which are not empty.
    Result<std::size_t> choose(std::vector<Candidate> candidates);

private:
    struct Lua;

    std::string name_;
    std::uint32_t workers_ = 0;
    std::vector<Candidate> candidates_;
    std::size_t chosen_ = 0;
    std::unique_ptr<LuaSandbox> sandbox_;
};

}  // namespace loom

// The key "autoscaler" of a scenario.
#pragma once

namespace loom {

struct Autoscaling {
    friend bool operator==(const Autoscaling&, const Autoscaling&) = default;
};

}  // namespace loom

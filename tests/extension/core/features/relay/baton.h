// The settings of the toy feature.
#pragma once

namespace loom {

struct Baton {
    double fetch = 0;  // s before the first task
    friend bool operator==(const Baton&, const Baton&) = default;
};

}  // namespace loom

// Who said what about which item.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/message.h"

namespace loom {

using Label = std::uint16_t;  // the number of a class
inline constexpr Label kNoLabel = 0xFFFF;

struct Vote {
    std::uint32_t item = 0, worker = 0;
    Label label = 0;
    double seconds = 0;  // the time taken; 0 if unknown
    friend bool operator==(const Vote&, const Vote&) = default;
};

struct Labeller {
    std::string name;
    bool isModel = false;  // the labels come from a model, and are marked so wherever they are shown
};

// A worker of a recorded set may have answered an item more than once.
struct LabelSet {
    std::vector<std::string> items;
    std::vector<Labeller> workers;
    std::vector<std::string> classes;  // sorted numerically or alphabetically; a tied vote goes to the first
    std::vector<Vote> votes;
    std::vector<Label> truth = {};  // by item, kNoLabel if unknown; empty if no truth is known
    bool truthIsModelLabelled = false;
    Messages warnings = {};
};

}  // namespace loom

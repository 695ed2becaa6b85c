// An answer that a real person gave at the keyboard.
#pragma once

#include <string>
#include <vector>

namespace loom {

struct GivenAnswer {
    std::string item;    // the item's name
    std::string label;   // the name of a class; empty: the item was handed back
    double seconds = 0;  // time from seeing the item to answering
    friend bool operator==(const GivenAnswer&, const GivenAnswer&) = default;
};

using YourAnswers = std::vector<GivenAnswer>;  // of the person of the kind `you`, in the order they were given

}  // namespace loom

// The names of tasks and kinds for pictures, which have little room for paths.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/graph/task_graph.h"

namespace loom::picture {

// The last part of a path or of a qualified name: "main.c.o" of "src/main.c.o", and "ALIGN_5" of "FLOW.MAIN.ALIGN_5".
std::string lastPartOfName(std::string_view name);

// The name itself and ever shorter forms of it. A word of up to eight letters is not cut. A picture shows the first that fits.
std::vector<std::string> shorterForms(const std::string& name);

// Cheap to make, as it reads only a sample of the tasks.
class ShortNames {
public:
    ShortNames() = default;
    explicit ShortNames(const TaskGraph& graph);
    // The last part of the name, without the words with which those of all tasks begin. A name that is only a number, as
    // in Pegasus's DAX files, follows its kind.
    [[nodiscard]] std::string of(std::string_view name, std::string_view kind = {}) const;

private:
    std::string common_;
};

}  // namespace loom::picture

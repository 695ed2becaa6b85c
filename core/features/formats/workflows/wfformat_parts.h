// The objects and arrays of a WfFormat file, and which of them holds which.
#pragma once

#include <cstdint>
#include <string_view>

namespace loom {

enum class WfPart : std::uint8_t {
    outside,
    root,
    system,
    workflow,
    specification,
    execution,
    tasks,
    task,
    executedTasks,
    executedTask,
    command,
    files,
    file,
    usedFiles,
    usedFile,
    texts,
    machines,
    machine,
    processor,
    machineNames,
    ignored
};

// What the value under the key is, if it is an object or an array.
inline WfPart partOfMember(WfPart parent, std::string_view key) {
    switch (parent) {
        case WfPart::outside:
            return WfPart::root;
        case WfPart::root:
            if (key == "runtimeSystem" || key == "wms") return WfPart::system;
            return key == "workflow" ? WfPart::workflow : WfPart::ignored;
        case WfPart::workflow:
            if (key == "specification") return WfPart::specification;
            if (key == "execution") return WfPart::execution;
            if (key == "machines") return WfPart::machines;
            return key == "tasks" || key == "jobs" ? WfPart::tasks : WfPart::ignored;
        case WfPart::specification:
            return key == "tasks" ? WfPart::tasks : key == "files" ? WfPart::files : WfPart::ignored;
        case WfPart::execution:
            if (key == "machines") return WfPart::machines;
            return key == "tasks" ? WfPart::executedTasks : WfPart::ignored;
        case WfPart::tasks:
            return WfPart::task;
        case WfPart::executedTasks:
            return WfPart::executedTask;
        case WfPart::executedTask:
            if (key == "machines") return WfPart::machineNames;
            return key == "command" ? WfPart::command : WfPart::ignored;
        case WfPart::machines:
            return WfPart::machine;
        case WfPart::machine:
            return key == "cpu" ? WfPart::processor : WfPart::ignored;
        case WfPart::files:
            return WfPart::file;
        case WfPart::usedFiles:
            return WfPart::usedFile;
        case WfPart::task:
            if (key == "files") return WfPart::usedFiles;
            return key == "parents" || key == "children" || key == "inputFiles" || key == "outputFiles" ? WfPart::texts
                                                                                                        : WfPart::ignored;
        default:
            return WfPart::ignored;
    }
}

inline bool isList(WfPart part) {
    return part == WfPart::tasks || part == WfPart::executedTasks || part == WfPart::files || part == WfPart::usedFiles ||
           part == WfPart::texts || part == WfPart::machines || part == WfPart::machineNames;
}

// These parts only describe the recorded run, so they are skipped if they have another shape.
inline bool isRecord(WfPart part) {
    return part == WfPart::machines || part == WfPart::machine || part == WfPart::processor || part == WfPart::machineNames ||
           part == WfPart::system || part == WfPart::command;
}

}  // namespace loom

// A child process in a fresh folder, whose lines of output are waited for.
#pragma once

#include <memory>

#include "core/base/function.h"
#include "core/base/os/child_process.h"
#include "core/base/os/fresh_folder.h"

namespace loom {

class LineProcess {
public:
    explicit LineProcess(const std::vector<std::string>& command);

    void writeLine(const std::string& line);
    // Without its newline. It waits until `mayWait`, which is asked ten times a second, gives an error. After an error, every
    // call gives that error.
    Result<std::string> readLine(const Function<Status()>& mayWait);

    bool showsErrors = false;  // the child's standard error is passed on to ours

private:
    FreshFolder folder_;
    Status state_;
    std::unique_ptr<ChildProcess> child_;  // null without a folder
    std::string output_, errors_;
};

}  // namespace loom

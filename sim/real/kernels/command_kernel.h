// The kernel that runs the user's own command once for each input file.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/real/kernels/kernel.h"

namespace loom {

// A command that the user has given or confirmed, with its inputs. It is a part of a Scenario that no file can state, and the
// kernel refuses to be made without it. The files are listed once, because the command may write further ones beside them.
struct ConfirmedCommand {
    std::string script{};              // from scriptOfCommand()
    std::string folder{};              // as the command gets it
    std::vector<std::string> files{};  // relative to the folder
    std::vector<double> sizes{};       // B, by file
    bool isSample = false;             // the files will be read again, which the page cache must not make faster
    Messages notes{};                  // on what is left out
};

inline constexpr Text kUnconfirmedCommand(
    "a scenario's command runs only when you confirm it%hint{, by giving it to 'clusterloom real' with --command}");

// Turns GNU parallel's {}, {.}, {/} and {/.} into the shell's parameters, so that no name of a file is ever read as shell text.
// A command without any of them gets the file as its last argument.
Result<std::string> scriptOfCommand(const std::string& command);

// `inputs` is a folder, or a folder with a pattern of names such as "photos/*.png".
Result<ConfirmedCommand> confirmedCommand(const std::string& command, const std::string& inputs);

// The largest files go to the tasks with the most work, so that the run has the order of its simulation. A failing input is
// reported, and fails no task.
Result<std::unique_ptr<Kernel>> commandKernel(const KernelSetup& setup);

}  // namespace loom

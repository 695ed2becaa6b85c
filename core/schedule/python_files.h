// Schedulers and metrics in files of Python, which are named FILE.py or FILE.py:NAME. Python has no sandbox, so such a file runs
// only after the user has allowed it. All functions may be called from any thread.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

bool namesPython(const std::string& name);
// The name of any script without ":NAME".
std::string fileOfScript(const std::string& name);

// The modules beside a file of Python that it imports, also through each other. Empty for any other file.
std::vector<std::string> modulesImportedBy(const std::string& path);

void allowPythonFile(const std::string& path);
// Allows the files that the user has typed among these words, also in lists. Their paths start at the current folder.
void allowTypedPythonFiles(std::span<const std::string> words);
// `listener` is given the absolute path of each file that is refused, so that it can ask the user. It may be empty.
void watchRefusedPythonFiles(Function<void(const std::string&)> listener);
Status checkPythonIsAllowed(const std::string& path);

}  // namespace loom

// Hands work over to the Python module in a child process, so that the programs link no interpreter. The other side is
// app/python/clusterloom/_handover.py, which describes the requests.
#pragma once

#include <string>

#include "core/base/progress.h"
#include "core/base/result.h"
#include "core/io/report/report_value.h"

namespace loom {

// The function or class FILE.py[:NAME] as a request names it. Fails unless the user has allowed the file.
Result<ReportValue> pythonSourceOf(const std::string& name, const std::string& baseFolder);

// Returns the text of the answer, or what Python has raised. A cancel of `progress`, which may be null, is an error too. Any
// thread; each gets an interpreter of its own.
Result<std::string> askPythonModule(ReportValue request, const Progress* progress = nullptr);

}  // namespace loom

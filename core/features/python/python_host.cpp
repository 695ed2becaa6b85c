#include "core/features/python/python_host.h"

#include <cstdlib>
#include <filesystem>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "core/base/embedded_file.h"
#include "core/base/os/process.h"
#include "core/io/archive/input_file.h"
#include "core/io/report/write_data.h"
#include "core/io/text/json_value.h"
#include "core/io/text/line_process.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"
#include "core/scenario/scenario_paths.h"
#include "core/schedule/python_files.h"

namespace loom {

std::span<const EmbeddedFile> pythonHostFiles();

namespace {

// An answer is ["done", text] or ["fail", file, line, cause].
Result<Result<std::string>> answerOfInterpreter(LineProcess& process, const Progress* progress) {
    const Result<std::string> line =
        process.readLine([progress] { return Progress::cancelled(progress) ? failure("cancelled") : Status(Done{}); });
    if (!line) return line.error();
    std::vector<std::string> words;
    JsonPicker picker(2);
    if (picker.read(*line, true) == JsonPicker::Outcome::whole)
        picker.value().each([&](JsonValue word) { words.push_back(word.text()); });
    if (words.size() == 2) return Result<std::string>(words[1]);
    if (words.size() == 4) return Result<std::string>(Error{words[1], words[2], Message::verbatim(words[3])});
    return failure("Python has printed '%1' in place of an answer", {line->substr(0, 80)});
}

// The one that CLUSTERLOOM_PYTHON names, or else each python3 of PATH, as only some may have the module or NumPy.
std::vector<std::string> pythonInterpreters() {
    if (const char* named = std::getenv("CLUSTERLOOM_PYTHON"); named != nullptr && *named != '\0')
        return {std::string_view(named).contains('/') ? absolutePath(named) : named};
    const char* path = std::getenv("PATH");
    std::vector<std::string_view> folders;
    splitFields(path != nullptr ? path : "", ':', folders);
    std::vector<std::string> found;
    for (const std::string_view folder : folders)
        if (std::string program = absolutePath("python3", std::string(folder)); isExecutableFile(program))
            found.push_back(std::move(program));
    return found;
}

// Interpreters serve one request after another, because starting one takes longer than most runs.
class PythonPool {
public:
    Result<std::unique_ptr<LineProcess>> take() {
        const std::lock_guard lock(mutex_);
        if (idle_.empty()) return start();
        std::unique_ptr<LineProcess> process = std::move(idle_.back());
        idle_.pop_back();
        return process;
    }
    void giveBack(std::unique_ptr<LineProcess> process) {
        const std::lock_guard lock(mutex_);
        idle_.push_back(std::move(process));
    }

private:
    Result<std::unique_ptr<LineProcess>> start() {
        Message cause("there is no python3");
        for (const std::string& python : suitable_.empty() ? pythonInterpreters() : std::vector{suitable_}) {
            // With a fixed seed of the hashes, a loop over a set has the same order in every run.
            auto process = std::make_unique<LineProcess>(std::vector<std::string>{
                "env", "PYTHONHASHSEED=0", "PYTHONUTF8=1", python, "-B", "-c",
                std::string(embeddedText(pythonHostFiles(), "find_module.py")), runningProgramPath(), absolutePath(".")});
            const Result<Result<std::string>> ready = answerOfInterpreter(*process, nullptr);
            if (ready && *ready) {
                suitable_ = python;
                process->showsErrors = true;
                return process;
            }
            cause = Message("%1: %2", {python, ready ? ready->error().cause : ready.error().cause});
        }
        return failure(
            "this needs the Python module clusterloom (%1); install it, or set CLUSTERLOOM_PYTHON to an interpreter that has it",
            {cause});
    }

    std::mutex mutex_;
    std::string suitable_;
    std::vector<std::unique_ptr<LineProcess>> idle_;
};

}  // namespace

Result<ReportValue> pythonSourceOf(const std::string& name, const std::string& baseFolder) {
    constexpr std::size_t kLongestFile = 16U << 20;
    const std::string file = fileOfScript(name), path = (std::filesystem::path(baseFolder) / file).string();
    Result<std::string> text = readInputFile(path, kLongestFile);
    if (text) text = plainText(std::move(*text));
    if (!text) return text.error().in(path);
    if (const Status allowed = checkPythonIsAllowed(path); !allowed) return allowed.error();
    return ReportValue::list({absolutePath(path), *text, name.substr(std::min(file.size() + 1, name.size()))});
}

Result<std::string> askPythonModule(ReportValue request, const Progress* progress) {
    static PythonPool pool;
    Result<std::unique_ptr<LineProcess>> process = pool.take();
    if (!process) return process.error();
    request["current"] = absolutePath(".");
    (*process)->writeLine(writeJson(request, false));
    Result<Result<std::string>> answer = answerOfInterpreter(**process, progress);
    if (!answer) return answer.error();
    pool.giveBack(std::move(*process));
    return std::move(*answer);
}

}  // namespace loom

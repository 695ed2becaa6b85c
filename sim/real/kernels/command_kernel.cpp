#include "sim/real/kernels/command_kernel.h"

#include <algorithm>
#include <array>
#include <numeric>

#include "core/base/os/child_process.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/model/graph/graph_measures.h"
#include "core/scenario/workload/measured_model.h"
#include "sim/loop/clocks.h"
#include "sim/real/kernels/folder_files.h"

namespace loom {

namespace {

// In the order of the script's parameters $1 to $4.
constexpr std::array<std::string_view, 4> kPlaceholders{"{}", "{.}", "{/}", "{/.}"};

std::vector<std::string> wordsOfRun(const ConfirmedCommand& command, std::uint32_t item) {
    std::filesystem::path path = std::filesystem::path(command.folder) / command.files[item];
    if (path.native().starts_with('-')) path = "." / path;  // or it would be read as an option
    return {"/bin/sh",
            "-c",
            command.script,
            "sh",
            path.string(),
            (path.parent_path() / path.stem()).string(),
            path.filename().string(),
            path.stem().string()};
}

std::string lastLinesOf(std::string_view text) {
    constexpr int kLines = 3;
    std::string lines;
    for (int count = 0; count < kLines && !(text = trim(text)).empty(); ++count) {
        const std::size_t begin = text.find_last_of("\r\n") + 1;
        lines.insert(0, std::string(trim(text.substr(begin))) + (lines.empty() ? "" : " | "));
        text = text.substr(0, begin);
        while (text.ends_with('\n') || text.ends_with('\r')) text.remove_suffix(1);
    }
    return lines;
}

using ItemsOfTasks = std::vector<std::vector<std::uint32_t>>;

class CommandWorker final : public KernelWorker {
public:
    CommandWorker(const ConfirmedCommand& command, const ItemsOfTasks& items) : command_(command), items_(items) {}

    KernelOutput run(TaskId task, const std::atomic<bool>& cancelled) override {
        KernelOutput output;
        for (const std::uint32_t item : items_[task.index()])
            if (!cancelled.load(std::memory_order_relaxed)) runItem(item, cancelled, output);
        return output;
    }

private:
    void runItem(std::uint32_t item, const std::atomic<bool>& cancelled, KernelOutput& output) const {
        constexpr std::size_t kKeptErrors = 600;  // B
        const std::vector<std::string> words = wordsOfRun(command_, item);
        const double begin = steadySeconds();
        ChildProcess child(words);
        std::string printed, errors;
        while (child.exitReason().empty()) {
            if (cancelled.load(std::memory_order_relaxed)) return;
            child.wait();
            child.exchange(printed, errors);
            errors.erase(0, errors.size() - std::min(errors.size(), kKeptErrors));
        }
        const ResourceUsage& usage = child.usage();
        const std::optional<int> status = child.exitStatus();
        const bool isFromDisk = 2 * usage.diskBytes > command_.sizes[item];
        output.runs.push_back({item, steadySeconds() - begin, usage.processor, usage.peakMemory, status != 0, isFromDisk});
        if (command_.isSample && isFromDisk) dropFromPageCache(words[4]);
        if (status == 0) return;
        while (!errors.empty() && (errors.back() == '\n' || errors.back() == '\r')) errors.pop_back();
        const std::string lines = lastLinesOf(errors);
        output.unreadable.push_back(
            {item, Message("the command %1%select{: %3|}2",
                           {status ? Message("exited with status %1", {*status}) : child.exitReason(), lines.empty(), lines})});
    }

    const ConfirmedCommand& command_;
    const ItemsOfTasks& items_;
};

class CommandKernel final : public Kernel {
public:
    explicit CommandKernel(const KernelSetup& setup) : graph_(setup.graph), command_(setup.command), items_(graph_->taskCount()) {
        std::vector<std::uint32_t> files(command_->files.size()), tasks(items_.size());
        std::iota(files.begin(), files.end(), 0U);
        std::iota(tasks.begin(), tasks.end(), 0U);
        stableSort(files, {}, [&](std::uint32_t file) { return -command_->sizes[file]; });
        stableSort(tasks, {}, [&](std::uint32_t task) { return -graph_->work(TaskId(task)); });
        // Files are dealt like cards, so that partitions get about the same bytes.
        for (std::size_t dealt = 0; dealt < files.size();)
            for (const std::uint32_t task : tasks)
                if (items_[task].size() < graph_->itemCount(TaskId(task))) items_[task].push_back(files[dealt++]);
    }

    [[nodiscard]] std::unique_ptr<KernelWorker> makeWorker() const override {
        return std::make_unique<CommandWorker>(*command_, items_);
    }
    // The sample has run before, and the tasks state its times.
    [[nodiscard]] Result<Calibration> calibrate(const Progress&) const override {
        Calibration found{.sample = Calibration::Sample::inputs};
        for (std::size_t task = 0; task < items_.size(); ++task)
            found.taskSeconds.push_back(referenceSeconds(*graph_, TaskId(task)));
        return found;
    }
    [[nodiscard]] bool computesOnItsThreads() const override { return false; }
    [[nodiscard]] std::vector<std::string> files() const override { return command_->files; }
    [[nodiscard]] Messages notes() const override { return command_->notes; }

private:
    std::shared_ptr<const TaskGraph> graph_;
    std::shared_ptr<const ConfirmedCommand> command_;
    ItemsOfTasks items_;
};

}  // namespace

Result<std::string> scriptOfCommand(const std::string& command) {
    if (trim(command).empty()) return failure("the command is empty");
    std::string script = "exec </dev/null >/dev/null; ";
    bool namesFile = false, quotesFile = false;
    char quote = 0;
    for (std::size_t at = 0, opened = 0; at < command.size(); ++at) {
        const std::string_view rest = std::string_view(command).substr(at);
        const auto* found = std::ranges::find_if(kPlaceholders, [&](std::string_view each) { return rest.starts_with(each); });
        if (found != kPlaceholders.end()) {
            const std::string parameter = "${" + std::to_string(found - kPlaceholders.begin() + 1) + "}";
            script += quote == '"' ? parameter : quote == '\'' ? "'\"" + parameter + "\"'" : '"' + parameter + '"';
            at += found->size() - 1;
            namesFile = true;
            quotesFile = quotesFile || quote != 0;
            continue;
        }
        script += command[at];
        if (command[at] == '\\' && quote != '\'' && at + 1 < command.size()) {
            script += command[++at];
        } else if (quote == 0 && (command[at] == '"' || command[at] == '\'')) {
            quote = command[opened = at];
        } else if (command[at] == quote) {
            // Such a word is a program, as after `sh -c` or `python3 -c`, which would read the name as its own text.
            const std::string quoted = command.substr(opened, at + 1 - opened);
            if (quotesFile && quoted.find_first_of(" ;(|&") != std::string::npos)
                return failure(
                    "in %1, a file's name could be read as part of a program; pass {} as an argument of its own, or put it "
                    "outside the quotes",
                    {quoted});
            quote = 0;
            quotesFile = false;
        }
    }
    if (quote != 0) return failure("a quote of the command is not closed");
    // After an operator, the file would be started as a program.
    if (!namesFile && std::string_view(";&|(\n").contains(command[command.find_last_not_of(" \t")]))
        return failure("the command has no {} for the file");
    return namesFile ? script : script + " \"$1\"";
}

Result<ConfirmedCommand> confirmedCommand(const std::string& command, const std::string& inputs) {
    namespace fs = std::filesystem;
    const Result<std::string> script = scriptOfCommand(command);
    if (!script) return script.error();
    std::error_code failed;
    const bool hasPattern = !fs::is_directory(inputs, failed) && fs::path(inputs).filename().string().contains('*');
    const std::string pattern = hasPattern ? fs::path(inputs).filename().string() : "*";
    ConfirmedCommand made{*script, hasPattern ? fs::path(inputs).parent_path().string() : inputs};
    if (hasPattern && made.folder.empty()) made.folder = ".";
    if (!fs::is_directory(made.folder, failed)) return failure("is no folder of inputs").in(inputs);
    Result<FolderFiles> files = listFolder(made.folder, [&](const fs::path& file) {
        return fitsPattern(pattern, file.filename().string()) && fs::is_regular_file(file, failed);
    });
    if (!files) return files.error().in(inputs);
    if (files->taken.empty()) return failure("names no file").in(inputs);
    made.files = std::move(files->taken);
    for (const std::string& file : made.files) {
        const std::uintmax_t size = fs::file_size(fs::path(made.folder) / file, failed);
        made.sizes.push_back(failed ? 0 : static_cast<double>(size));
    }
    if (!files->others.empty())
        made.notes.push_back(
            Message("%1 other %plural{file is|files are}1 left out, such as %2.", {files->others.size(), files->others.front()}));
    return made;
}

Result<std::unique_ptr<Kernel>> commandKernel(const KernelSetup& setup) {
    if (setup.command == nullptr) return failure(kUnconfirmedCommand);
    const std::uint64_t items = itemsOfTasks(*setup.graph);
    if (const std::size_t files = setup.command->files.size(); items != files)
        return failure("the job has %1 items, but there are %2 inputs%hint{; --set workload.items=%2 takes each once}",
                       {items, files});
    return std::unique_ptr<Kernel>(std::make_unique<CommandKernel>(setup));
}

}  // namespace loom

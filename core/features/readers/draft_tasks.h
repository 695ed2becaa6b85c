// The tasks of a WorkloadDraft, column by column. Values that the file leaves out are filled in when the graph is built.
#pragma once

#include <map>
#include <vector>

#include "core/features/readers/fractional_requests.h"
#include "core/features/readers/import_context.h"
#include "core/features/readers/table/text_table.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/string_pool.h"

namespace loom {

// Texts are copied; absent numbers are unknown.
struct DraftTask {
    std::string_view name;                   // unique; empty = "t<index>"
    std::string_view kind;                   // empty = the name's leading letters
    std::optional<double> runtime;           // s on a core of 1 Gflop/s
    std::optional<double> work;              // flop, in formats that say that instead
    std::optional<double> cores;             // rounded up; 0 counts as 1
    double memory = 0;                       // B
    double release = RecordedRun::kUnknown;  // s on the file's own clock: when it was submitted; NaN = not stated
    std::string_view accelerator = {};       // kind of device it needs
    std::uint32_t parts = 1;                 // each part takes the cores, memory and device
    std::uint32_t partsPerNode = 1;
    double priority = 0;                // greater goes first
    double estimate = 0, deadline = 0;  // see JobFacts
    std::string_view user = {}, queue = {}, account = {}, qos = {}, gpuType = {};
    ExactRequest exact = {};  // set by formats whose systems grant fractions
};

class DraftTasks {
public:
    explicit DraftTasks(ImportContext& context) : context_(context), assume_(context.assume()) {}

    std::uint32_t addTask(const DraftTask& task);
    void releaseAt(std::uint32_t task, double seconds);
    // Replaces all releases. Time 0 is `beginning`, which may lie before the first of them.
    void releaseFrom(double beginning, std::vector<double> releases);
    // Gives the tasks falling priorities in this order.
    void prioritise(const std::vector<std::uint32_t>& order);
    [[nodiscard]] std::uint32_t coresOf(std::uint32_t task) const {
        return cores_[task] > 0 ? cores_[task] : assume_.cores.value_or(1);
    }
    // In s; NaN if it is not stated.
    [[nodiscard]] double runtimeOf(std::uint32_t task) const { return work_[task] / 1e9; }
    [[nodiscard]] std::size_t taskCount() const { return work_.size(); }
    [[nodiscard]] std::string nameOf(std::uint32_t task) const;
    // See WorkloadDraft for these three.
    void acceptNegativeRuntimes() { acceptsNegative_ = true; }
    void setClock(WallTime zero) { clock_ = zero; }
    void keepZero() { keepsZero_ = true; }

    // Adds all tasks to `builder`, unless the import has failed.
    void build(GraphBuilder& builder, ImportedWorkload& result);
    [[nodiscard]] bool keepsZero() const { return keepsZero_; }
    [[nodiscard]] const CaseTally& garbledNames() const { return garbled_; }
    [[nodiscard]] const std::map<std::uint32_t, ExactRequest>& fractions() const { return fractions_; }

private:
    // The columns that only batch jobs have.
    struct JobColumns {
        double priority = 0, estimate = 0, deadline = 0;
        std::uint32_t parts = 1, partsPerNode = 1, user = TextTable::kNone, queue = TextTable::kNone;  // indices into `owners_`
        std::uint32_t account = TextTable::kNone, qos = TextTable::kNone, gpuType = TextTable::kNone;
    };

    void addJobColumns(std::uint32_t id, const DraftTask& task);
    void fillRuntimes(ImportedWorkload& result);
    void fillCores(ImportedWorkload& result);
    void addTasks(GraphBuilder& builder, ImportedWorkload& result);

    ImportContext& context_;
    const Assumptions& assume_;
    StringPool names_;
    TextTable kinds_;
    std::vector<std::uint32_t> kindOf_;  // task -> kinds_; kNone = by the name
    std::vector<double> work_;           // flop; NaN = unknown
    std::vector<std::uint32_t> cores_;   // 0 = unknown
    std::vector<double> memory_;         // B; empty: all 0
    std::vector<double> releases_;       // s on the file's clock; empty: none stated
    TextTable devices_;
    std::vector<std::uint32_t> deviceOf_;  // task -> devices_; empty: none needs one
    std::vector<JobColumns> jobs_;         // ends with the last task that states any
    TextTable owners_;                     // users, queues and tags
    std::map<std::uint32_t, ExactRequest> fractions_;
    std::optional<WallTime> clock_;
    std::optional<double> beginning_;  // s on the file's clock
    bool keepsZero_ = false, acceptsNegative_ = false;
    CaseTally garbled_, fractional_, negative_;
};

}  // namespace loom

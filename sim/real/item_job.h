// From the times of a sample of inputs to the scenario of all of them, and what that predicts for this computer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/io/report/report_value.h"
#include "core/scenario/scenario.h"
#include "sim/real/kernels/kernel_results.h"

namespace loom {

struct ItemSample {
    std::vector<double> sizes{};  // B, of all inputs
    std::uint32_t workers = 1;
    // Each pass begins with its largest inputs. `alone` repeats some of `together` on one worker.
    std::vector<ItemRun> together{}, alone{};
    double otherCores = 0;  // that other programs kept busy meanwhile
};

// `count` inputs at even steps of their order by size, from a seeded start. The first is the largest, which decides the peak
// memory and the longest time.
std::vector<std::uint32_t> sampleOfInputs(const std::vector<double>& sizes, std::size_t count, std::uint64_t seed);

// The job on one node like this computer, with a core for each worker.
ScenarioFile onThisComputer(ScenarioFile file, std::uint32_t workers);

struct ItemJob {
    ScenarioFile file{};
    Messages findings{};  // what the sample has shown
    Messages warnings{};  // why it may mislead
    ReportValue data{};
};
// `file` brings the name, the seed and the key "real". One run of `together` at least has succeeded.
ItemJob itemJobOf(const ItemSample& sample, ScenarioFile file);

// Times in s, on this computer.
struct ItemPrediction {
    std::uint64_t items = 0;
    std::uint32_t workers = 1;
    double serial = 0;  // the sum of all inputs' times
    double bound = 0;   // that sum over the workers
    double simulated = 0;
    double low = 0, high = 0;  // by the error of the sample, and by other orders of the items

    // With the time that the job really took, if it has run.
    [[nodiscard]] Message sentence(std::optional<double> real = {}) const;
};
Result<ItemPrediction> predictItems(const ScenarioFile& file, std::uint32_t workers);

}  // namespace loom

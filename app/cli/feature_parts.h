// What the hooks of CliFeature hand to the shared commands.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/io/report/report.h"
#include "core/scenario/scenario.h"

namespace loom::cli {

// What `info` and `generate` say of a job.
struct JobFacts {
    std::optional<std::string> format;  // set where the job's file alone counts as a workload
    std::vector<std::pair<std::string, double>> figures;
    std::optional<std::size_t> items;  // set where the job is counted in items, and its tasks have neither work nor edges
};

// Computing nodes that `info` counts apart. People get the title and the text, and programs the key and the count.
struct NodeGroupFact {
    const char* title;
    std::string text;
    const char* key;
    std::size_t count;
};

// A job as a scenario file states it, where a list of its tasks would lose something.
struct WrittenJob {
    DescribedJob workload;
    std::size_t tasks;
};

struct RealRunReport {
    Report sections;          // of `real`; not empty
    ReportValue answersData;  // what `answers` gives to programs in place of the sections' data
    Message wrong = {};       // why the results did not verify
};

}  // namespace loom::cli

// Any bytes as the file that states the dependencies of a recorded run: an error that says something, or an acyclic graph.
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "core/features/pipelines/pipeline_formats.h"

namespace {

// In each, the task a ran before the task b.
const std::pair<const loom::WorkloadImporter*, const char*> kRecordsOfTwoTasks[]{
    {&loom::kNinjaImporter, "# ninja log v5\n0\t9\t0\ta\t1\n9\t20\t0\tb\t2\n"},
    {&loom::kNextflowImporter, "name\tsubmit\trealtime\na\t1772442000000\t1s\nb\t1772442009000\t1s\n"},
    {&loom::kAirflowImporter,
     "task_id,dag_id,start_date,end_date\na,d,2026-03-02T08:00,2026-03-02T08:01\nb,d,2026-03-02T08:02,2026-03-02T08:03\n"},
    {&loom::kDbtImporter, R"({"args": {"which": "build"}, "results": [{"unique_id": "model.p.a", "execution_time": 1},
                                                                      {"unique_id": "model.p.b", "execution_time": 1}]})"},
    {&loom::kCiJobsImporter,
     R"({"jobs": [{"name": "a", "started_at": "2026-03-02T08:00:00Z", "completed_at": "2026-03-02T08:01:00Z"},
                            {"name": "b", "started_at": "2026-03-02T08:02:00Z", "completed_at": "2026-03-02T08:03:00Z"}]})"},
    {&loom::kCiJobsImporter, R"([{"name": "a", "stage": "s",
          "started_at": "2026-03-02T08:00:00Z", "finished_at": "2026-03-02T08:01:00Z"},
                            {"name": "b", "started_at": "2026-03-02T08:02:00Z", "finished_at": "2026-03-02T08:03:00Z"}])"}};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    loom::Assumptions assume;
    assume.dependencies = std::filesystem::temp_directory_path() / ("dependencies-" + std::to_string(getpid()));
    std::ofstream(assume.dependencies, std::ios::binary) << std::string(data, data + size);
    loom::ImportLimits limits;
    limits.bytes = 1 << 20;
    for (const auto& [importer, record] : kRecordsOfTwoTasks) {
        const loom::Result<loom::ImportedWorkload> workload = importer->read(record, limits, assume);
        if (workload ? workload->graph->topologicalOrder().size() != workload->graph->taskCount()
                     : workload.error().cause.empty())
            std::abort();
    }
    std::filesystem::remove(assume.dependencies);
    return 0;
}

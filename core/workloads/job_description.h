// A job that a scenario file describes in an object: {"datasets": ...}, {"graph": ...}, {"calls": ...}.
#pragma once

#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/workloads/system_job.h"

namespace loom {

// The distribution of the jobs that a generator draws, free of the noise of a sample.
struct ArrivalProcess {
    double gap = 0;                              // mean s between two jobs
    double work = 0;                             // mean flop of a job on each of its cores
    double cores = 1;                            // mean of a job
    double span = 0;                             // s for which jobs arrive; 0: no end is stated
    Function<double(double share)> workAt = {};  // the quantiles of the work
    double burstiness = 1;                       // the squared coefficient of variation of the gaps; 1 for Poisson arrivals
    double cycle = 0;                            // s after which the rate repeats; 0: it is constant
    double peak = 1;                             // the highest rate over the mean
};

class Fields;
class Platform;

// What a job that runs only under a system gets when the scenario names no system or no platform.
struct JobDefaults {
    const char* system = nullptr;    // null if a scheduler can run the job
    const char* platform = nullptr;  // the only platform builder that suits the job, if there is one
    // Sizes a platform for the job under `system`. Returns nothing if any platform will do.
    std::optional<Spec> (*fittingPlatform)(const SystemJob& job, const Spec& system) = nullptr;
    // The key beside `key` that says what the system of the job's log had in its place; null if there is none.
    const char* (*loggedKeyOf)(std::string_view key) = nullptr;
};

// Immutable. Two are equal if their json() is. `--set workload.PATH` changes that JSON and reads it again.
struct JobDescription {
    virtual ~JobDescription() = default;
    // The job without its defaults. Reading it gives an equal description.
    [[nodiscard]] virtual nlohmann::ordered_json json() const = 0;
    // Places of errors start inside the object: "datasets[2].partitions".
    [[nodiscard]] virtual Result<SystemJob> build(const JobSources& sources) const = 0;
    // Whether another seed may give another job.
    [[nodiscard]] virtual bool drawsFromSeed() const { return true; }
    [[nodiscard]] virtual JobDefaults defaults() const { return {}; }
    // Whether the job's files may name the nodes of this platform, which is then built after the job.
    [[nodiscard]] virtual bool mayNameNodesOf(const Spec& /*platform*/) const { return false; }
    // Builds such a platform. Returns null if the files name no nodes after all.
    [[nodiscard]] virtual Result<std::shared_ptr<const Platform>> buildNamedNodes(const SystemJob&, const Spec& /*platform*/,
                                                                                  std::uint64_t /*seed*/) const {
        return std::shared_ptr<const Platform>();
    }
};

using JobPointer = std::shared_ptr<const JobDescription>;

struct JobKind {
    const char* key = "";         // the key that identifies an object of this kind
    const char* definition = "";  // the kind's name in the schema
    // Declares the kind's keys, and sets `job` once they have been read.
    void (*describe)(Fields& f, JobPointer& job) = nullptr;
    const char* fileKey = nullptr;  // a member that may name a file: it does if it is text for which namesJobFile() holds
    bool needsSystem = false;       // such a job cannot be one of several workloads
    // Returns the job that names `written`, or null if the file at `path` holds no job of this kind.
    JobPointer (*ofFile)(const std::string& written, const std::string& path) = nullptr;
};

std::span<const JobKind> jobKinds();
// The first kind whose key the object has, or null.
const JobKind* jobKindOf(const nlohmann::ordered_json& workload);
// Reads an object of one of these kinds. The places of errors begin with "workload".
Result<JobPointer> readDescribedJob(const nlohmann::ordered_json& workload);

}  // namespace loom

// The parameters of `ddp` and `parameter-server`.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/model_revision.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/features/ranks/collectives/collective_choice.h"
#include "core/features/ranks/gang/gang_settings.h"

namespace loom {

inline constexpr GangDefaults kDataParallelGang{.restart = "30s"};
inline constexpr std::uint32_t kMaxDataParallelWorkers = 1U << 17U;

enum class Bucketing : std::uint8_t { size, single, layer };
enum class Consistency : std::uint8_t { sync, staleSync, async };
// What the rate of one worker's gradient is divided by, where each is applied alone.
enum class RateDamping : std::uint8_t { none, workers, staleness };

// Factors are of the time of the forward and backward passes.
struct WorkerStragglers {
    std::uint32_t slowWorkers = 0;  // the last ranks, which are always slow
    double slowFactor = 1;
    double spread = 0;  // sigma of a lognormal factor of each worker, for ever
    double chance = 0;  // probability per worker and step
    double factor = 1;
};

struct ServerSettings {
    std::optional<std::uint32_t> shards = {};
    bool dedicated = false, aggregates = false;
    Consistency consistency = Consistency::sync;
    std::uint32_t slack = 0, backups = 0;
    RateDamping damping = RateDamping::none;

    // What the rate is divided by. By staleness: Zhang et al., IJCAI 2016.
    [[nodiscard]] double dampingAt(double staleness, std::uint32_t workers) const {
        return damping == RateDamping::workers ? workers : damping == RateDamping::staleness ? 1 + staleness : 1;
    }
};

struct DataParallelSettings {
    const char* system = "";
    std::optional<std::uint32_t> workers = {}, passes = {};
    std::optional<std::uint64_t> simulatedSteps = {};
    Bucketing bucketing = Bucketing::size;
    double firstBucket = 0, bucket = 0;  // B
    bool overlaps = true;
    double compression = 1;
    double codecRate = 0;  // B/s; 0 if it takes no time
    WorkerStragglers stragglers = {};
    ModelRevision modelRevision = ModelRevision::current;  // as in SystemSetting
    // Only for ddp.
    CollectiveAlgorithm algorithm = CollectiveAlgorithm::automatic;
    CollectiveLibrary library = CollectiveLibrary::nccl;
    std::optional<std::uint32_t> zero = {};
    std::uint32_t leastWorkers = 0;
    // Only for parameter-server.
    std::optional<ServerSettings> servers = {};

    [[nodiscard]] bool isSynchronous() const { return !servers || servers->consistency == Consistency::sync; }
    [[nodiscard]] std::uint32_t backups() const { return servers ? servers->backups : 0; }
    [[nodiscard]] Error refusal(const Message& cause) const { return failure("%1: %2", {system, cause}); }
};

RegistryEntry ddpEntry();
RegistryEntry parameterServerEntry();
Result<DataParallelSettings> ddpSettings(const Params& params);
Result<DataParallelSettings> parameterServerSettings(const Params& params);

}  // namespace loom

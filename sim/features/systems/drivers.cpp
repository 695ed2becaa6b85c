#include "sim/features/systems/drivers.h"

#include <map>
#include <string_view>

#include "sim/features/systems/system_runtime.h"

namespace loom {

std::unique_ptr<SystemDriver> makeSystemDriver(SystemRuntime& runtime) {
    static const std::map<std::string_view, std::unique_ptr<SystemDriver> (*)(SystemRuntime&)> makers{
        {"mapreduce", makeMapReduceDriver},
        {"spark", makeSparkDriver},
        {"dask", makeDaskDriver},
        {"ray", makeRayDriver},
        {"pregel", makePregelDriver},
        {"mpi", makeMpiDriver},
        {"megatron", makeMegatronDriver},
        {"ddp", makeDdpDriver},
        {"parameter-server", makeParameterServerDriver},
        {"federated", makeFederatedDriver},
        {"crowd", makeCrowdDriver},
        {"quantum", makeQuantumDriver},
        {"streaming", makeStreamingDriver},
        {"serving", makeServingDriver},
    };
    return makers.at(runtime.plan().system->entry.name)(runtime);
}

}  // namespace loom

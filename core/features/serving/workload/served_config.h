// What serving reads from a config.json beyond the shape that it shares with training.
#pragma once

#include <string_view>

#include "core/features/serving/model/serving_job.h"
#include "core/features/training/workload/model_config.h"

namespace loom {

struct ServedConfig {
    ModelConfig plain;  // as if each feed-forward block had one layer of attention
    HybridLayers hybrid;
    std::uint32_t rotaryKeyWidth = 0;
};

// The caller has limited the nesting of the JSON. The place of an error is the key.
Result<ServedConfig> parseServedConfig(std::string_view text, ModelRevision revision);

}  // namespace loom

// The sizes of quantised weights, by the name of a scheme or from a model's configuration.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/serving/model/serving_job.h"
#include "core/io/text/json_value.h"

namespace loom {

std::vector<std::string> quantizationNames();
// A scheme quantises all layers, but neither the embedding nor the KV cache. An unknown name gives 16 bits.
ModelPrecision precisionOfScheme(std::string_view name);
// Reads the `quantization_config` of a config.json, or the `quantization` of ModelOpt's hf_quant_config.json. Returns nothing if
// it states neither a known method nor a number of bits.
std::optional<ModelPrecision> precisionOfConfig(const JsonValue& config, std::uint32_t layers);

}  // namespace loom

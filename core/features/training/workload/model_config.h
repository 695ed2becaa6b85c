// The shape of a transformer from the config.json that Hugging Face's library writes beside a model's weights.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/model_revision.h"
#include "core/base/result.h"
#include "core/features/training/model/training_job.h"

namespace loom {

struct ModelConfig {
    std::string name;
    Transformer shape;  // its `sequence` is the longest that the model takes, or 0
    Messages warnings;  // what the file describes and the shape leaves out
};

// Decides by the beginning of the text.
bool isModelConfig(std::string_view text);
// The place of an error is the key.
Result<ModelConfig> parseModelConfig(std::string_view text, ModelRevision revision = ModelRevision::current);

}  // namespace loom

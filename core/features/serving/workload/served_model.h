// The language model that a job serves: a known one, or that of a config.json, with its quantisation.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/features/serving/model/serving_job.h"
#include "core/workloads/system_job.h"

namespace loom {

// The longest of `names` that whole words of `text` spell, ignoring case and punctuation, or empty: "rtx4090" in "GeForce RTX
// 4090".
std::string nameSpeltIn(std::string_view text, const std::vector<std::string>& names);

// Sets the job's name and model by the parameters `model` and `quantization`. What they leave open follows the job's recorded
// engine.
Status setServedModel(const Params& params, const JobSources& sources, ServingJob& job, Messages& warnings);

// Whether the name spells a model whose shape is built in.
bool namesKnownModel(const std::string& name);
// False if a name such as "Qwen/Qwen2.5-7B-AWQ" states another model or size, or a quantisation that the model lacks.
bool mayBeCalled(const LanguageModel& model, const std::string& name);
// Whether the job has the weights that its recorded engine had, as far as the engine's name for them tells.
bool servesRecordedModel(const Params& params, const ServingJob& job);

}  // namespace loom

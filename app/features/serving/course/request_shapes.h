// The requests of a served model in the picture of the cluster. Each is a square, in the queue or in the batch of its replica.
#pragma once

#include <memory>

#include "app/common/picture/request_layer.h"
#include "core/results/trace/run.h"

namespace loom::picture {

// Null unless the run serves a model. The run must outlive the result.
std::unique_ptr<RequestLayer> makeRequestShapes(const Run& run);

}  // namespace loom::picture

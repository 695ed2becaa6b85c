// The pictures of a service.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

// The clients, the balancer and the tiers, with their queues and workers.
PictureKind servicePicture();
// Latency and goodput over time, and where a slow request spends its time.
PictureKind latencyPicture();

}  // namespace loom::picture

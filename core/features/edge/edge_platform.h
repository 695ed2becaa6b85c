// The builder of devices, fog nodes and a cloud.
#pragma once

#include "core/model/platform/builders/builder.h"

namespace loom {

PlatformBuilder edgeBuilder();

}  // namespace loom

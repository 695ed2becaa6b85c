// The requests of devices: their upload, the servers' queues, and where time and energy go.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

PictureKind offloadPicture();

}  // namespace loom::picture

// The message diagram as plain shapes, for printed lessons and figures.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

PictureKind messagesPictureKind();
// The same with the heartbeats and replies that the first one folds.
PictureKind heartbeatsPictureKind();

}  // namespace loom::picture

// The roofline of each kind of processor (Williams et al., 2009), with the finished tasks as points.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

PictureKind rooflinePicture();

}  // namespace loom::picture

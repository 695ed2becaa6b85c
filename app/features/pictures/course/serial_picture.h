// The serial and the parallel parts of a job, with the nodes and the time that each takes.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

PictureKind serialPicture();

}  // namespace loom::picture

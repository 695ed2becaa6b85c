// The lag of a stream job, above how busy its subtasks are and which of their work is lost and repeated.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

PictureKind subtasksPicture();

}  // namespace loom::picture

// The history of the clients: a bar for each operation, from its call to its reply, with those in conflict marked.
#pragma once

#include "app/common/picture/run_picture.h"

namespace loom::picture {

PictureKind historyPictureKind();

}  // namespace loom::picture

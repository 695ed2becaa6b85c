// The picture files that a lesson's text names.
#pragma once

#include "app/features/lessons/course/format/lesson.h"

namespace loom {

// Puts each PNG or JPEG file that lies in or below the lesson's folder into the prose as a data: address, which every player
// shows. Any other picture becomes an objection.
void embedPictures(LessonDraft& draft);

}  // namespace loom

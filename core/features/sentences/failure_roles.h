// What the words beside a number in a typed failure say that it stands for.
#pragma once

#include "core/features/sentences/failure_mentions.h"

namespace loom {

// Sets `before`, `after` and the role of each mention, and blanks the words that gave it that role in `unread`.
void assignRoles(MentionedFailure& said);

}  // namespace loom

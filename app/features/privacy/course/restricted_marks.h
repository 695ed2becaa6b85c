// Restricted data in the live cluster: a padlock on its tasks and transfers, and a dashed border where it may not go.
#pragma once

#include <optional>

#include "app/common/picture/picture_extensions.h"
#include "core/features/privacy/residency.h"

namespace loom {

enum class RestrictedUse : std::uint8_t { allowed, inEnclave, forbidden };

// None for a task that no rule restricts, and for ids out of range.
std::optional<RestrictedUse> restrictedUseOf(const Residency& rules, TaskId task, NodeId node);

// For PictureExtensions::drawMarks.
Message drawRestrictedMarks(const picture::ClusterFrame& frame);

}  // namespace loom

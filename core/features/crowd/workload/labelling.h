// What the generators of items to label share.
#pragma once

#include <string>

#include "core/base/spec.h"

namespace loom {

ParamDef hardnessParam(std::string_view defaultValue);
// The hardness parameter as LabelItem::difficulty, which is its logarithm.
double meanDifficultyOf(const Params& params);

}  // namespace loom

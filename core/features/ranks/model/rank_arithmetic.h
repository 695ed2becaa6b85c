// The operators and functions of a program's text.
#pragma once

#include "core/features/ranks/model/rank_syntax.h"

namespace loom {

// Applies an operator from `equal` on; unary ones ignore `b`. Refuses incompatible units and results that are not finite.
Result<RankQuantity> applyRankOperator(RankExpression::Kind kind, const RankQuantity& a, const RankQuantity& b);

}  // namespace loom

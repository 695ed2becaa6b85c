// Typed failures that hit attempts of tasks and their data: errors, stragglers and corruption.
#pragma once

#include <string_view>

#include "core/features/sentences/sentence_parts.h"

namespace loom {

inline constexpr std::string_view kTaskNouns = "task*|attempt*|任务|尝试";
inline constexpr std::string_view kChanceWords = "chance|probability|rate|random|randomly|by chance|概率|率|随机|以";

TaskErrors saidTaskErrors(SentenceParts& said);
Stragglers saidStragglers(SentenceParts& said);
Corruption saidCorruption(SentenceParts& said);

}  // namespace loom

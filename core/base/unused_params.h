// Warnings of parameters that matter only beside another setting.
#pragma once

#include <initializer_list>

#include "core/base/spec.h"

namespace loom {

// Warns of each of `names` that is given. `needed` is the missing setting, as a user would write it.
inline void warnOfUnusedParams(const Params& params, std::initializer_list<const char*> names, const char* needed,
                               Messages& warnings) {
    for (const char* name : names)
        if (params.isGiven(name))
            warnings.push_back(
                Message("'%1' has no effect without '%2'", {documentedName(name), needed}).tagged(MessageTag::unusedSetting));
}

}  // namespace loom

// Who asks for a study: the command line or a program that uses the library.
#pragma once

#include <string>
#include <utility>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/base/spec.h"

namespace loom {

struct Caller {
    bool isCommandLine = false;
    Function<void(const Message&)> warn;  // may hear the same warning several times

    // An option as this caller's user spells it.
    [[nodiscard]] std::string option(const std::string& name) const { return isCommandLine ? "--" + name : name; }
    // The option is at fault. A flag stands in the place of a file, so that no file is named beside it.
    [[nodiscard]] Error blame(const std::string& name, Message cause) const {
        return isCommandLine ? Error{option(name), {}, std::move(cause)} : failureAt(name, std::move(cause));
    }
    // The text form that was given for an option.
    [[nodiscard]] Result<Spec> parse(const std::string& name, const std::string& text) const {
        Result<Spec> spec = parseSpec(text);
        return spec ? spec : blame(name, spec.error().cause);
    }
};

}  // namespace loom

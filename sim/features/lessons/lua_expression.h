// One Lua expression, evaluated in the sandbox over names that the caller supplies.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <variant>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

struct ExpressionObject;
using ExpressionValue = std::variant<std::monostate, bool, double, std::string, std::shared_ptr<const ExpressionObject>>;

// Something with members, or a function; either may be null. The cause of an error ends the evaluation.
struct ExpressionObject {
    Function<Result<ExpressionValue>(const std::string& name)> member{};
    Function<Result<ExpressionValue>(std::span<const ExpressionValue> arguments)> call{};
};

// The expression sees `math` and the members of `globals`. An object, a table or nil comes back as monostate. It is stopped
// after a million instructions or 5000 uses of objects. Thread-safe: every call has its own interpreter.
Result<ExpressionValue> evaluateLua(const std::string& code, ExpressionObject globals);

}  // namespace loom

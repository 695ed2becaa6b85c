#include "core/base/function.h"

#include <utility>

namespace loom {

FunctionTarget::FunctionTarget(const FunctionTarget& other)
    : storage_(other.storage_), call_(other.call_), manage_(other.manage_) {
    if (manage_ != nullptr) storage_.heap = manage_(other.storage_.heap, false);
}

FunctionTarget& FunctionTarget::operator=(const FunctionTarget& other) { return *this = FunctionTarget(other); }

// The old target is deleted last, because it may own `other`.
FunctionTarget& FunctionTarget::operator=(FunctionTarget&& other) noexcept {
    FunctionTarget taken(std::move(other));
    std::swap(storage_, taken.storage_);
    std::swap(call_, taken.call_);
    std::swap(manage_, taken.manage_);
    return *this;
}

void FunctionTarget::throwEmptyCall() { throw std::bad_function_call(); }

}  // namespace loom

#include "core/extension/typed_values.h"

#include <utility>

#include "core/base/ranges.h"

namespace loom {

TypedValues::TypedValues(const TypedValues& other) : TypedValues() {
    entries_.reserve(other.entries_.size());
    for (const Entry& entry : other.entries_) entries_.push_back({entry.type, entry.type->copy(entry.value)});
}

TypedValues::TypedValues(TypedValues&& other) noexcept : entries_(std::exchange(other.entries_, {})) {}

TypedValues& TypedValues::operator=(const TypedValues& other) {
    if (this != &other) *this = TypedValues(other);
    return *this;
}

TypedValues& TypedValues::operator=(TypedValues&& other) noexcept {
    entries_.swap(other.entries_);
    return *this;
}

TypedValues::~TypedValues() {
    for (const Entry& entry : entries_) entry.type->destroy(entry.value);
}

bool TypedValues::operator==(const TypedValues& other) const {
    const auto agrees = [&](const Entry& entry) { return entry.type->equal(read(*entry.type), other.read(*entry.type)); };
    return ranges::all_of(entries_, agrees) && ranges::all_of(other.entries_, agrees);
}

const void* TypedValues::read(const Type& type) const {
    for (const Entry& entry : entries_)
        if (entry.type == &type) return entry.value;
    return type.absent();
}

void* TypedValues::write(const Type& type) {
    for (const Entry& entry : entries_)
        if (entry.type == &type) return entry.value;
    entries_.push_back({&type, type.copy(type.absent())});
    return entries_.back().value;
}

}  // namespace loom

// Holds something that can be called, as std::function does. Each lambda that is stored in a std::function instantiates about
// twenty templates, and the sources have thousands. Here it takes two or three.
#pragma once

#include <cstddef>
#include <functional>
#include <new>
#include <type_traits>

namespace loom {

// The part of a Function that does not depend on its signature.
class FunctionTarget {
public:
    explicit operator bool() const { return call_ != nullptr; }

protected:
    using Call = void (*)();
    // Returns a new copy of a target on the heap, or deletes it.
    using Manage = void* (*)(void* target, bool deletes);

    FunctionTarget() = default;
    FunctionTarget(const FunctionTarget& other);
    FunctionTarget(FunctionTarget&& other) noexcept : storage_(other.storage_), call_(other.call_), manage_(other.manage_) {
        other.call_ = nullptr;
        other.manage_ = nullptr;
    }
    FunctionTarget& operator=(const FunctionTarget& other);
    FunctionTarget& operator=(FunctionTarget&& other) noexcept;
    ~FunctionTarget() {
        if (manage_ != nullptr) manage_(storage_.heap, true);
    }

    [[noreturn]] static void throwEmptyCall();

    union [[gnu::may_alias]] Storage {
        void* heap;
        unsigned char bytes[2 * sizeof(void*)];
    };
    template <class Target>
    static constexpr bool kIsInPlace = sizeof(Target) <= sizeof(Storage) && alignof(Target) <= alignof(Storage) &&
                                       __is_trivially_copyable(Target);

    template <class Target>
    static void* manage(void* target, bool deletes) {
        if (!deletes) return new Target(*static_cast<const Target*>(target));
        delete static_cast<Target*>(target);
        return nullptr;
    }

    mutable Storage storage_{};  // a const Function may call a mutable lambda
    Call call_ = nullptr;        // Function::call, which is cast back to its own type before a call
    Manage manage_ = nullptr;    // null unless the target is on the heap
};

template <class Signature>
class Function;

// Whether a target can be null, which leaves the Function that takes it empty.
template <class Target>
inline constexpr bool kMayBeEmpty = false;
template <class Signature>
inline constexpr bool kMayBeEmpty<Signature*> = true;
template <class Signature>
inline constexpr bool kMayBeEmpty<Function<Signature>> = true;
template <class Signature>
inline constexpr bool kMayBeEmpty<std::function<Signature>> = true;

// Whether a function that returns `Returned` may return a `Value`. A function that returns nothing discards it.
template <class Value, class Returned>
concept ReturnableAs = __is_same(Returned, void) || __is_same(Value, Returned) ||
                       requires(Value (&make)(), void (&take)(Returned)) {
    take(make());
};

// A null pointer or an empty function of either kind makes it empty. Beware that a std::function made from an empty Function is
// not.
template <class Returned, class... Arguments>
class Function<Returned(Arguments...)> : public FunctionTarget {
public:
    Function() = default;
    Function(std::nullptr_t) {}
    template <class Target>
    requires(!__is_same(Target, Function)) && requires(Target& target, Arguments&&... arguments) {
        { target(static_cast<Arguments&&>(arguments)...) } -> ReturnableAs<Returned>;
    }
    Function(Target target) {
        if constexpr (kMayBeEmpty<Target>)
            if (!target) return;
        if constexpr (kIsInPlace<Target>) {
            ::new (static_cast<void*>(&storage_)) Target(static_cast<Target&&>(target));
        } else {
            storage_.heap = new Target(static_cast<Target&&>(target));
            manage_ = &manage<Target>;
        }
        call_ = reinterpret_cast<Call>(&call<Target>);
    }
    template <class Member, class Class>
    Function(Member Class::*member) requires std::is_invocable_r_v<Returned, Member Class::*, Arguments...> {
        if (member == nullptr) return;
        *this = [member](Arguments&&... arguments) -> Returned {
            return std::invoke(member, static_cast<Arguments&&>(arguments)...);
        };
    }

    // Throws std::bad_function_call if it is empty.
    Returned operator()(Arguments... arguments) const {
        if (call_ == nullptr) throwEmptyCall();
        return reinterpret_cast<Returned (*)(Storage&, Arguments && ...)>(call_)(storage_,
                                                                                 static_cast<Arguments&&>(arguments)...);
    }

private:
    template <class Target>
    static Returned call(Storage& storage, Arguments&&... arguments) {
        Target& target = *static_cast<Target*>(kIsInPlace<Target> ? &storage : storage.heap);
        if constexpr (__is_same(Returned, void))
            static_cast<void>(target(static_cast<Arguments&&>(arguments)...));
        else
            return target(static_cast<Arguments&&>(arguments)...);
    }
};

}  // namespace loom

// What features keep in a scenario or a run, whose headers know none of their types.
#pragma once

#include <vector>

namespace loom {

// Holds at most one value of each type. An absent value reads and compares as T(). Copies are deep.
class TypedValues {
public:
    TypedValues() = default;
    TypedValues(const TypedValues& other);
    TypedValues(TypedValues&& other) noexcept;
    TypedValues& operator=(const TypedValues& other);
    TypedValues& operator=(TypedValues&& other) noexcept;
    ~TypedValues();

    template <class T>
    [[nodiscard]] const T& of() const {
        return *static_cast<const T*>(read(kType<T>));
    }
    // Adds the value if it is absent, so threads must not share this call. Adding others leaves the reference valid.
    template <class T>
    T& of() {
        return *static_cast<T*>(write(kType<T>));
    }

    bool operator==(const TypedValues& other) const;

private:
    // Its address identifies the type.
    struct Type {
        const void* (*absent)();
        void* (*copy)(const void*);
        void (*destroy)(void*);
        bool (*equal)(const void*, const void*);
    };
    struct Entry {
        const Type* type;
        void* value;  // owned
    };

    template <class T>
    struct Operations {
        static const void* absent() {
            static const T value = T();
            return &value;
        }
        static void* copy(const void* value) { return new T(*static_cast<const T*>(value)); }
        static void destroy(void* value) { delete static_cast<T*>(value); }
        static bool equal(const void* a, const void* b) { return *static_cast<const T*>(a) == *static_cast<const T*>(b); }
    };
    template <class T>
    static constexpr Type kType{Operations<T>::absent, Operations<T>::copy, Operations<T>::destroy, Operations<T>::equal};

    [[nodiscard]] const void* read(const Type& type) const;
    void* write(const Type& type);

    std::vector<Entry> entries_;
};

}  // namespace loom

// Data for programs, with the structure of JSON. It costs far less to compile than a JSON library, and its messages stay data.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/message.h"
#include "core/base/time.h"

namespace loom {

class ReportValue {
public:
    enum class Kind : std::uint8_t { null, boolean, integer, count, number, text, message, list, object };
    struct Member;

    ReportValue();
    ReportValue(std::nullptr_t);
    ReportValue(bool truth);
    ReportValue(int number);
    ReportValue(long number);
    ReportValue(long long number);
    ReportValue(unsigned count);
    ReportValue(unsigned long count);
    ReportValue(unsigned long long count);
    ReportValue(double number);  // a number that is not finite is written as null
    ReportValue(Time time);      // in seconds; never() is null
    ReportValue(const char* text);
    ReportValue(std::string text);
    ReportValue(std::string_view text);
    ReportValue(const Text& text);
    ReportValue(Message message);
    template <class T>
    ReportValue(const std::optional<T>& value) : ReportValue(value ? ReportValue(*value) : ReportValue()) {}
    template <class T>
    ReportValue(const std::vector<T>& items) : ReportValue(list()) {
        for (const T& item : items) add(item);
    }
    ReportValue(const ReportValue& other);
    ReportValue(ReportValue&& other) noexcept;
    ReportValue& operator=(const ReportValue& other);
    ReportValue& operator=(ReportValue&& other) noexcept;
    ~ReportValue();

    static ReportValue object(std::initializer_list<Member> members = {});
    static ReportValue list(std::initializer_list<ReportValue> items = {});
    // A list whose items are made when a writer asks for them. `item` owns what it reads, or that outlives the value.
    static ReportValue listOnDemand(std::size_t size, Function<ReportValue(std::size_t)> item);
    // A whole number where `number` is one, so that JSON has no decimal point.
    static ReportValue wholeIfExact(double number);

    // The member of an object, added as null if it is new. A null value becomes an object. The reference lasts until the next
    // member is added.
    ReportValue& operator[](std::string_view key);
    // Sets the members of `other`, which is an object or null.
    void merge(const ReportValue& other);
    // Appends to a list. A null value becomes one.
    void add(ReportValue item);

    [[nodiscard]] Kind kind() const { return kind_; }
    [[nodiscard]] bool isNull() const;       // also a number that is not finite
    [[nodiscard]] double number() const;     // not a number unless it is a number or a truth value
    [[nodiscard]] std::size_t size() const;  // of a list or an object
    // Empty unless the value is an integer or a count that fits.
    [[nodiscard]] std::optional<std::int64_t> integer() const;
    [[nodiscard]] bool contains(std::string_view key) const;
    // Visits the items of a list or the members of an object. The arguments are valid only during the call.
    void forEach(const Function<void(std::string_view key, const ReportValue& item)>& visit) const;
    // A text or a message as it is; a number with all its digits; empty for null, a list and an object.
    [[nodiscard]] std::string text(const Locale& locale) const;

private:
    struct Items;
    Items& ownItems(Kind kind);

    Kind kind_ = Kind::null;
    union {
        long long integer_ = 0;
        unsigned long long count_;
        double number_;
    };
    std::string text_;
    Message message_;
    std::shared_ptr<Items> items_;  // shared by copies until one of them changes
};

struct ReportValue::Member {
    std::string_view key;
    ReportValue value;
};

}  // namespace loom

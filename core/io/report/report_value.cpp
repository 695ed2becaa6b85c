#include "core/io/report/report_value.h"

#include <cassert>
#include <charconv>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

struct ReportValue::Items {
    std::vector<ReportValue> values;
    std::vector<std::string> keys;                           // of an object
    std::map<std::string, std::size_t, std::less<>> places;  // index of the keys, built once there are many
    std::size_t onDemand = 0;
    Function<ReportValue(std::size_t)> make;
};

ReportValue::ReportValue() = default;
ReportValue::ReportValue(std::nullptr_t) {}
ReportValue::ReportValue(bool truth) : kind_(Kind::boolean), integer_(truth ? 1 : 0) {}
ReportValue::ReportValue(int number) : kind_(Kind::integer), integer_(number) {}
ReportValue::ReportValue(long number) : kind_(Kind::integer), integer_(number) {}
ReportValue::ReportValue(long long number) : kind_(Kind::integer), integer_(number) {}
ReportValue::ReportValue(unsigned count) : kind_(Kind::count), count_(count) {}
ReportValue::ReportValue(unsigned long count) : kind_(Kind::count), count_(count) {}
ReportValue::ReportValue(unsigned long long count) : kind_(Kind::count), count_(count) {}
ReportValue::ReportValue(double number) : kind_(Kind::number), number_(number) {}
ReportValue::ReportValue(Time time) : ReportValue(time.isNever() ? ReportValue() : ReportValue(time.seconds())) {}
ReportValue::ReportValue(const char* text) : kind_(Kind::text), text_(text) {}
ReportValue::ReportValue(std::string text) : kind_(Kind::text), text_(std::move(text)) {}
ReportValue::ReportValue(std::string_view text) : kind_(Kind::text), text_(text) {}
ReportValue::ReportValue(const Text& text) : kind_(Kind::message), message_(text) {}
ReportValue::ReportValue(Message message) : kind_(Kind::message), message_(std::move(message)) {}
ReportValue::ReportValue(const ReportValue& other) = default;
ReportValue::ReportValue(ReportValue&& other) noexcept = default;
ReportValue& ReportValue::operator=(const ReportValue& other) = default;
ReportValue& ReportValue::operator=(ReportValue&& other) noexcept = default;
ReportValue::~ReportValue() = default;

ReportValue::Items& ReportValue::ownItems(Kind kind) {
    assert(kind_ == kind || kind_ == Kind::null);
    kind_ = kind;
    if (items_.use_count() != 1) items_ = items_ ? std::make_shared<Items>(*items_) : std::make_shared<Items>();
    return *items_;
}

ReportValue ReportValue::object(std::initializer_list<Member> members) {
    ReportValue made;
    made.ownItems(Kind::object);
    for (const Member& member : members) made[member.key] = member.value;
    return made;
}

ReportValue ReportValue::list(std::initializer_list<ReportValue> items) {
    ReportValue made;
    made.ownItems(Kind::list).values = items;
    return made;
}

ReportValue ReportValue::listOnDemand(std::size_t size, Function<ReportValue(std::size_t)> item) {
    ReportValue made = list();
    made.items_->onDemand = size;
    made.items_->make = std::move(item);
    return made;
}

ReportValue ReportValue::wholeIfExact(double number) {
    return number == std::floor(number) && std::abs(number) < 0x1p53 ? ReportValue(std::llround(number)) : ReportValue(number);
}

ReportValue& ReportValue::operator[](std::string_view key) {
    constexpr std::size_t kMaxScannedKeys = 64;
    Items& items = ownItems(Kind::object);
    std::size_t place = items.keys.size();
    if (place < kMaxScannedKeys) {
        place = static_cast<std::size_t>(ranges::find(items.keys, key) - items.keys.begin());
    } else {
        for (std::size_t i = items.places.size(); i < items.keys.size(); ++i) items.places.emplace(items.keys[i], i);
        if (const auto found = items.places.find(key); found != items.places.end()) place = found->second;
    }
    if (place < items.keys.size()) return items.values[place];
    items.keys.emplace_back(key);
    return items.values.emplace_back();
}

void ReportValue::merge(const ReportValue& other) {
    assert(other.kind_ == Kind::object || other.kind_ == Kind::null);
    other.forEach([this](std::string_view key, const ReportValue& value) { (*this)[key] = value; });
}

void ReportValue::add(ReportValue item) { ownItems(Kind::list).values.push_back(std::move(item)); }

bool ReportValue::isNull() const { return kind_ == Kind::null || (kind_ == Kind::number && !std::isfinite(number_)); }

double ReportValue::number() const {
    if (kind_ == Kind::boolean || kind_ == Kind::integer) return static_cast<double>(integer_);
    return kind_ == Kind::count ? static_cast<double>(count_) : kind_ == Kind::number ? number_ : NAN;
}

std::optional<std::int64_t> ReportValue::integer() const {
    if (kind_ == Kind::integer) return integer_;
    if (kind_ == Kind::count && std::in_range<std::int64_t>(count_)) return static_cast<std::int64_t>(count_);
    return std::nullopt;
}

std::size_t ReportValue::size() const { return items_ ? items_->onDemand + items_->values.size() : 0; }

bool ReportValue::contains(std::string_view key) const { return items_ && ranges::find(items_->keys, key) != items_->keys.end(); }

void ReportValue::forEach(const Function<void(std::string_view, const ReportValue&)>& visit) const {
    if (!items_) return;
    for (std::size_t i = 0; i < items_->onDemand; ++i) visit({}, items_->make(i));
    for (std::size_t i = 0; i < items_->values.size(); ++i)
        visit(kind_ == Kind::object ? items_->keys[i] : std::string_view(), items_->values[i]);
}

std::string ReportValue::text(const Locale& locale) const {
    if (kind_ == Kind::boolean) return integer_ != 0 ? "true" : "false";
    if (kind_ == Kind::integer) return std::to_string(integer_);
    if (kind_ == Kind::count) return std::to_string(count_);
    if (kind_ == Kind::message) return message_.render(locale);
    if (kind_ != Kind::number || isNull()) return text_;
    // The shortest digits that read back as the same number, and always with a point or an exponent, as JSON's readers tell
    // whole numbers from others by that.
    const bool isPlain = number_ == 0 || (std::abs(number_) >= 1e-4 && std::abs(number_) < 1e15);
    char digits[48];
    const char* end =
        std::to_chars(digits, std::end(digits), number_, isPlain ? std::chars_format::fixed : std::chars_format::scientific).ptr;
    const std::string shortest(static_cast<const char*>(digits), end);
    return shortest.find_first_of(".e") == std::string::npos ? shortest + ".0" : shortest;
}

}  // namespace loom

// How shared code reads the rows of features, in every layer.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"

namespace loom {

// The functions that make the rows of the features which a program links. resources/cmake/features.cmake generates these lists.
// They only fill in a row, and must not read the rows of their own layer.
template <class Row>
using RowMakers = std::span<Row (*const)()>;

bool linksAllFeatures();  // of features.txt; generated with those lists

template <class Row>
std::vector<Row> makeRows(RowMakers<Row> makers) {
    std::vector<Row> rows;
    for (const auto make : makers) rows.push_back(make());
    return rows;
}

// The first answer that a feature's hook gives. A hook gives an empty value for what is not its own.
template <class Row, class Hooks, class Answer, class... Parameters, class... Arguments>
Answer firstAnswer(std::span<const Row> rows, Answer (*Hooks::*hook)(Parameters...), Arguments&&... arguments) {
    for (const Row& row : rows) {
        if (row.*hook == nullptr) continue;
        Answer answer = (row.*hook)(arguments...);
        if constexpr (requires { answer.empty(); }) {
            if (!answer.empty()) return answer;
        } else if constexpr (requires { answer.isEmpty(); }) {
            if (!answer.isEmpty()) return answer;
        } else if (answer) {
            return answer;
        }
    }
    return {};
}

template <class Row, class Hooks, class... Parameters, class... Arguments>
void callEach(std::span<const Row> rows, void (*Hooks::*hook)(Parameters...), Arguments&&... arguments) {
    for (const Row& row : rows)
        if (row.*hook != nullptr) (row.*hook)(arguments...);
}

// The first error that a feature's check gives.
template <class Row, class Hooks, class Subject>
Status checkEach(std::span<const Row> rows, Status (*Hooks::*check)(const Subject&), const Subject& subject) {
    for (const Row& row : rows)
        if (row.*check != nullptr)
            if (Status status = (row.*check)(subject); !status) return status;
    return Done{};
}

// A hook that only one feature sets; null if that feature is not linked.
template <class Row, class Hooks, class Hook>
Hook findHook(std::span<const Row> rows, Hook Hooks::*hook) {
    for (const Row& row : rows)
        if (row.*hook != nullptr) return row.*hook;
    return nullptr;
}

// What each row has set through TypedValues::of(): hooks that a feature defines for those which depend on it.
template <class Hooks, auto rows>
std::span<const Hooks> typedHooks() {
    static const std::vector<Hooks> all = [] {
        std::vector<Hooks> hooks;
        for (const auto& row : rows()) hooks.push_back(row.template of<Hooks>());
        return hooks;
    }();
    return all;
}

inline constexpr std::string_view kAtFront = "^", kAtEnd;

// The indices of a list's items, each behind the last item whose name is its `after`. Items with the same `after` keep their
// order. If the list is `complete`, every name must exist. Otherwise its feature may not be linked, and it counts as kAtEnd.
std::vector<std::size_t> orderAfter(std::span<const std::string> names, std::span<const std::string_view> after, bool complete);

// A list whose order users see, such as that of the schedulers, while the features add to it.
template <class Item>
class Listing {
public:
    explicit Listing(std::vector<Item> shared = {}) : items_(std::move(shared)), after_(items_.size(), kAtEnd) {}

    // `after` is the name of another item, kAtFront or kAtEnd, and must outlive the listing.
    void add(std::string_view after, std::vector<Item> items) {
        for (Item& item : items) items_.push_back(std::move(item));
        after_.resize(items_.size(), after);
    }

    template <class NameOf>
    [[nodiscard]] std::vector<Item> ordered(NameOf nameOf, bool complete = linksAllFeatures()) const {
        std::vector<std::string> names;
        names.reserve(items_.size());
        for (const Item& item : items_) names.emplace_back(nameOf(item));
        std::vector<Item> all;
        all.reserve(items_.size());
        for (const std::size_t index : orderAfter(names, after_, complete)) all.push_back(items_[index]);
        return all;
    }

private:
    std::vector<Item> items_;
    std::vector<std::string_view> after_;  // by item
};

// The shared items of a list together with those that the features add through `hook`.
template <class Row, class Hooks, class Item, class NameOf>
std::vector<Item> collectItems(std::span<const Row> rows, void (*Hooks::*hook)(Listing<Item>&), std::vector<Item> shared,
                               NameOf nameOf) {
    Listing<Item> listing(std::move(shared));
    callEach(rows, hook, listing);
    return listing.ordered(nameOf);
}

}  // namespace loom

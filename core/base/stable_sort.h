// A stable sort that is compiled once. Use std::stable_sort only in inner loops: each use instantiates dozens of functions.
#pragma once

#include <cstddef>
#include <functional>
#include <iterator>
#include <utility>

namespace loom {

// Elements that are known by their positions alone.
class Sortable {
public:
    // Runs std::stable_sort on the positions from 0 to count - 1, and then moves the elements.
    void sortStably(std::size_t count);

protected:
    ~Sortable() = default;

private:
    virtual bool isLess(std::size_t a, std::size_t b) = 0;
    virtual void exchange(std::size_t a, std::size_t b) = 0;
};

// Gives the result of std::ranges::stable_sort, for a range with size() and operator[].
template <class Range, class Less = std::less<>, class Key = std::identity>
void stableSort(Range& range, Less less = {}, Key key = {}) {
    struct Elements final : Sortable {
        Range& all;
        Less& compare;
        Key& keyOf;

        Elements(Range& elements, Less& order, Key& projection) : all(elements), compare(order), keyOf(projection) {}
        bool isLess(std::size_t a, std::size_t b) override {
            return compare(std::invoke(keyOf, all[a]), std::invoke(keyOf, all[b]));
        }
        void exchange(std::size_t a, std::size_t b) override { std::swap(all[a], all[b]); }
    };
    Elements(range, less, key).sortStably(std::size(range));
}

}  // namespace loom

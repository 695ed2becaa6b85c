// The NumPy arrays that episodes fill.
#pragma once

#include <pybind11/numpy.h>

#include <array>
#include <cstddef>

#include "app/python/values.h"

namespace clusterloom::python {

// Strides are given because pybind11 before 2.12 cannot read the size of an item from NumPy 2; nothing else here differs there.
template <class Value>
py::array_t<Value> newRow(std::size_t size) {
    return py::array_t<Value>({size}, {sizeof(Value)});
}
template <class Value>
py::array_t<Value> newRows(std::size_t rows, std::size_t size) {
    return py::array_t<Value>({rows, size}, {size * sizeof(Value), sizeof(Value)});
}

// Rows of one size that nobody else holds. One that the user has let go of is given out again, as making and freeing the
// arrays of a step takes half as long as simulating it.
template <class Value>
class RecycledRows {
public:
    explicit RecycledRows(std::size_t size) : size_(size) {}

    py::array_t<Value> take() {
        py::object& row = rows_[taken_++ % rows_.size()];
        if (!row || row.ref_count() > 1 || !isAsMade(py::reinterpret_borrow<py::array>(row))) row = newRow<Value>(size_);
        return py::reinterpret_borrow<py::array_t<Value>>(row);
    }

private:
    // Python can change each of these in place.
    [[nodiscard]] bool isAsMade(const py::array& row) const {
        return row.ndim() == 1 && static_cast<std::size_t>(row.shape(0)) == size_ && row.strides(0) == sizeof(Value) &&
               row.writeable() && row.owndata() && row.dtype().is(type_);
    }

    std::size_t size_;
    py::dtype type_ = py::dtype::of<Value>();
    std::array<py::object, 4> rows_;
    std::size_t taken_ = 0;
};

}  // namespace clusterloom::python

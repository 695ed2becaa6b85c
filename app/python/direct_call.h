// Functions that CPython calls itself, without the dispatcher of pybind11. For what every decision calls.
#pragma once

#include "app/python/values.h"

namespace clusterloom::python {

// What `method` returns for the Self in `self`, which CPython has checked to be of its class. Where it throws: `failed`, with
// Python's error set.
template <class Self, class Value, class Method>
Value calledDirectly(PyObject* self, Value failed, Method method) {
    try {
        auto* held = reinterpret_cast<py::detail::instance*>(self)->get_value_and_holder().value_ptr<Self>();
        if (held == nullptr) throw py::type_error("the object was never initialised");
        return method(*held);
    } catch (py::error_already_set& raised) {
        raised.restore();
    } catch (const py::builtin_exception& thrown) {
        thrown.set_error();
    } catch (const std::exception& thrown) {
        PyErr_SetString(PyExc_RuntimeError, thrown.what());
    }
    return failed;
}

}  // namespace clusterloom::python

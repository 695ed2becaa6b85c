#include "app/python/ready_tasks.h"

#include "app/python/direct_call.h"

namespace clusterloom::python {

namespace {

template <class Value, class Read>
Value fromReady(PyObject* self, Value failed, Read read) {
    return calledDirectly<ReadyTasks>(self, failed,
                                      [&](const ReadyTasks& tasks) { return read(tasks.scope->present().ready()); });
}

Py_ssize_t readyCount(PyObject* self) {
    return fromReady<Py_ssize_t>(self, -1, [](const IdList<TaskId>& ready) { return static_cast<Py_ssize_t>(ready.size()); });
}

PyObject* readyAt(PyObject* self, Py_ssize_t at) {
    return fromReady<PyObject*>(self, nullptr, [at](const IdList<TaskId>& ready) {
        if (at >= 0 && static_cast<std::size_t>(at) < ready.size()) return PyLong_FromUnsignedLong(ready[at].index);
        PyErr_SetString(PyExc_IndexError, "fewer tasks are ready");
        return static_cast<PyObject*>(nullptr);
    });
}

PyObject* readyItem(PyObject* self, PyObject* key) {
    if (!PySlice_Check(key)) {
        const Py_ssize_t at = PyNumber_AsSsize_t(key, PyExc_IndexError);
        return at == -1 && PyErr_Occurred() != nullptr ? nullptr : PySequence_GetItem(self, at);
    }
    return fromReady<PyObject*>(self, nullptr, [key](const IdList<TaskId>& ready) {
        py::ssize_t at = 0, stop = 0, step = 0, count = 0;
        if (!py::reinterpret_borrow<py::slice>(key).compute(static_cast<py::ssize_t>(ready.size()), &at, &stop, &step, &count))
            throw py::error_already_set();
        py::list tasks;
        for (; count > 0; --count, at += step) tasks.append(ready[at].index);
        return tasks.release().ptr();
    });
}

}  // namespace

// The slots are filled directly: an iterator of pybind11 ends with a C++ exception, which takes longer than a whole decision.
void bindReadyTasks(py::module_& module) {
    const py::class_<ReadyTasks> bound(module, "ReadyTasks", "The ready tasks, in the order in which they became ready.",
                                       py::custom_type_setup([](PyHeapTypeObject* type) {
                                           type->as_sequence.sq_length = readyCount;
                                           type->as_sequence.sq_item = readyAt;
                                           type->as_mapping.mp_subscript = readyItem;
                                           type->ht_type.tp_iter = PySeqIter_New;
                                       }));
}

}  // namespace clusterloom::python

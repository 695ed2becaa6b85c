#include "app/python/values.h"

namespace clusterloom::python {

py::str strOf(std::string_view text) {
    PyObject* decoded = PyUnicode_DecodeUTF8(text.data(), static_cast<Py_ssize_t>(text.size()), "surrogateescape");
    if (decoded == nullptr) throw py::error_already_set();
    return py::reinterpret_steal<py::str>(decoded);
}

std::string utf8Of(const py::str& text) {
    PyObject* encoded = PyUnicode_AsEncodedString(text.ptr(), "utf-8", "surrogateescape");
    if (encoded == nullptr) throw py::error_already_set();
    return py::reinterpret_steal<py::bytes>(encoded);
}

py::list listOfTexts(std::span<const std::string> texts) {
    py::list list(texts.size());
    for (std::size_t i = 0; i < texts.size(); ++i) list[i] = strOf(texts[i]);
    return list;
}

std::vector<std::string> textsOfList(const py::handle& list) {
    std::vector<std::string> texts;
    for (const py::handle text : list) texts.push_back(utf8Of(py::str(text)));
    return texts;
}

void raiseError(const Error& error, const char* type) {
    const py::object raised = py::module_::import("clusterloom._errors").attr(type);
    PyErr_SetObject(raised.ptr(), raised(strOf(error.file), strOf(error.place), strOf(error.cause)).ptr());
    throw py::error_already_set();
}

}  // namespace clusterloom::python

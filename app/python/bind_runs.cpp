// What came of a run.
#include "app/python/bindings.h"
#include "app/python/columns.h"
#include "include/clusterloom/run.h"

namespace clusterloom::python {

void bindRuns(py::module_ module) {
    bindNumbers(module);
    py::class_<Run>(module, "Run")
        .def("makespan", &Run::makespan)
        .def("fingerprint", &Run::fingerprint)
        .def("failure", &Run::failure)
        .def("warnings", [](const Run&) { return py::list(); });
}

}  // namespace clusterloom::python

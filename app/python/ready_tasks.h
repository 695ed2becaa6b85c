// view.ready: the ready tasks of a moment as a sequence that copies nothing.
#pragma once

#include "app/python/scheduler_view.h"

namespace clusterloom::python {

struct ReadyTasks {
    std::shared_ptr<Scope> scope;
};

void bindReadyTasks(py::module_& module);

}  // namespace clusterloom::python

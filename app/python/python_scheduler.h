// A scheduler in Python as one of the library.
#pragma once

#include "app/python/call.h"

namespace clusterloom::python {

// Asks `make` for the Rules of one run (_scheduler.py). Called without the interpreter lock; the scheduler is used and destroyed
// on the same thread, while `call` lives.
AnyScheduler makePythonScheduler(Call& call, const py::object& make);

}  // namespace clusterloom::python

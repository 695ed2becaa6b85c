#include "app/python/call.h"

#include <cmath>

#include "app/python/python_program.h"
#include "app/python/python_scheduler.h"
#include "core/include/clusterloom/run.h"

namespace clusterloom::python {

Scenario Call::withSchedulers(Scenario scenario, const py::dict& schedulers) {
    for (const auto& [name, maker] : schedulers) {
        makers_.push_back(std::make_shared<py::object>(py::reinterpret_borrow<py::object>(maker)));
        if (py::hasattr(maker, "metric")) {
            scenario.addMetric(utf8Of(maker.attr("metric")), [this, kept = std::weak_ptr(makers_.back())](const Run& run) {
                double value = NAN;
                if (const std::shared_ptr<py::object> measure = kept.lock())
                    decide([&] { value = (*measure)(run).cast<double>(); });
                return value;
            });
            continue;
        }
        if (py::hasattr(maker, "program")) {
            scenario.addProgram(utf8Of(py::str(name)), [this, kept = std::weak_ptr(makers_.back())] {
                const std::shared_ptr<py::object> make = kept.lock();
                return make != nullptr ? makePythonProgram(*this, *make) : nullptr;
            });
            continue;
        }
        scenario.addScheduler(utf8Of(py::str(name)), [this, kept = std::weak_ptr(makers_.back())] {
            const std::shared_ptr<py::object> make = kept.lock();
            return make != nullptr ? makePythonScheduler(*this, *make) : AnyScheduler();
        });
    }
    return scenario;
}

Watcher Call::watcher() {
    return [this](const Progress& progress) {
        const Locked locked;
        if (!raised_)
            keepingException([&] {
                if (PyErr_CheckSignals() != 0) throw py::error_already_set();
                if (!progress_.is_none()) progress_(strOf(progress.step), progress.done, progress.total);
            });
        // Signals reach the main thread alone, and a scheduler on another one may never return by itself.
        if (raised_ && deciding_ != 0 && deciding_ != PyThread_get_thread_ident())
            PyThreadState_SetAsyncExc(deciding_, PyExc_KeyboardInterrupt);
        return !raised_;
    };
}

}  // namespace clusterloom::python

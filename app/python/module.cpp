// clusterloom._native: the public C++ library for the package beside it, which is what users see.
#include "app/python/bindings.h"

PYBIND11_MODULE(_native, module) {
    using namespace clusterloom::python;
    module.attr("version") = LOOM_VERSION;
    bindScenarios(module.def_submodule("scenarios"));
    bindView(module.def_submodule("view"));
    bindRuns(module.def_submodule("runs"));
    bindStudies(module.def_submodule("studies"));
    bindPlans(module.def_submodule("plans"));
    bindEpisodes(module.def_submodule("episodes"));
}

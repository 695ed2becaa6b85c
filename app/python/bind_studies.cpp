// Comparisons, sweeps and tournaments. Their options come as a dictionary with the names of the members.
#include "app/python/bindings.h"
#include "app/python/call.h"
#include "app/python/study_parts.h"
#include "core/include/clusterloom/search.h"

namespace clusterloom::python {

namespace {

using namespace py::literals;

std::string textOfOption(const py::handle& text) { return utf8Of(py::str(text)); }

// Reads the options that all studies share.
template <class Options>
Options studyOptions(const py::dict& given, Call& call) {
    Options options;
    options.schedulers = textsOfList(given["schedulers"]);
    options.settings = textsOfList(given["settings"]);
    options.repeat = given["repeat"].cast<std::uint32_t>();
    options.jobs = given["jobs"].cast<unsigned>();
    options.watcher = call.watcher();
    return options;
}

std::vector<Scenario> studiedScenarios(const py::list& scenarios, const py::dict& schedulers, Call& call) {
    std::vector<Scenario> all;
    for (const py::handle scenario : scenarios) all.push_back(call.withSchedulers(scenario.cast<const Scenario&>(), schedulers));
    return all;
}

py::tuple compareScenarios(const py::list& scenarios, const py::dict& given, const py::dict& schedulers, py::object progress) {
    Call call(std::move(progress));
    const std::vector<Scenario> all = studiedScenarios(scenarios, schedulers, call);
    auto options = studyOptions<CompareOptions>(given, call);
    options.rankBy = textOfOption(given["rank_by"]);
    options.labels = textsOfList(given["labels"]);
    options.baseline = textOfOption(given["baseline"]);
    options.systems = textsOfList(given["systems"]);
    options.platforms = textsOfList(given["platforms"]);
    options.networks = textsOfList(given["networks"]);
    options.measures = textsOfList(given["measures"]);
    return partsOf(call.work([&] { return compare(all, options); }));
}

py::tuple sweepScenario(const Scenario& scenario, const py::dict& given, const py::dict& schedulers, py::object progress) {
    Call call(std::move(progress));
    const Scenario own = call.withSchedulers(scenario, schedulers);
    auto options = studyOptions<SweepOptions>(given, call);
    for (const py::handle axis : given["vary"])
        options.vary.push_back(
            {textOfOption(axis.attr("path")), textsOfList(axis.attr("values")), textOfOption(axis.attr("range"))});
    options.networks = textsOfList(given["networks"]);
    options.measures = textsOfList(given["measures"]);
    options.rankBy = textOfOption(given["rank_by"]);
    options.labels = textsOfList(given["labels"]);
    options.deadline = textOfOption(given["deadline"]);
    options.price = textOfOption(given["price"]);
    return partsOf(call.work([&] { return sweep(own, options); }));
}

Tournament holdTournament(const py::list& scenarios, const py::dict& given, const py::dict& schedulers, py::object progress) {
    Call call(std::move(progress));
    const std::vector<Scenario> all = studiedScenarios(scenarios, schedulers, call);
    auto options = studyOptions<TournamentOptions>(given, call);
    options.platforms = textsOfList(given["platforms"]);
    options.seed = given["seed"].cast<std::uint64_t>();
    options.name = textOfOption(given["name"]);
    options.rankBy = textOfOption(given["rank_by"]);
    options.version = LOOM_VERSION;
    return call.work([&] { return tournament(all, options); });
}

Tournament readTournament(const py::str& path, unsigned jobs, py::object progress) {
    Call call(std::move(progress));
    const TournamentOptions options{.version = LOOM_VERSION, .jobs = jobs, .watcher = call.watcher()};
    return call.work([&, file = utf8Of(path)] { return Tournament::read(file, options); });
}

py::tuple searchScenario(const Scenario& scenario, unsigned trials, const py::object& faults, bool shrink, unsigned jobs,
                         const py::dict& schedulers, py::object progress) {
    Call call(std::move(progress));
    const Scenario own = call.withSchedulers(scenario, schedulers);
    SearchOptions options{.trials = trials, .shrink = shrink, .threads = jobs, .watcher = call.watcher()};
    if (!faults.is_none()) options.faults = textsOfList(faults);
    SearchResult result = call.work([&] { return search(own, options); });
    py::object failing = py::none();
    if (result.scenario) failing = py::cast(std::move(*result.scenario));
    return py::make_tuple(strOf(result.text), strOf(result.json), failing);
}

}  // namespace

void bindStudies(py::module_& module) {
    py::class_<Tournament>(module, "Tournament")
        .def_static(
            "is_file", [](const py::str& path) { return unlocked([file = utf8Of(path)] { return Tournament::isFile(file); }); },
            "path"_a)
        .def_static("read", readTournament, "path"_a, "jobs"_a, "progress"_a)
        .def("parts", [](const Tournament& self) { return partsOf(Study(self.study())); })
        .def(
            "write",
            [](const Tournament& self, const py::str& path) {
                raiseIfAny(unlocked([&, file = utf8Of(path)] { return self.write(file); }));
            },
            "path"_a);
    module.def("compare", compareScenarios, "scenarios"_a, "options"_a, "schedulers"_a, "progress"_a);
    module.def("sweep", sweepScenario, "scenario"_a, "options"_a, "schedulers"_a, "progress"_a);
    module.def("search", searchScenario, "scenario"_a, "trials"_a, "faults"_a, "shrink"_a, "jobs"_a, "schedulers"_a,
               "progress"_a);
    module.def("tournament", holdTournament, "scenarios"_a, "options"_a, "schedulers"_a, "progress"_a);
}

}  // namespace clusterloom::python

// Short ways to run a job under MapReduce and to ask what it decided.
#pragma once

#include <algorithm>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/features/mapreduce/mapreduce_messages.h"
#include "core/systems/system_reasons.h"
#include "tests/support/system_run.h"

namespace loom::test {

// A workload that begins with '{' is an object; `more` are further members of the scenario. Both have ' for ".
class MapReduceRun {
public:
    MapReduceRun(const std::string& parameters, const std::string& platform, const std::string& workload,
                 const std::string& more = "") {
        std::string json = "{'clusterloom': 1, 'system': 'mapreduce[" + parameters + "]', 'platform': '" + platform +
                           "', 'workload': " + (workload.front() == '{' ? workload : "'" + workload + "'") +
                           (more.empty() ? "" : ", " + more) + "}";
        std::replace(json.begin(), json.end(), '\'', '"');
        run = checkedRun(json);
        if (!run) throw std::invalid_argument(json);
    }

    [[nodiscard]] double operator[](const std::string& figure) const { return systemFigure(*run, figure); }
    [[nodiscard]] double makespan() const { return run->trace->end().seconds(); }
    [[nodiscard]] bool finished() const { return run->outcome == Outcome::finished; }
    [[nodiscard]] double law(const std::string& figure) const {
        for (const ExpectedFigure& each : run->scenario->system->laws())
            if (each.figure.name == figure) return each.figure.value;
        throw std::invalid_argument("no law of " + figure);
    }
    // The indices of its records.
    [[nodiscard]] std::vector<std::size_t> applied(MapReduceRule rule) const {
        std::vector<std::size_t> found;
        for (std::size_t i = 0; i < run->trace->size(); ++i)
            if (at(i).kind == RecordKind::ruleApplied && at(i).extra == static_cast<std::uint16_t>(rule)) found.push_back(i);
        return found;
    }
    [[nodiscard]] Record at(std::size_t index) const { return (*run->trace)[index]; }
    // Of its first use.
    [[nodiscard]] double timeOf(MapReduceRule rule) const { return at(applied(rule).at(0)).time.seconds(); }
    [[nodiscard]] std::string sentenceOf(MapReduceRule rule) const {
        return ruleSentence(*run->scenario->system, *run->trace, applied(rule).at(0)).english();
    }

    RunPtr run;
};

}  // namespace loom::test

// The tournaments of study.h.
#include <utility>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/features/studies/tournament_file.h"
#include "core/io/report/write_data.h"
#include "core/scenario/scenario_paths.h"
#include "sim/api/json_table.h"
#include "sim/api/study_tables.h"
#include "sim/api/watched_threads.h"
#include "sim/features/studies/study/tournament_study.h"
#include "sim/features/studies/sweep/tournament_description.h"
#include "sim/features/studies/sweep/tournament_run.h"

namespace clusterloom {

struct Tournament::State {
    loom::Tournament held;
    std::vector<loom::NamedFile> inputs;
    Study study;
};

namespace {

Table tableOfTournament(const loom::ReportValue& rows) {
    Table table = tableOfRows(rows, [](const std::string& name) { return name == "makespan" ? "s" : ""; });
    addFailureColumn(table);
    return table;
}

// Computes the tournament's missing runs.
loom::Status completeTournament(loom::Tournament& held, const TournamentOptions& options, const loom::Caller& caller,
                                loom::Progress& progress) {
    if (held.runsDone() > 0 && held.complete()) {
        if (const loom::Status inputs = loom::checkInputs(held); !inputs)
            caller.warn(loom::Message("these are the recorded results; %1", {inputs.error().message()}));
        return loom::Done{};
    }
    if (loom::Status prepared = loom::prepareTournament(held, options.version, progress, caller.warn); !prepared) return prepared;
    return loom::runTournament(held, options.jobs, progress, [](bool) { return loom::Status(loom::Done{}); });
}

}  // namespace

struct TournamentAccess {
    // `path`: the file that it was read from, or empty.
    static Result<Tournament> completed(loom::Tournament held, const std::string& path, const TournamentOptions& options,
                                        const StudyCall& call, WatchedWork& watched) {
        if (const loom::Status done = completeTournament(held, options, call.caller(), watched.progress); !done)
            return errorOf(done.error().in(path));
        if (!held.complete()) return stoppedError();
        loom::warnOfFailedRuns(held, call.caller());
        for (loom::ScenarioFile& workflow : held.question.workflows) workflow.ownSchedulers.reset();
        std::vector<loom::NamedFile> inputs = loom::namedFiles(held.question);
        for (const loom::ScenarioInput& input : call.inputs())
            if (!input.path.empty()) inputs.push_back({loom::FileRole::input, loom::absolutePath(input.path)});
        const loom::TournamentDescription described(held);
        if (const loom::Message unequal = described.unequalWork(); !unequal.empty()) call.caller().warn(unequal);
        Study study{tableOfTournament(described.rankTable(described.ranking().overall).data()),
                    loom::writeJson(described.data(), false), call.warnings()};
        study.tables["cases"] = tableOfTournament(described.caseRows());
        study.tables["runs"] = tableOfTournament(described.runRows());
        return Tournament(
            std::make_shared<const Tournament::State>(Tournament::State{std::move(held), std::move(inputs), std::move(study)}));
    }
};

Tournament::Tournament(std::shared_ptr<const State> state) : state_(std::move(state)) {}

bool Tournament::isFile(const std::string& path) { return loom::isTournamentFile(path); }

Result<Tournament> Tournament::read(const std::string& path, const TournamentOptions& options) {
    return watchThreads(options.watcher, [&](WatchedWork& watched) -> Result<Tournament> {
        loom::Result<loom::Tournament> stored = loom::loadTournament(path);
        if (!stored) return errorOf(stored.error());
        const StudyCall call(std::span<const Scenario>{});
        return TournamentAccess::completed(std::move(*stored), path, options, call, watched);
    });
}

const Study& Tournament::study() const { return state_->study; }

std::optional<Error> Tournament::write(const std::string& path) const {
    return guarded(path, [&]() -> std::optional<Error> {
        loom::Status written = loom::checkReplacesNone(path, state_->inputs);
        if (written) written = loom::saveTournament(state_->held, path);
        return written ? std::nullopt : std::optional(errorOf(written.error()));
    });
}

Result<Tournament> tournament(const std::vector<Scenario>& scenarios, const TournamentOptions& options) {
    return watchThreads(options.watcher, [&](WatchedWork& watched) -> Result<Tournament> {
        const StudyCall call(scenarios);
        std::vector<loom::ScenarioInput> inputs = call.inputs();
        for (loom::ScenarioInput& input : inputs)
            if (input.file) input.file = loom::asTournamentWorkflow(std::move(*input.file));
        loom::TournamentRequest request{options.name,
                                        wordsOfOption(options.schedulers),
                                        wordsOfOption(options.platforms),
                                        {},
                                        {},
                                        {},
                                        options.seed,
                                        options.repeat,
                                        options.rankBy};
        request.overrides.settings = options.settings;
        loom::Result<loom::Tournament> asked = loom::askTournament(std::move(inputs), request, call.caller());
        if (!asked) return errorOf(asked.error());
        return TournamentAccess::completed(std::move(*asked), {}, options, call, watched);
    });
}

}  // namespace clusterloom

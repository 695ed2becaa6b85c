// What the form of a tournament holds, and the question that follows from it. `open` is the open scenario, and may be null.
#pragma once

#include <QStringList>
#include <memory>
#include <vector>

#include "app/session/document/document.h"
#include "core/features/studies/tournament.h"

namespace loom {

struct TournamentEntry {
    QString word{};  // as on the command line; an empty workflow means the open scenario
    bool chosen = true;
    std::shared_ptr<const ScenarioFile> held{};  // from a tournament's file: the workflow, or one that has the cluster
};

struct TournamentChoice {
    std::vector<TournamentEntry> schedulers{}, workflows{}, clusters{};
    std::uint64_t seed = 1;
    std::uint32_t seeds = 10;
    std::string rankBy{};  // empty: as on the page Compare
};

TournamentChoice usualChoice();
TournamentChoice choiceOf(const std::shared_ptr<const Tournament>& tournament);
Result<TournamentQuestion> questionOf(const TournamentChoice& choice, const FilePtr& open);

// These split a list in command-line syntax and validate each entry, without reading any file.
Result<QStringList> typedSchedulers(const QString& list, const FilePtr& open);
Result<QStringList> typedWorkflows(const QString& list);
Result<QStringList> typedClusters(const QString& list);

}  // namespace loom

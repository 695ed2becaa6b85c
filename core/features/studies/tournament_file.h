// A tournament as one JSON file; resources/manual/reference/tournament-files.md describes it.
#pragma once

#include <string>
#include <string_view>

#include "core/features/studies/tournament.h"

namespace loom {

// Paths in the text start at `folder`. Opens no input.
Result<Tournament> parseTournament(std::string_view text, const std::string& folder);
std::string formatTournament(const Tournament& tournament, const std::string& folder);

// Decides by the file's content, which need not be valid.
bool isTournamentFile(const std::string& path);
Result<Tournament> loadTournament(const std::string& path);
// Replaces the file atomically.
Status saveTournament(const Tournament& tournament, const std::string& path);

// Sixteen hexadecimal digits of the question and the content of its inputs, wherever they lie.
std::string questionDigest(const Tournament& tournament);
// Like questionDigest(), but also over every result. It does not depend on the program's version.
std::string tournamentDigest(const Tournament& tournament);
// One line with the size of the tournament, the version and the digest.
std::string tournamentCitation(const Tournament& tournament);

}  // namespace loom

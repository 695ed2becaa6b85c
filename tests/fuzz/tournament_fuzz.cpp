// Any bytes as a tournament: an error that names a cause, or one that is written and read back with the same digest.
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "core/features/studies/tournament_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto tournament = loom::parseTournament(std::string_view(reinterpret_cast<const char*>(data), size), "/fuzz");
    if (!tournament) {
        if (tournament.error().cause.empty()) std::abort();
        return 0;
    }
    const auto back = loom::parseTournament(loom::formatTournament(*tournament, "/fuzz"), "/fuzz");
    if (!back || loom::tournamentDigest(*back) != loom::tournamentDigest(*tournament)) std::abort();
    return 0;
}

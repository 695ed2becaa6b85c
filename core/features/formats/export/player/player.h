// A run as one HTML page that plays, scrubs and explains, without a server or a network.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "core/base/progress.h"
#include "core/features/formats/export/report.h"
#include "core/results/trace/run_background.h"

namespace loom {

// What keeps a page small enough for a browser. The page says which limit it has met.
struct PlayerLimits {
    std::size_t spans = 400'000;  // bars and roles: the page ends where there would be more
    std::size_t steps = 400'000;  // sentences about tasks
    std::size_t transfers = 50'000;
    std::size_t messages = 50'000;  // the same limit applies to heartbeats and replies
    std::size_t values = 50'000;    // changes of processes' values
    std::size_t marks = 20'000;
};

// The whole document, UTF-8. It holds both languages and opens in that of `options`. Incomplete once `progress` is cancelled.
std::string writePlayer(const Run& run, const RunBackground& background, const ReportOptions& options, const Progress& progress,
                        const PlayerLimits& limits = {});
// The page's two halves. A player without `json` takes its run from the page in whose frame it stands.
std::string playerJson(const Run& run, const RunBackground& background, const ReportOptions& options, const Progress& progress,
                       const PlayerLimits& limits);
std::string playerPage(const std::string& title, Language language, std::string_view json);

// What stands before and behind the body of a page that fetches nothing. Styles and scripts are files of resources/player.
std::string pageOpening(const std::string& title, Language language, std::initializer_list<const char*> styles);
std::string pageClosing(const char* id, std::string_view json, std::span<const char* const> scripts);

}  // namespace loom

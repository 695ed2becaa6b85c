#include "core/features/ranks/model/rank_source.h"

#include <utility>

#include "core/base/typed_text.h"
#include "core/features/ranks/model/otf2_archive.h"
#include "core/features/ranks/model/otf2_trace.h"
#include "core/features/ranks/model/rank_lua.h"
#include "core/features/ranks/model/rank_text.h"
#include "core/features/ranks/model/simgrid_trace.h"

namespace loom {

#ifdef LOOM_WITHOUT_OTF2
Result<RankJob> readOtf2Trace(std::string_view, const RankSource&) {
    return failure("OTF2 traces need the library OTF2, which this build lacks");
}
#endif

namespace {

Result<RankJob> readRankTrace(RankFormat format, std::string_view content, const RankSource& source) {
    if (!source.constants.empty()) return failure("a trace has no constants");
    if (source.path.empty() && format != RankFormat::simgrid) return failure("this kind of trace must be in a file of its own");
    Result<RankJob> job = format == RankFormat::otf2      ? readOtf2Trace(content, source)
                          : format == RankFormat::simgrid ? readSimgridTrace(content)
                                                          : readSimgridTraceList(content, source);
    if (!job || !source.ranks) return job;
    if (const auto programs = job->programs(*source.ranks); !programs) return programs.error();
    return job;
}

}  // namespace

std::optional<RankFormat> rankFormatOf(std::string_view content) {
    if (isPartOfOtf2(content)) return RankFormat::otf2;
    if (looksLikeSimgridTrace(content)) return RankFormat::simgrid;
    if (looksLikeRankLua(content)) return RankFormat::lua;
    if (looksLikeRankText(content)) return RankFormat::text;
    if (looksLikeFileList(content)) return RankFormat::simgridList;
    return std::nullopt;
}

Result<RankJob> makeRankJob(std::string_view content, const RankSource& source) {
    const RankFormat format =
        rankFormatOf(content).value_or(lowerCase(source.path).ends_with(".lua") ? RankFormat::lua : RankFormat::text);
    Result<RankJob> job = format == RankFormat::text  ? readRankText(content, source)
                          : format == RankFormat::lua ? readRankLua(content, source)
                                                      : readRankTrace(format, content, source);
    if (job) job->name = source.path.empty() ? "program" : source.path.substr(source.path.find_last_of('/') + 1);
    return job;
}

}  // namespace loom

// Any bytes as a program or a trace of ranks: an error with a cause, or operations that keep the promises of rank_job.h. A form
// feed parts a list of traces from the file that each of its lines names.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "core/features/ranks/model/rank_source.h"

namespace {

void require(bool holds) {
    if (!holds) std::abort();
}

void checkOperations(const loom::RankPrograms& programs, const std::vector<loom::RankOperation>& operations) {
    using Operation = loom::RankOperation;
    int depth = 0;
    for (const Operation& operation : operations) {
        depth += operation.kind == Operation::Kind::repeat ? 1 : operation.kind == Operation::Kind::end ? -1 : 0;
        require(depth >= 0 && operation.amount >= 0 && operation.group < programs.groups.size());
        require(operation.peer < programs.ranks.size() ||
                (operation.peer == Operation::kAny && operation.kind != Operation::Kind::send));
        require(operation.collective.root < programs.groups[operation.group].size());
    }
    require(depth == 0);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const std::size_t feed = text.find('\f');
    const auto read = [&](const std::string&) -> loom::Result<std::string> {
        if (feed == std::string_view::npos) return loom::failure("no such file");
        return std::string(text.substr(feed + 1));
    };
    const loom::Result<loom::RankJob> job = loom::makeRankJob(text.substr(0, feed), {.path = "job", .read = read});
    require(job || !job.error().cause.empty());
    if (!job) return 0;
    const auto programs = job->programs(3);
    require(programs || !programs.error().cause.empty());
    for (std::size_t rank = 0; programs && rank < 3; ++rank) checkOperations(**programs, (*programs)->ranks.at(rank));
    return 0;
}

#include "core/features/ranks/model/simgrid_trace.h"

#include <algorithm>
#include <deque>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/ranks/model/simgrid_actions.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr std::size_t kLinesThatTellTrace = 50;
constexpr std::size_t kLongestListedPath = 4096;
constexpr Text kOpenTheList("; if the trace has a file for each rank, open the file that lists them");
constexpr double kLastUntaggedType = 6;  // MPI_BYTE: traces without tags have the first seven datatypes

bool isTraceComment(std::string_view line) { return withoutLeadingBlanks(line).starts_with('#'); }

// The lines of all files, by rank. The files' texts must outlive this object.
class SimgridTrace {
public:
    Status add(std::string_view content, const std::string& file) {
        files_.push_back(file);
        Lines lines(content);
        std::uint32_t number = 0;
        for (std::string_view line; lines.next(line);) {
            ++number;
            line = line.substr(0, line.find('#'));
            splitWords(line, words_);
            if (words_.empty()) continue;
            const std::optional<std::uint64_t> rank = wholeNumber(words_[0]);
            if (!rank || *rank >= kMaxProgramRanks || words_.size() < 2)
                return Error{file, std::to_string(number),
                             Message("expected a rank below %1 and an action, found %2", {kMaxProgramRanks, shown(line)})};
            if (*rank >= ranks_.size()) ranks_.resize(*rank + 1);
            ranks_[*rank].push_back({line, static_cast<std::uint32_t>(files_.size() - 1), number});
            weighSyntax(lowerCase(words_[1]));
        }
        return Done{};
    }

    Result<RankJob> job() {
        if (ranks_.empty()) return failure("the trace has no action");
        if (const auto idle = ranges::find_if(ranks_, [](const auto& lines) { return lines.empty(); }); idle != ranks_.end())
            return failure("rank %1 has no line%2", {idle - ranks_.begin(), kOpenTheList});
        settleSyntax();
        if (hasOpenSender_ && dialect_.hasTags) countUnclaimed();
        RankRecorder::Shared shared{Communicators(static_cast<std::uint32_t>(ranks_.size())), false};
        shared.groups.add(shared.groups.members(0));
        Result<std::shared_ptr<const RankPrograms>> programs =
            recordRanks(std::move(shared), [this](RankRecorder& mpi) { return replay(mpi); });
        if (!programs && ranks_.size() == 1 && (programs.error().cause.is(kNoSuchPeer) || programs.error().cause.is(kNoSuchRoot)))
            return Error{programs.error().file, programs.error().place, Message("%1%2", {programs.error().cause, kOpenTheList})};
        if (!programs) return programs.error();
        if (ranks_.size() == 1) addOnce(dialect_.warnings, Message("the trace has rank 0 only%1", {kOpenTheList}));
        RankJob made = jobOfRecording({}, std::move(*programs));
        made.timesAreSleeps = true;
        made.format = std::string("SimGrid time-independent trace") + (dialect_.hasTags ? "" : " without tags");
        made.warnings = dialect_.warnings;
        return made;
    }

private:
    struct Line {
        std::string_view text;
        std::uint32_t file = 0, number = 0;
    };

    static bool isMessage(const std::string& action) {
        return action != "sendrecv" && (action.ends_with("send") || action.ends_with("recv"));
    }
    [[nodiscard]] double argument(std::size_t index) const {
        return index + 2 < words_.size() ? finiteNumber(words_[index + 2]).value_or(0) : 0;
    }

    void weighSyntax(const std::string& action) {
        const std::size_t count = words_.size() - 2;
        if (action == "wait" || action == "test") ++(count == 0 ? untagged_ : tagged_);
        if (!isMessage(action)) return;
        if (count != 3) ++(count < 3 ? untagged_ : tagged_);
        if (count == 3) ++(argument(2) > kLastUntaggedType ? sized_ : typed_);
        hasOpenSender_ = hasOpenSender_ || (action == "irecv" && argument(0) == kSimgridNoRank);
    }

    // Three numbers are a peer, a tag and a count, or a peer, a count and a datatype.
    void settleSyntax() {
        const bool guessed = tagged_ + untagged_ + sized_ == 0 && typed_ > 0;
        dialect_.hasTags = !guessed && tagged_ >= untagged_;
        if (guessed)
            addOnce(dialect_.warnings, Message("the three numbers of a message are read as peer, count and datatype; if they are "
                                               "peer, tag and count, add the datatype to one of them"));
    }

    void countUnclaimed() {
        for (std::size_t rank = 0; rank < ranks_.size(); ++rank)
            for (const Line& line : ranks_[rank]) {
                splitWords(line.text, words_);
                const std::string action = lowerCase(words_[1]);
                if (!isMessage(action) || (argument(0) < 0 && action != "recv")) continue;
                const bool sends = action.ends_with("send");
                const double receiver = sends ? argument(0) : static_cast<double>(rank);
                dialect_.unclaimed[{receiver, kSimgridAnyTag}] += sends ? 1 : -1;
                if (argument(1) >= 0) dialect_.unclaimed[{receiver, argument(1)}] += sends ? 1 : -1;
            }
    }

    Status replay(RankRecorder& mpi) {
        SimgridReplay rank(mpi, dialect_);
        for (const Line& line : std::exchange(ranks_[mpi.rank()], {})) {
            splitWords(line.text, words_);
            mpi.at(line.number);
            rank.act(lowerCase(words_[1]), std::span(words_).subspan(2));
            if (!mpi.status()) return Error{files_[line.file], std::to_string(line.number), mpi.status().error().cause};
        }
        return Done{};
    }

    std::vector<std::string> files_;
    std::vector<std::vector<Line>> ranks_;
    std::vector<std::string_view> words_;
    SimgridDialect dialect_;
    std::size_t tagged_ = 0, untagged_ = 0;  // lines that can be of one syntax only
    std::size_t sized_ = 0, typed_ = 0;      // messages with three numbers, counted by whether the last can be a size or a type
    bool hasOpenSender_ = false;
};

// smpirun lists absolute paths or paths relative to where it ran, and the trace may have been moved since.
std::vector<std::string> placesOfListed(std::string name, const std::string& list) {
    std::ranges::replace(name, '\\', '/');
    const std::string folder = list.substr(0, list.find_last_of('/') + 1);
    std::vector<std::string> places;
    for (std::size_t at = name.find_first_not_of('/'); at != std::string::npos;
         at = name.find_first_not_of('/', name.find('/', at)))
        places.push_back(folder + name.substr(at));
    if (name.starts_with('/')) places.push_back(name);
    return places;
}

}  // namespace

bool looksLikeSimgridTrace(std::string_view content) {
    for (const std::string_view line : firstLines(content, kLinesThatTellTrace)) {
        if (isTraceComment(line)) continue;
        const std::vector<std::string_view> first = words(line, 2);
        return first.size() == 2 && isWhole(first[0]) && isSimgridAction(lowerCase(first[1]));
    }
    return false;
}

bool looksLikeFileList(std::string_view content) {
    std::vector<std::string_view> lines = firstLines(content, kLinesThatTellTrace);
    ranges::erase_if(lines, isTraceComment);
    return !lines.empty() && ranges::all_of(lines, [](std::string_view line) {
        const std::string_view path = withoutLeadingBlanks(line);
        const bool isText = path.ends_with(".txt");  // smpirun's extension for trace files
        return path.size() < kLongestListedPath &&
               (isText || (path.find_first_of(" \t,;=\"<>{}[]()") == std::string_view::npos &&
                           path.find_first_of("./") != std::string_view::npos && !isNumber(path)));
    });
}

Result<RankJob> readSimgridTrace(std::string_view content) {
    SimgridTrace trace;
    if (const Status added = trace.add(content, {}); !added) return added.error();
    return trace.job();
}

Result<RankJob> readSimgridTraceList(std::string_view list, const RankSource& source) {
    SimgridTrace trace;
    std::deque<std::string> contents;
    std::set<std::string_view> seen;
    Lines lines(list);
    std::uint32_t number = 0;
    for (std::string_view line; lines.next(line);) {
        const std::string place = std::to_string(++number);
        const std::string_view name = withoutQuotes(line);
        if (name.empty() || isTraceComment(name) || !seen.insert(name).second) continue;
        if (seen.size() > kMaxProgramRanks || name.size() > kLongestListedPath)
            return failureAt(place, "too many or too long paths");
        const std::vector<std::string> places = placesOfListed(std::string(name), source.path);
        Error missing = failureAt(place, "this is taken for a list of SimGrid traces, and %1 cannot be read", {shown(name)});
        const auto found = ranges::find_if(places, [&](const std::string& path) {
            Result<std::string> content = source.read(path);
            if (content) contents.push_back(std::move(*content));
            return content.ok();
        });
        if (found == places.end()) return missing;
        if (!looksLikeSimgridTrace(contents.back()))
            return failureAt(place, "%1 is not a time-independent trace of SimGrid", {shown(name)});
        if (const Status added = trace.add(contents.back(), *found); !added) return added.error();
    }
    return trace.job();
}

}  // namespace loom

// The plain task list: the number of tasks, then a line a task: <flops> <n> followed by n times <parent> <bytes>.
#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>

#include "core/base/units.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/place.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// Reads numbers off a text; remembers where the last one stood.
class Numbers {
public:
    explicit Numbers(std::string_view text) : text_(text) {}

    // False when there is no number of this kind left on the line, or at all.
    template <class T>
    bool take(T& value, bool onThisLine = true) {
        while (at_ < text_.size() &&
               (text_[at_] == ' ' || text_[at_] == '\t' || text_[at_] == '\r' || (!onThisLine && text_[at_] == '\n')))
            ++at_;
        last_ = at_;
        if (takeShortWhole(value)) return true;
        const auto [end, error] = std::from_chars(text_.data() + at_, text_.data() + text_.size(), value);
        if (error != std::errc{}) return false;
        at_ = static_cast<std::size_t>(end - text_.data());
        return at_ == text_.size() || text_[at_] == ' ' || text_[at_] == '\t' || text_[at_] == '\r' || text_[at_] == '\n';
    }
    // True when nothing but blanks follows on the line.
    bool lineEnds() {
        while (at_ < text_.size() && (text_[at_] == ' ' || text_[at_] == '\t' || text_[at_] == '\r')) ++at_;
        last_ = at_;
        return at_ == text_.size() || text_[at_] == '\n';
    }
    bool atEnd() {
        while (at_ < text_.size() && (text_[at_] == ' ' || text_[at_] == '\t' || text_[at_] == '\r' || text_[at_] == '\n')) ++at_;
        last_ = at_;
        return at_ == text_.size();
    }
    [[nodiscard]] Error wrong(Message cause) const { return failureAt(placeOf(text_, last_), std::move(cause)); }

private:
    // Most numbers are whole and short enough to be exact in a double. This reads them faster than from_chars().
    template <class T>
    bool takeShortWhole(T& value) {
        const std::size_t limit = std::min(text_.size(), at_ + 1 + std::numeric_limits<double>::digits10);
        std::int64_t whole = 0;
        std::size_t end = at_;
        for (; end < limit && text_[end] >= '0' && text_[end] <= '9'; ++end) whole = 10 * whole + (text_[end] - '0');
        if (end == at_ || end == limit || (text_[end] != ' ' && text_[end] != '\n')) return false;
        value = static_cast<T>(whole);
        at_ = end;
        return true;
    }

    std::string_view text_;
    std::size_t at_ = 0, last_ = 0;
};

// The dependencies of task `t`, `count` of them.
Status readParents(Numbers& numbers, WorkloadDraft& draft, std::uint32_t t, std::uint64_t count) {
    const auto task = [t] { return "task " + std::to_string(t); };
    for (std::uint64_t k = 0; k < count; ++k) {
        std::uint64_t parent = 0;
        double bytes = 0;
        if (!numbers.take(parent)) return numbers.wrong(Message("%1: expected the number of a parent", {task()}));
        if (parent >= t) return numbers.wrong(Message("%1: parent %2 must be a task before it", {task(), parent}));
        if (!numbers.take(bytes)) return numbers.wrong(Message("%1: expected the bytes from parent %2", {task(), parent}));
        if (!std::isfinite(bytes) || bytes < 0) return numbers.wrong(Message("%1: bytes are %2", {task(), formatNumber(bytes)}));
        draft.addEdge(static_cast<std::uint32_t>(parent), t, bytes);
    }
    return Done{};
}

bool looksLikeTaskList(std::string_view content) {
    const std::vector<std::string_view> lines = firstLines(content, 2);
    if (lines.empty()) return false;
    const auto header = words(lines[0], 2);
    if (header.size() != 1 || !isWhole(header[0])) return false;
    if (lines.size() == 1) return true;
    const auto row = words(lines[1], 3);
    return isNumber(row[0]) && (row.size() == 1 || isWhole(row[1]));
}

Status importTaskList(std::string_view content, WorkloadDraft& draft) {
    const ImportLimits& limits = draft.limits();
    Numbers numbers(content);
    std::uint64_t tasks = 0, edges = 0;
    if (!numbers.take(tasks, false)) return numbers.wrong(Message("expected the number of tasks"));
    if (tasks > limits.tasks)
        return numbers.wrong(Message("%1 tasks; at most %2 are read", {tasks, limits.tasks}));
    if (!numbers.lineEnds()) return numbers.wrong(Message("unexpected text after the number of tasks"));
    for (std::uint32_t t = 0; t < tasks; ++t) {
        const auto task = [t] { return "task " + std::to_string(t); };
        double work = 0;
        std::uint64_t parents = 0;
        if (numbers.atEnd()) return numbers.wrong(Message("the file declares %1 tasks but ends after %2", {tasks, t}));
        if (!numbers.take(work)) return numbers.wrong(Message("%1: expected its flops", {task()}));
        if (!std::isfinite(work) || work < 0) return numbers.wrong(Message("%1: flops are %2", {task(), formatNumber(work)}));
        if (!numbers.take(parents)) return numbers.wrong(Message("%1: expected the number of its parents", {task()}));
        draft.addTask({{}, {}, {}, work, {}, 0});
        edges += parents;
        if (parents > limits.edges || edges > limits.edges)
            return numbers.wrong(Message("more than %1 dependencies", {limits.edges}));
        if (const Status status = readParents(numbers, draft, t, parents); !status) return status.error();
        if (!numbers.lineEnds())
            return numbers.wrong(Message("%1: unexpected text after its %2 parents", {task(), parents}));
    }
    if (!numbers.atEnd()) return numbers.wrong(Message("unexpected text after the last of %1 tasks", {tasks}));
    return Done{};
}

}  // namespace

const WorkloadImporter kTaskListImporter{"task list", looksLikeTaskList, byDraft<importTaskList>};

}  // namespace loom

// What went wrong in a run and what was made again, for the views that draw it. Follows a growing trace.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "app/common/picture/feature_histories.h"
#include "core/results/trace/record_fits.h"
#include "core/results/trace/run.h"
#include "core/results/trace/wrong_results.h"

namespace loom {

// Problems other than a node being down, which the replay already tracks. Each comment begins with the kind of subject.
enum class Trouble : std::uint8_t {
    unnoticed,       // node: it is down, and its schedulers do not know yet
    paused,          // node
    suspected,       // node: it is up, and taken for dead
    cutOff,          // node: it is on a smaller side of a partition
    diskDown,        // node
    linkCut,         // link, unless it went with its rack or region
    nameServerDown,  // node
    breakerOpen,     // workload
    blockLost,       // node of the last replica; an instant
    dropped,         // task; an instant
    wrong,           // task that commits a wrong result; an instant
    alertPending,    // alert
    alertFiring,     // alert
};

struct TroubleSpan {
    Time begin, end;            // `end` is never() while the span is open
    std::uint32_t subject = 0;  // the subject that opened the span
    std::uint32_t count = 1;    // how often it began meanwhile, for any subject
};
// The spans are in order of time and do not overlap.
using TroubleSpans = std::vector<TroubleSpan>;

// A task lost an attempt or its result, and must run again.
struct Redo {
    TaskId task;
    NodeId from, to;  // `to` is none() until it begins again
    Time lostAt, begin = Time::never(), end = Time::never();
    TaskId neededBy;  // for a lost result, an unfinished successor that needs it
};

// The outcome of checksums and voting for one attempt.
struct AttemptVerdict {
    std::uint32_t votes = 0;  // results that agreed with it, its own included
    bool corrupt = false;
    bool wrong = false;  // it committed a corrupt result, or one computed from such
};

// Not thread-safe.
class FailureHistory {
public:
    using Key = std::pair<Trouble, std::uint32_t>;
    struct Course {
        TroubleSpans spans;
        std::uint32_t open = 0;
    };

    explicit FailureHistory(RunPtr run);
    ~FailureHistory();
    FailureHistory(const FailureHistory&) = delete;
    FailureHistory& operator=(const FailureHistory&) = delete;

    // Reads on until `count` records are read.
    void readUntil(std::size_t count);

    // The spans of each subject, without instants.
    [[nodiscard]] const std::map<Key, Course>& ofEach() const { return each_; }
    // The spans merged over all subjects. The key's subject is the rule for alerts, and otherwise 0.
    [[nodiscard]] const std::map<Key, Course>& ofAny() const { return any_; }
    // The span that contains the time; null if there is none.
    [[nodiscard]] const TroubleSpan* at(Trouble trouble, std::uint32_t subject, Time time) const;

    [[nodiscard]] const std::vector<Redo>& redos() const { return redos_; }  // sorted by `lostAt`
    // Indices into redos(), sorted by `begin`.
    [[nodiscard]] const std::vector<std::uint32_t>& redosBegun() const { return begun_; }
    [[nodiscard]] AttemptVerdict verdictOf(TaskId task, std::uint16_t attempt) const;

    // Null without a file system.
    [[nodiscard]] const StoreHistory* store() const { return store_.get(); }
    // Not null once an alert is the subject of a span.
    [[nodiscard]] const AlertHistory* alerts() const { return alerts_.get(); }

private:
    struct TaskRow {
        NodeId node;  // where its last attempt ended; reset when it must run again
        std::uint32_t redo = Record::kNone;
        bool done = false;
    };
    void readTask(const Record& record);
    void readRetry(const Record& record);
    void readNode(const Record& record);
    void readPartition(const Record& record);
    void readStore(const Record& record);
    void readAlert(const Record& record);
    void begin(Trouble trouble, std::uint32_t subject, std::uint32_t group = 0);
    // Ends one occurrence of the trouble, or all nested ones.
    void end(Trouble trouble, std::uint32_t subject, bool all = true, std::uint32_t group = 0);
    void note(Trouble trouble, std::uint32_t subject);

    RunPtr run_;
    RecordBounds bounds_;
    std::size_t read_ = 0;
    Time now_;
    std::map<Key, Course> each_, any_;
    std::vector<bool> believedDown_;  // indexed by node
    std::vector<TaskRow> tasks_;
    std::vector<Redo> redos_;
    std::vector<std::uint32_t> begun_;
    std::optional<WrongResults> wrong_;  // set if the failure plan has corruption
    std::map<std::pair<TaskId, std::uint16_t>, AttemptVerdict> verdicts_;
    std::unique_ptr<StoreHistory> store_;
    std::unique_ptr<AlertHistory> alerts_;
};

}  // namespace loom

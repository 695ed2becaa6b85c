// What the processes of the current run were and said, indexed as far as it is read; all views of programs share it.
#pragma once

#include <memory>
#include <set>
#include <vector>

#include <QObject>
#include <QStringList>

#include "app/features/programs/course/message_index.h"
#include "app/state/catch_up.h"
#include "app/state/view_state.h"

namespace loom {

// GUI thread. Reads a long run in slices between events.
class ProgramRecords : public QObject {
    Q_OBJECT

public:
    // The most characters of a value or a body in a cell or a tooltip, and in a panel.
    static constexpr qsizetype kBriefLength = 160, kFullLength = 20'000;

    explicit ProgramRecords(ViewState* state, QObject* parent = nullptr);

    [[nodiscard]] ViewState& state() const { return *state_; }
    // Null without a run or without programs. The following accessors require it to be set.
    [[nodiscard]] const Population* population() const { return population_.get(); }
    [[nodiscard]] const picture::MessageIndex& index() const { return *index_; }
    [[nodiscard]] const ProcessHistory& history() const { return index_->history(); }
    [[nodiscard]] const MessagePaths& paths() const { return index_->paths(); }
    [[nodiscard]] const Run& run() const { return *run_; }

    // The number of records up to the cursor.
    [[nodiscard]] std::size_t moment() const;
    // The count of records before a time.
    [[nodiscard]] std::size_t momentBefore(Time time) const { return index_->momentBefore(time); }
    // What a message carried, in the words of its program; empty where that is not known.
    [[nodiscard]] QString tell(const MessagePath& path, qsizetype length = kBriefLength) const;
    // A value of the process at the cursor; empty if it has none yet.
    [[nodiscard]] QString valueOf(ProcessId process, std::uint16_t value, qsizetype length) const;
    [[nodiscard]] const ProgramLabels& labels(const Program& program) const;
    // A role, a type or a variable as programWord() has it.
    [[nodiscard]] QString labelText(const Program& program, const std::string& name) const;
    [[nodiscard]] QString kindOf(const MessagePath& path) const;
    [[nodiscard]] QString nameOf(ProcessId process) const;
    // The process's address, or the name of its node if the cluster runs only one program.
    [[nodiscard]] QString shortNameOf(ProcessId process) const;
    // "leader, term 3".
    [[nodiscard]] QString describe(ProcessId process, const ProcessHistory::State& state) const;
    // The parts of describe(): "leader" and "term 3".
    [[nodiscard]] QStringList wordsFor(ProcessId process, const ProcessHistory::State& state) const;
    // Tone::quiet for a state that the program does not name.
    [[nodiscard]] Tone toneOf(ProcessId process, const ProcessHistory::State& state) const;

    [[nodiscard]] bool leads(ProcessId process, const ProcessHistory::State& state) const;
    // When a leader of a later term first appeared in this leader's program; otherwise never().
    [[nodiscard]] Time supersededAt(ProcessId process, const ProcessHistory::State& state) const;

    void finishReading() { reading_.finish(); }
    // Whether this state occurs in the records read so far.
    [[nodiscard]] bool occurs(const ProgramLabel& word) const { return occurring_.contains(word.name); }

signals:
    void replaced();  // another run is shown
    void grew();      // more records have been read

private:
    void take();
    void nameStates();
    void noteWord(const Record& record);
    void noteLeader(ProcessId process, const ProcessHistory::State& state);
    bool read(std::size_t records);
    [[nodiscard]] const ProgramLabels* wordsOf(ProcessId process) const;

    // In the language of the window; looked up once, for hundreds of bars are named in a frame.
    struct StateNames {
        std::vector<QString> states;
        QString detail;
    };

    static constexpr std::size_t kRecordsASlice = std::size_t{1} << 16;  // a few milliseconds

    ViewState* state_;
    RunPtr run_;
    std::shared_ptr<const Population> population_;
    std::unique_ptr<picture::MessageIndex> index_;
    std::vector<StateNames> names_;                            // by program
    std::vector<std::vector<ProcessHistory::State>> leaders_;  // by program; terms ascend
    std::set<std::string> occurring_;
    std::size_t looked_ = 0;  // number of records searched for states
    CatchUp reading_;
};

}  // namespace loom

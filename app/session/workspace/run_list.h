// The runs of this sitting, each with the inputs that made it: a click brings both back.
#pragma once

#include <optional>
#include <vector>

#include <QObject>
#include <QString>

#include "app/session/document/document.h"
#include "app/session/engine/digest.h"
#include "app/session/engine/real_order.h"

namespace loom {

struct RunEntry {
    QString label;  // A, B, C ...
    QString title;  // "heft", "18 s: n5 crashes (added to run A)"
    QString name;   // a person's own; empty: none
    bool pinned = false;
    Model model;    // what was simulated
    RunPtr run;     // null: of a sitting before, not made again yet
    DigestPtr digest;
    RealAnswerPtr real;            // set for a real run
    int parent = -1;               // serial of the run it was made from; -1 for none
    int serial = 0;                // never reused
    int mergeKey = -1;             // of the slider's drag that made it; 0: one of a sitting before
    bool beforeSlider = false;     // a slider was moved from here
    std::optional<Time> forkedAt;  // where a fork leaves its parent's past
    Model baseline{};              // inputs of the run without its fault, which is its ghost; no file: none
    [[nodiscard]] bool kept() const { return pinned || !name.isEmpty(); }
    [[nodiscard]] const QString& caption() const { return name.isEmpty() ? title : name; }
    [[nodiscard]] QString labelledCaption() const { return label + QStringLiteral(" · ") + caption(); }
};

// GUI thread only. Named and pinned runs stay. Of the others at most `kMost` do: a slider's steps go first, the oldest of them
// before the rest, and the run from before a slider moved goes last. The one on show and the one it was made from never go.
class RunList : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kMost = 16;

    using QObject::QObject;

    void clear();
    // Adds or, when the last entry came of the same drag, replaces it unless it is kept. A run that was waited for takes its own
    // place. Returns its serial.
    int add(RunEntry entry);
    // The same while the run on show stays on show.
    int addBeside(RunEntry entry);
    // The runs of a sitting before, with or without what came out of them; none is on show.
    void restore(std::vector<RunEntry> entries);
    // What came out of a run that was restored; nothing when it has gone meanwhile.
    void fill(int serial, RunPtr run, DigestPtr digest);
    // The run on show becomes that of `model` where they differ only in the plan's question, on which no run depends.
    void followQuestion(const Model& model);
    void setName(int serial, const QString& name);
    void setPinned(int serial, bool pinned);
    [[nodiscard]] const std::vector<RunEntry>& entries() const { return entries_; }
    [[nodiscard]] const RunEntry* bySerial(int serial) const;
    [[nodiscard]] const RunEntry* byModel(const Model& model) const;  // a simulated one
    [[nodiscard]] const RunEntry* byRun(const RunPtr& run) const;

    [[nodiscard]] int current() const { return current_; }  // serial; -1 for none
    void setCurrent(int serial);

signals:
    void changed();

private:
    RunEntry* find(int serial);
    void forgetOld();
    static QString letters(int number);

    std::vector<RunEntry> entries_;
    int nextSerial_ = 0;
    int current_ = -1;
};

}  // namespace loom

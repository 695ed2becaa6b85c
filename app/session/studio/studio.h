// Everything behind the window: the document, the runs made of it, the engine that makes them and the state the views
// paint from. The window only shows it and passes on what people do.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

#include <QObject>
#include <QTimer>

#include "app/session/document/document.h"
#include "app/session/engine/engine.h"
#include "app/session/engine/network_watch.h"
#include "app/session/workspace/run_list.h"
#include "app/session/workspace/script_file.h"
#include "app/session/workspace/workspace.h"
#include "app/session/studio/fault_editor.h"
#include "app/session/studio/file_loader.h"
#include "app/session/studio/real_runner.h"
#include "app/session/studio/study_variants.h"
#include "app/state/playback.h"
#include "app/state/view_state.h"
#include "core/base/function.h"

namespace loom {

class RecentFiles;

// The studio owns and connects its parts. Its own functions are those that concern several parts, such as replacing the
// document. GUI thread only.
class Studio : public QObject {
    Q_OBJECT

public:
    explicit Studio(QObject* parent = nullptr);
    ~Studio() override;

    [[nodiscard]] ViewState& view() { return view_; }
    [[nodiscard]] Document& document() { return document_; }
    [[nodiscard]] RecentFiles& recent() { return *recent_; }
    [[nodiscard]] RunList& runs() { return runs_; }
    [[nodiscard]] Playback& playback() { return playback_; }
    [[nodiscard]] Engine& engine() { return engine_; }
    [[nodiscard]] NetworkWatch& network() { return network_; }
    [[nodiscard]] ScriptFile& script() { return script_; }
    // The node program that is being edited; script() is the scheduler.
    [[nodiscard]] ScriptFile& programScript() { return programScript_; }
    [[nodiscard]] RunDisplay& display() { return display_; }
    [[nodiscard]] RealRunner& real() { return real_; }
    [[nodiscard]] FaultEditor& faults() { return faults_; }
    // The one `Part` of this studio, made on first use: state that must outlast a page, such as the planner or the lesson player.
    template <class Part>
    [[nodiscard]] Part& part() {
        std::unique_ptr<QObject>& kept = parts_[Part::staticMetaObject.className()];
        if constexpr (std::is_constructible_v<Part, Studio*>) {
            if (!kept) kept = std::make_unique<Part>(this);
        } else {
            if (!kept) kept = std::make_unique<Part>();
        }
        return static_cast<Part&>(*kept);
    }
    // Shows `file` in Watch: as one undoable edit where it is a variant `of` original(), else as a new document. A `note` leads
    // the headline of the variant.
    void showVariant(const FilePtr& file, const FilePtr& of, const QString& title, const Headline& note = {});
    [[nodiscard]] Headline variantNote() const { return variants_.noteOn(document_.effective()); }
    // The document's effective file; while that is such a variant, what it was made of. Null without a document.
    [[nodiscard]] FilePtr original() const { return variants_.originalOf(document_.effective()); }

    // Reads in the background, one file or several dropped together; `opened`, `platformOpened` or `openFailed` follows, and
    // until then everything stays as it is. A platform alone goes into the document.
    void open(const QStringList& paths);
    // After open(): a workflow that also names its machines does not replace the document; `ambiguous` follows instead.
    void askIfAmbiguous();
    void openFirstExample();
    // Opens a scenario that has no file. False if the user keeps the present document.
    bool openScenario(FilePtr file);
    // Asked when something read is about to replace the document.
    void setMayReplace(Function<bool()> ask) { mayReplace_ = std::move(ask); }
    // Puts a platform's file into the document: one undoable edit once it is known that the document's tasks can run on it.
    void usePlatform(const QString& path);
    // Reads the document's workload again, with this in place of what its file leaves out: the same.
    void assume(const Assumptions& assumptions);
    // The document resolved, with what its importer reports; null until that is done.
    [[nodiscard]] ScenarioPtr scenario() const;
    // The workload's file, absolute; empty when the workload does not stand in a file of its own.
    [[nodiscard]] QString workloadPath() const;
    // Replaces the document at once and runs it.
    void adopt(FilePtr file, const QString& path, const QByteArray& mark = {});
    // The same with a run of `file` that was saved at `path`: it is shown instead of being computed again.
    void adoptRun(const FilePtr& file, const RunPtr& run, const DigestPtr& digest, const QString& path = {});
    // Why nothing may be saved at `path`: the document or one of its runs is read from there, it is open itself, or it came with
    // the program. Empty: it may be. What is saved may take its `own` place.
    [[nodiscard]] QString whyKept(const QString& path, const QString& own = {}) const;
    // All that is open, and back to it: runs without results are made again behind the one on show.
    [[nodiscard]] Workspace workspace() const;
    void restore(const Workspace& workspace);
    // The document came out of a saved run, which it is not saved to.
    [[nodiscard]] bool cameOfARun() const { return cameOfARun_; }

    // Text forms, also of a system (scheduler_text.h); false and one sentence when it names nothing known.
    bool setScheduler(const QString& text, QString* error);
    // Of one of several workloads; it lives where the one before it did. What is wrong comes as `failed`.
    void setSchedulerOf(std::size_t workload, const QString& text);
    // Runs a script as the document's scheduler: named from the scenario's folder where it is below that. The same script
    // runs again, for its text may have changed.
    bool runScript(const QString& path, QString* error);
    bool setNetwork(const QString& text, QString* error);
    // One undoable edit. Those of one drag are one step and one run.
    void edit(Model after, const QString& what, int mergeKey);
    // The `mergeKey` of a drag that begins.
    int newDrag() { return runner_.newDrag(); }
    void nextSeed();
    // Forks the run on show: the same past, then the fault.
    // In a real run still going a crash kills the node now.
    void injectFault(const FaultRequest& request);
    // The run on show becomes the ghost of one under this scheduler. What is wrong comes as `failed`.
    void tryScheduler(const QString& text);
    // Reads a saved run in the background, adds it to the list, and makes it the ghost.
    void compareWithFile(const QString& path);
    // Back to a run and its inputs.
    void showRun(int serial);

    // Of the document as it stands; null when there is none (yet).
    [[nodiscard]] const RunEntry* simulated() const { return runs_.byModel(document_.model()); }
    [[nodiscard]] DigestPtr digest() const { return display_.digest(); }  // of the run on show

signals:
    // `path` is empty for what came with the program.
    void opened(const QString& path);
    // Asks the window for a view of app/frame/view_table.cpp.
    void viewWanted(const QString& key);
    void platformOpened(const QString& path);
    // The runs are about to be dropped, because another document follows.
    void aboutToReplace();
    // compareWithFile() has added this run.
    void baselineOpened(int serial);
    // What was opened is a workload of others, not a scenario.
    void imported();
    void ambiguous(const QString& path);
    // Nothing has changed. `path` is what was to be opened, which the error need not lie in.
    void openFailed(const QString& path, const loom::Error& error);
    void failed(const QString& sentence);
    void notice(const QString& sentence);
    void answersChanged();
    void digestChanged();

private:
    [[nodiscard]] bool mayReplace() const;
    // A `fresh` document follows that has no runs yet.
    void forgetDocument(bool fresh);
    void take(quint64 request, const OpenedFilesPtr& files);
    void takeForComparison(const OpenedFiles& files);
    void followScript();

    // Each refers only to members above it.
    ViewState view_;
    Document document_;
    RunList runs_;
    Playback playback_;
    Engine engine_;
    NetworkWatch network_;
    ScriptFile script_, programScript_;
    RunDisplay display_;
    DocumentRunner runner_;
    RealRunner real_;
    FaultEditor faults_;
    FileLoader loader_;
    StudyVariants variants_;

    bool cameOfARun_ = false;
    Function<bool()> mayReplace_;
    // These use the studio as the window does, so they go first.
    std::unique_ptr<RecentFiles> recent_;
    std::map<std::string_view, std::unique_ptr<QObject>> parts_;  // by class name
};

}  // namespace loom

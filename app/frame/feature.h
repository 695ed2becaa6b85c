// What a feature adds to the window. Shared code reads these rows and hooks, and never asks which feature it has.
// Texts are English, marked for translation with the context "Views".
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <span>
#include <vector>

#include <QString>

#include "app/frame/view_table.h"
#include "core/base/result.h"

class QMenu;
class QObject;
class QPainter;
class QRectF;

namespace loom {

class AnswersWording;
class ChartBoard;
class ClusterDraft;
class FailuresPage;
class FeatureDigest;
class InspectorSection;
class JobTraits;
class LessonPlayer;
class MiniatureDrawing;
class RunPane;
class ScheduleCanvas;
class TimeCanvas;
class TimelineRows;
class ViewState;
class WatchPage;
struct DraftProperty;
struct Record;
struct Run;
struct ScenarioFile;
struct System;

// What happens to a view of Watch's side column when the column is collapsed, as in a compact window.
enum class WhenFolded : std::uint8_t {
    goes,
    stays,
    joinsInspector,
    yieldsToInspector,
};

struct ViewPlace {
    const char* key = nullptr;
    int size = 1;  // the view's share of the column's height; the first scene to name it decides
    WhenFolded whenFolded = WhenFolded::goes;
    bool isSolo = false;  // in the side column it appears only through WatchPage::setSoloView()
    // Makes the view with others around it, through WatchPage::makeView(). Null: the view stands alone.
    QWidget* (*compose)(WatchPage&) = nullptr;
    bool hasOwnTitle = false;  // as a tile it needs none above it
};

struct TileRow {
    int size = 1;                     // the row's share of the height
    std::vector<ViewPlace> places{};  // from left to right; their sizes are shares of the width
};

// An entry of Watch's list "Show". It is offered while its main view is.
struct SceneInfo {
    const char* key =
        nullptr;  // of the main view; a later scene of the same key replaces this one for the runs that open with it
    const char* english = nullptr;
    std::vector<ViewPlace> main{};  // from top to bottom
    std::vector<TileRow> tiles{};   // in place of `main`
    // From top to bottom. Views other than "inspector" and "cluster" replace the cluster until the user asks for it.
    std::vector<ViewPlace> side{};
    bool (*opensWith)(const Scenario&) = nullptr;  // a run opens with the last scene for which this holds
    const char* focus = nullptr;                   // the view that gets the keyboard, if not the main one
    bool foldsSide = false;                        // the side column is collapsed even in a large window
    bool keepsMainViews = false;                   // no view moves to the panel bar, even in a compact window
    bool hasOwnSide = false;                       // the main view draws the selection and the cluster itself
    bool inspectorFollowsSelection = false;        // a selection unfolds the inspector, so a picture selects nothing by itself
    bool opensZoomed = false;                      // the scene picks its own time range, and screenshots keep it
    bool choosesScheduler = true, choosesNetwork = true;
    void (*pose)(Studio&) = nullptr;  // may choose the moment of a --screenshot without --at
};

// When a lesson shows a view that its text names. No view may tell an answer that is still to be guessed.
enum class LessonSight : std::uint8_t {
    always,
    begun,    // the curtain does not hide the whole run
    fewRuns,  // beside at most two runs, or in a large window
    oneRun,
    uncovered,  // the run has no curtain
    answered,   // no curtain and no open question; for views that compute from the scenario and could reveal the answer
    editable,
};

enum class LessonSlot : std::uint8_t { top, aboveRuns, side };

struct LessonViewInfo {
    const char* key = nullptr;
    LessonSight sight = LessonSight::always;
    LessonSlot slot = LessonSlot::aboveRuns;
    int height = 3, width = 2;                  // relative sizes; a run below the view has height 5
    QWidget* (*make)(LessonPlayer&) = nullptr;  // if null, ViewInfo::make creates the view
};

// A tile of the Start page.
struct QuestionInfo {
    const char* key = nullptr;  // the view that answers the question, unless `ask` is set
    const char *english = nullptr, *hint = nullptr;
    void (*paintEmblem)(QPainter&, const QRectF&) = nullptr;
    const char* after = nullptr;  // the key of the preceding question; if null, this one comes last
    void (*ask)(Page&, Studio&) = nullptr;
};

// An entry of the menu Run that leads to a view.
struct ViewCommand {
    const char *name, *english, *shortcut, *view;
};

// A menu of things to begin with: a submenu of File, and a tile of the Start page.
struct OpenMenu {
    const char *name, *english, *hint, *icon;
    void (*fill)(QMenu&, Studio&);  // called before the empty menu is first shown
};

// A line of the shortcuts overlay for keys that belong to no action.
struct KeyHelp {
    const char *group, *english, *keys;
};

// Files other than scenarios that a feature's page opens.
struct FeatureFiles {
    const char* page;
    const char* figureOption;                    // the export option that holds the file's path; may be null
    bool (*open)(Studio&, const QString& path);  // false if the file is of another kind
    bool (*isBusy)(Studio&);
    Status (*status)(Studio&);  // whether the last file could be read
};

struct Feature {
    void addPage(MainTab tab, ViewInfo page, std::initializer_list<ViewInfo> parts = {});
    // The page may be that of another feature.
    void addParts(const char* page, std::initializer_list<ViewInfo> parts);

    std::vector<ViewInfo> views{};
    std::vector<SceneInfo> scenes{};
    std::vector<LessonViewInfo> lessonViews{};
    std::vector<QuestionInfo> questions{};
    std::vector<ViewCommand> commands{};
    std::vector<KeyHelp> keyHelp{};
    std::vector<FeatureFiles> files{};
    std::vector<OpenMenu> openMenus{};

    // Adds buttons and behaviour to a new Watch page once its views exist. `owner` is destroyed before the views.
    void (*extendWatch)(WatchPage&, QObject* owner) = nullptr;
    TimelineRows* (*makeTimelineRows)(ScheduleCanvas&) = nullptr;
    InspectorSection* (*makeInspectorSection)(Studio&) = nullptr;
    void (*addFailureForm)(FailuresPage&) = nullptr;
    // Adds to what the cluster editor can change of a node. The first property is the name.
    void (*addNodeProperties)(const ClusterDraft&, std::vector<DraftProperty>&) = nullptr;

    // The following are called through askFeatures(). They return null, false or an empty text for what is not their own.
    std::shared_ptr<const FeatureDigest> (*makeDigest)(const Run&) = nullptr;        // called from any thread
    std::shared_ptr<const MiniatureDrawing> (*makeMiniature)(const Run&) = nullptr;  // called from any thread
    // Charts beneath the compared runs; hidden while they are empty.
    ChartBoard* (*makeComparisonCharts)(Studio&) = nullptr;
    // Replaces the timeline of the page Failures for runs without tasks.
    TimeCanvas* (*makeCanvasWithoutTasks)(ViewState&) = nullptr;
    // Replaces the schedule in a lesson's pane, through RunPane::setPicture().
    bool (*fillLessonPane)(RunPane&, LessonPlayer&) = nullptr;
    // The column "Detail" of the event log.
    QString (*describeRecord)(const Record&) = nullptr;
    // The key of the page that plans this scenario in place of the page "plan".
    const char* (*plannerOf)(const ScenarioFile&) = nullptr;
    // What a lesson says beside the title of a run that has been watched.
    QString (*remarkInLesson)(const Run&, bool isOneOfSeveral) = nullptr;
    // Why a complete simulated run differs from its baseline, in place of a comparison of their critical paths. Any thread.
    Message (*explainChange)(const Run& run, const Run& baseline) = nullptr;
    // These two return static objects.
    const JobTraits* (*jobTraits)(const System&) = nullptr;
    const AnswersWording* (*answersWording)(const Scenario&) = nullptr;
};

// Defined in app/features/list.cpp, the one file that knows them all.
std::span<const Feature> features();

// The first answer that any feature's hook gives; an empty value if none answers.
template <class Answer, class... Parameters, class... Arguments>
Answer askFeatures(Answer (*Feature::*hook)(Parameters...), Arguments&&... arguments) {
    for (const Feature& feature : features())
        if (feature.*hook != nullptr)
            if (Answer answer = (feature.*hook)(arguments...); answer != Answer{}) return answer;
    return {};
}

// Rows for the parts that a page makes itself.
constexpr ViewInfo figureRow(const char* key, const char* english) { return {key, english, ViewKind::figure}; }
constexpr ViewInfo panelRow(const char* key, const char* english) { return {key, english, ViewKind::panel}; }

template <class Widget>
QWidget* makeWithStudio(Studio& studio) {
    return new Widget(&studio);
}

}  // namespace loom

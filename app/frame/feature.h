// What a feature adds to the window. Shared code reads these rows and hooks, and never asks which feature it has.
// Texts are English, marked for translation with the context "Views".
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <span>
#include <string_view>
#include <type_traits>
#include <vector>

#include <QStringList>

#include "app/frame/view_table.h"
#include "app/session/engine/session_hooks.h"
#include "app/state/view_extensions.h"
#include "core/base/result.h"
#include "core/extension/rows.h"
#include "core/extension/typed_values.h"

class QCommandLineParser;
class QMenu;
class QObject;

namespace loom {

namespace picture {
class Drawing;
}

class AnswersWording;
class FeatureDigest;
class InspectorSection;
class JobTraits;
class MainWindow;
class MiniatureDrawing;
class Navigator;
class ScheduleCanvas;
class StartPage;
class TimelineRows;
class WatchPage;
struct Run;
struct System;
struct WindowParts;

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
    const char* english = nullptr;  // null: the title of the main view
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
    bool offersRealRun = false;                    // the headline has the buttons for a real run and the three answers
    bool choosesScheduler = true, choosesNetwork = true;
    void (*pose)(Studio&) = nullptr;  // may choose the moment of a --screenshot without --at
    const char* after = "";           // the key of the preceding scene, as in Listing::add()
};

// One of the uses of the program, with which the Start page begins.
struct DoorInfo {
    const char *key = nullptr, *english = nullptr, *hint = nullptr;
    void (*draw)(picture::Drawing&) = nullptr;
};

// A button of the Start page. The first of a door is its main one.
struct QuestionInfo {
    const char* key = nullptr;  // the view that answers the question, unless `ask` is set
    const char* english = nullptr;
    std::string_view door = {};       // its key; without one, the question stands in the gallery
    std::string_view after = kAtEnd;  // the key of the preceding question, as in Listing::add()
    void (*ask)(Page&, Studio&) = nullptr;
};

// An entry of the menu Run that leads to a view.
struct ViewCommand {
    const char *name, *english, *shortcut, *view;
};

// A menu of things to begin with: a submenu of File, and a link of the Start page.
struct OpenMenu {
    const char *name, *english;
    void (*fill)(QMenu&, Studio&);  // called before the empty menu is first shown
};

// A line of the shortcuts overlay for keys that belong to no action.
struct KeyHelp {
    const char *group, *english, *keys;
};

// Files other than scenarios that a feature opens. The first kind that takes them wins.
struct FeatureFiles {
    const char* name;
    bool (*open)(const Navigator&, const QStringList& paths);  // gets at least one; false if they are of another kind
    const char* figureOption = nullptr;                        // the export option that holds the file's path
    bool (*isBusy)(Studio&) = [](Studio&) { return false; };
    Status (*status)(Studio&) = [](Studio&) { return Status(Done{}); };  // whether the last file could be read
};

// Options of app/common/desktop_options.h that a feature handles. The functions may be null, and are called in this order.
struct FeatureOptions {
    std::vector<std::string_view> names{};
    const char* output = nullptr;                            // with this option the program calls `write` and exits
    Status (*check)(const QCommandLineParser&) = nullptr;    // before the application object exists
    Status (*prepare)(const QCommandLineParser&) = nullptr;  // before the window exists
    Status (*open)(MainWindow&, const QCommandLineParser&, const QString& language) = nullptr;
    Status (*write)(MainWindow&, const QCommandLineParser&) = nullptr;
};

// Hooks that another feature calls are typed values: `feature.of<ItsHooks>().hook = ...`.
struct Feature : ViewExtensions, SessionHooks, TypedValues {
    void addPage(MainTab tab, ViewInfo page, std::initializer_list<ViewInfo> parts = {});
    // The page may be that of another feature.
    void addParts(const char* page, std::initializer_list<ViewInfo> parts);

    std::vector<ViewInfo> views{};
    std::vector<SceneInfo> scenes{};
    std::vector<DoorInfo> doors{};
    std::vector<QuestionInfo> questions{};
    std::vector<ViewCommand> commands{};
    std::vector<KeyHelp> keyHelp{};
    std::vector<OpenMenu> openMenus{};
    std::vector<FeatureOptions> options{};

    void (*addFiles)(Listing<FeatureFiles>&) = nullptr;
    // Creates a WindowExtension, before the window has menus or pages.
    void (*extendWindow)(WindowParts&) = nullptr;
    void (*extendStart)(StartPage&) = nullptr;
    // Adds buttons and behaviour to a new Watch page once its views exist. `owner` is destroyed before the views.
    void (*extendWatch)(WatchPage&, QObject* owner) = nullptr;
    // Adds to the layout of the box in which Watch says why the result has changed.
    void (*extendReason)(WatchPage&, QWidget& box, QObject* owner) = nullptr;
    TimelineRows* (*makeTimelineRows)(ScheduleCanvas&) = nullptr;
    InspectorSection* (*makeInspectorSection)(Studio&) = nullptr;

    // The following are called through askFeatures(). They return null, false or an empty text for what is not their own.
    std::shared_ptr<const FeatureDigest> (*makeDigest)(const Run&) = nullptr;        // called from any thread
    std::shared_ptr<const MiniatureDrawing> (*makeMiniature)(const Run&) = nullptr;  // called from any thread
    // Why a complete simulated run differs from its baseline, in place of a comparison of their critical paths. Any thread.
    Message (*explainChange)(const Run& run, const Run& baseline) = nullptr;
    // Stands on a card of the Start page in place of the error of its run.
    QString (*explainFailedCard)() = nullptr;
    // These two return static objects.
    const JobTraits* (*jobTraits)(const System&) = nullptr;
    const AnswersWording* (*answersWording)(const Scenario&) = nullptr;
};

// The shared rows and those of the linked features. Defined in app/pages/general.
std::span<const Feature> features();
std::span<const FeatureFiles> featureFiles();

template <class Hook, class Hooks, class... Arguments>
auto askFeatures(Hook Hooks::*hook, Arguments&&... arguments) {
    if constexpr (std::is_base_of_v<Hooks, Feature>)
        return firstAnswer(features(), hook, arguments...);
    else
        return firstAnswer(typedHooks<Hooks, features>(), hook, arguments...);
}

// Rows for the parts that a page makes itself.
inline ViewInfo figureRow(const char* key, const char* english) { return {key, english, ViewKind::figure}; }
inline ViewInfo panelRow(const char* key, const char* english) { return {key, english, ViewKind::panel}; }

template <class Widget>
QWidget* makeWithStudio(Studio& studio) {
    return new Widget(&studio);
}

}  // namespace loom

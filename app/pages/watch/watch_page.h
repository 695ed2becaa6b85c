// The Watch page: what happens in the displayed run. Its views and scenes are rows of the features (app/frame/feature.h).
#pragma once

#include <map>
#include <memory>

#include <QSet>

#include "app/common/picture/selection.h"
#include "app/frame/page.h"
#include "app/pages/watch/side_column.h"
#include "core/base/function.h"

class QComboBox;

namespace loom {

class DagView;
class FailureActions;
class PlayControls;
class TimelineView;
class WatchBody;

class WatchPage : public Page {
    Q_OBJECT

public:
    explicit WatchPage(Studio* studio, QWidget* parent = nullptr);

    [[nodiscard]] DagView* graph() const { return graph_; }
    [[nodiscard]] TimelineView* timeline() const { return timeline_; }
    [[nodiscard]] PlayControls* playControls() const { return playControls_; }

    // If the view cannot be shown for this run, a message says why.
    void reveal(const QString& key) override;
    [[nodiscard]] bool idle() const override;
    void finishRendering() override;

    void fit();
    // Selects a task or node and scrolls the canvases to it.
    void goTo(const Selection& selection);
    void selectBusiestLink();
    // Moves the last crash to the cursor.
    void moveLastCrash();

    // The rest is for Feature::extendWatch and ViewPlace::compose.
    using Page::addSentenceAction;
    using Page::addTool;
    using Page::setPrimary;
    using Page::studio;
    // Makes the view from its row, once. The caller places the result.
    [[nodiscard]] QWidget* makeView(const QString& key);
    [[nodiscard]] bool offersRealRun() const { return scene_->offersRealRun; }
    [[nodiscard]] bool showsScene(const char* key) const { return qstrcmp(scene_->key, key) == 0; }
    [[nodiscard]] const SideColumn& sideColumn() const { return side_; }
    [[nodiscard]] static bool isSideView(const QString& key);
    // Unfolds or folds the inspector, where the side column is folded.
    void setInspectorWanted(bool wanted);
    // The view has the side column to itself, in every scene. An empty key ends that.
    void setSoloView(const QString& key);
    // A view that is held back appears only on request.
    void setHeldBack(const QString& key, bool heldBack);
    // Gives a scene its own headline and an extra notice. Call showSentence() or showNotice() when they change.
    void setSceneTexts(const QString& key, Function<Headline()> sentence, Function<QString()> notice = {});
    void showSentence();
    void showNotice();
    // False for an overview, whose headline is still that of the run once something has changed or failed.
    [[nodiscard]] bool sceneHasOwnSentence() const { return sceneTexts_.contains(scene_->key) && scene_->tiles.empty(); }

signals:
    // Emitted before the views of the new scene appear.
    void sceneChanged();
    void arranged();
    void sentenceShown();
    void aboutToReveal(const QString& key);
    void aboutToFit();

private:
    struct SceneTexts {
        Function<Headline()> sentence;
        Function<QString()> notice;
    };

    QWidget* makePlace(const ViewPlace& place);
    void makeTools();
    void followStudio();
    void followRun();
    void followCanvases();
    void unfoldSmallGraph();
    [[nodiscard]] const Run* run() const;
    [[nodiscard]] bool isOffered(const QString& key) const;
    [[nodiscard]] bool isAbsent(const QString& key) const;
    [[nodiscard]] bool isFolded(const ViewInfo& view) const;
    void setScene(const SceneInfo& scene);
    // A scene that can show the view, by preference the present one; null if there is none.
    [[nodiscard]] const SceneInfo* sceneFor(const QString& key);
    void revealInSideColumn(const QString& key);
    void arrange();
    void offerScenes();
    void offerPanels();

    // The context of all connections to the views and the studio. It is destroyed first, because dying views may emit signals.
    QObject listener_;
    PlayControls* playControls_;
    QComboBox* scenes_;
    WatchBody* body_ = nullptr;
    DagView* graph_ = nullptr;
    TimelineView* timeline_ = nullptr;
    FailureActions* failures_ = nullptr;
    QAction *schedulerField_ = nullptr, *networkField_ = nullptr, *keep_ = nullptr, *why_ = nullptr, *cluster_ = nullptr;

    const SceneInfo* scene_;         // never null
    const SceneInfo* openingScene_;  // of the displayed run; never null
    bool sceneWasOffered_ = true;    // false if the user asked for a scene that is irrelevant to this run
    bool awaitsFirstRun_ = false;    // of another document, which brings earlier runs along if it is restored
    bool isMade_ = false;            // arrange() does nothing until the constructor has finished
    QSet<QString> heldBack_, requested_;
    SideRequest sideRequest_;
    SideColumn side_;
    std::map<QString, SceneTexts> sceneTexts_;
};

}  // namespace loom

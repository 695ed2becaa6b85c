// The scenario as JSON, with what is wrong at its place.
#pragma once

#include <optional>

#include <QTimer>

#include "app/features/editor/build/build_page.h"
#include "app/features/editor/script/json_places.h"
#include "app/features/editor/script/scenario_text.h"
#include "app/views/canvas/latest_job.h"

class QLabel;

namespace loom {

class JsonEdit;

// Text is checked after a pause in typing and becomes one step of the document's history once it is valid. Until then the
// document keeps it (Document::typed), so it outlives the page and the program.
class TextPage : public BuildPage {
    Q_OBJECT

public:
    explicit TextPage(Studio* studio, QWidget* parent = nullptr);

    // Applies text that can be read, even if its scenario cannot run.
    bool applyEdits() override;
    [[nodiscard]] bool idle() const override { return !pause_.isActive() && !listing_.busy() && !checking_.busy(); }

protected:
    void showDocument() override;
    void showResult() override;

private:
    struct Verdict {
        TypedScenario typed{};
        FilePtr current{};  // the document that the text was merged with
        FilePtr file{};     // null if the text is invalid; `current` if it changes nothing
        std::optional<Error> error{};
        TextSpan span{};
    };
    static Verdict judge(const TypedScenario& typed, const FilePtr& current, const ScenarioPtr& like, bool resolve);
    QWidget* makeBody();
    [[nodiscard]] FilePtr current() const;
    void setText(const QString& text);
    void takeListing(const ScenarioListing& listing);
    void textEdited();
    void check();
    void takeVerdict(const Verdict& verdict);
    void discard();
    // Returns the place and the cause as a sentence.
    QString mark(const std::optional<Error>& error, TextSpan span);
    void showMenu(const QPoint& where);
    void makeSlider(const std::string& path);

    JsonEdit* edit_;
    QLabel* note_;
    QAction *goThere_, *applyAnyway_, *discard_;
    ScenarioListing clean_;  // the listing before any typing; its text may be null
    QString seen_;           // the editor's text at its last change
    TextSpan wrong_;
    QTimer pause_;
    LatestJob<ScenarioListing> listing_;
    LatestJob<Verdict> checking_;
};

}  // namespace loom

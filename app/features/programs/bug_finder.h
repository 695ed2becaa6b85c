// Searches seeds and fault plans for a run that breaks a rule.
#pragma once

#include "app/session/studio/studio.h"
#include "sim/features/programs/search/bug_search.h"

namespace loom {

// A part of the studio. The shrunk scenario is shown as a variant, so Undo leads back to the user's own. A change of that
// scenario cancels the search.
class BugFinder : public QObject {
    Q_OBJECT

public:
    explicit BugFinder(Studio* studio);

    void start();
    void cancel();
    [[nodiscard]] bool busy() const { return job_.busy(); }
    // The progress, or the result of the last search of this scenario; otherwise empty.
    [[nodiscard]] QString status() const;

signals:
    void changed();

private:
    void take(const Result<BugSearchResult>& result);

    Studio& studio_;
    FilePtr searched_, shrunk_;  // `searched_` is null without a search or a result
    BugSearchResult result_;
    bool hasCounted_ = false;  // the trials have begun
    QTimer tick_;
    BackgroundJob job_;
};

}  // namespace loom

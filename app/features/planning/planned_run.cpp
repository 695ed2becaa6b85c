#include "app/features/planning/planned_run.h"

#include <cmath>
#include <utility>

#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

void markDeadline(Studio& studio, const RunEntry& entry, double deadline) {
    const QString name = Studio::tr("deadline");
    std::vector<Bookmark> bookmarks = studio.view().bookmarks();
    ranges::erase_if(bookmarks, [&](const Bookmark& each) { return each.name == name; });
    if (deadline > 0) bookmarks.push_back({Time::fromSeconds(deadline), name});
    studio.view().setBookmarks(std::move(bookmarks));
    if (deadline == 0 || !entry.run->complete()) return;
    // The time axis ends with the run, so a deadline that is met lies outside it.
    const double spare = deadline - runSeconds(*entry.run, *entry.digest);
    emit studio.notice((spare < 0 ? Studio::tr("This run misses the deadline by %1.")
                                  : Studio::tr("This run meets the deadline with %1 to spare."))
                           .arg(briefSeconds(std::abs(spare))));
}

}  // namespace

void showPlannedRun(Studio& studio, const FilePtr& file, const FilePtr& of, const QString& title, double deadline,
                    const Headline& note) {
    studio.showVariant(file, of, title, note);
    const auto whenShown = [&studio, file, deadline] {
        if (studio.document().model().file != file || studio.simulated() == nullptr) return;
        markDeadline(studio, *studio.simulated(), deadline);
        studio.display().compareWith(-1);
        studio.faults().compareWithoutFailures();
    };
    // The studio has connected first, so it has taken the run by then.
    QObject::connect(&studio.engine(), &Engine::runFinished, &studio, whenShown, Qt::SingleShotConnection);
}

}  // namespace loom

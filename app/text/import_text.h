// What an importer says of a file, in the language of the window.
#pragma once


#include <QString>

#include "core/scenario/scenario.h"

namespace loom {

// How much of what the workload holds: tasks, dependencies, data, the recorded run.
QString importCounts(const Scenario& scenario);

// What was read, assumed and dropped: as rich text, and as plain text for the clipboard, under `title` and the counts.
QString importReportHtml(const Scenario& scenario);
QString importReportText(const QString& title, const Scenario& scenario);
// The first two, and how many more there are; empty for none.
QString importWarningsText(const Messages& warnings);
// The same with the cluster's warnings last, so that they do not displace those of the workload.
QString importWarningsText(const Scenario& scenario);

}  // namespace loom

// The part of a feature's window row that the shared views, their texts and the document read.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <QStringList>

#include "core/base/id.h"
#include "core/extension/rows.h"

namespace loom {

class AttemptStyle;
class GanttModel;
class Platform;
class QueueRows;
class ScheduleIndex;
class StageBand;
class ViewState;
struct FailureLedger;
struct Record;
struct Run;
struct Scenario;
struct ScenarioFile;
struct TimeOutline;

// A hook without a result is called for every feature. Of the others, the first answer counts.
struct ViewExtensions {
    // These append their rows to the timeline's outline, and number their looks from `firstLook`. `thin` may be null.
    std::unique_ptr<QueueRows> (*makeQueueRows)(const ScheduleIndex&, const ScheduleIndex* thin, std::uint8_t firstLook,
                                                TimeOutline&) = nullptr;
    std::unique_ptr<StageBand> (*makeStageBand)(const ScheduleIndex&, bool isOpen, std::uint8_t firstLook,
                                                TimeOutline&) = nullptr;
    std::unique_ptr<AttemptStyle> (*makeAttemptStyle)(const GanttModel&) = nullptr;  // the model outlives it

    // The event log's columns for what a record is about, and for what else it says.
    QString (*subjectOfRecord)(const Record&, const Scenario&) = nullptr;
    QString (*describeRecord)(const Record&, const Scenario&) = nullptr;
    // What the node stores at the cursor.
    QString (*describeHoldings)(const ViewState&, NodeId) = nullptr;
    void (*addLosses)(const Run&, FailureLedger&) = nullptr;  // called from any thread

    // For differencePhrases(). The first replaces the phrase about the number of nodes.
    QString (*clusterDifference)(const Platform&, const Platform& other) = nullptr;
    void (*addDifferences)(const ScenarioFile&, const ScenarioFile& other, QStringList& phrases) = nullptr;

    // The numbers that are offered as sliders where failures are planned.
    void (*addFailureSliders)(const ScenarioFile&, std::vector<std::string>& keys) = nullptr;
    // For movedPath(): calls followList() for each of the feature's lists.
    void (*followLists)(std::string& path, const ScenarioFile& before, const ScenarioFile& after) = nullptr;
    // Whether an edit is undone alone, although it has the merge key of the one before.
    bool (*isOwnUndoStep)(const ScenarioFile& before, const ScenarioFile& after) = nullptr;
};

// Defined in app/frame/view_extensions.cpp, where the whole rows are known.
std::span<const ViewExtensions> viewExtensions();

}  // namespace loom

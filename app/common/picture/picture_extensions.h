// The part of a feature's course row that the live picture reads.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>

#include "core/base/function.h"
#include "core/base/id.h"
#include "core/base/time.h"
#include "core/extension/rows.h"

namespace loom {

class AlertHistory;
class Message;
class StoreHistory;
struct Run;
struct Scenario;

namespace picture {
class ProcessLayer;
class RequestLayer;
struct ClusterFrame;
}  // namespace picture

// From 0 to 1; none for a node without a battery.
using NodeCharges = Function<std::optional<double>(NodeId, Time)>;

// The first answer counts, and any thread may ask. The run outlives what is made of it.
struct PictureExtensions {
    std::unique_ptr<StoreHistory> (*makeStoreHistory)(const Run&) = nullptr;
    std::unique_ptr<AlertHistory> (*makeAlertHistory)(const Run&) = nullptr;
    // Whether the feature draws a name of its own that this pattern of an alias matches.
    bool (*showsName)(const Scenario&, const std::string& pattern) = nullptr;
    std::unique_ptr<picture::ProcessLayer> (*makeProcessLayer)(const Run&) = nullptr;
    std::unique_ptr<picture::RequestLayer> (*makeRequestLayer)(const Run&) = nullptr;
    NodeCharges (*readCharges)(const Run&) = nullptr;
    // Whether some data may not go to the node.
    bool (*excludesNode)(const Scenario&, NodeId) = nullptr;
    // Draws over the nodes, tasks and transfers. Returns what the footer says about that.
    Message (*drawMarks)(const picture::ClusterFrame&) = nullptr;
};

// Defined in app/common/course/course_feature.cpp, where the whole rows are known.
std::span<const PictureExtensions> pictureExtensions();

}  // namespace loom

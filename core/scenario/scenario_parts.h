// The parts of a scenario file that are declared apart from its top level, and their limits.
#pragma once

#include <cstdint>
#include <variant>

#include "core/io/fields/fields.h"
#include "core/scenario/scenario.h"

namespace loom {

inline constexpr std::uint32_t kMostTaskCores = 1'000'000;
inline constexpr std::uint32_t kMaxParts = 1'000'000;
inline constexpr std::uint32_t kMostDevices = 10'000;
inline constexpr double kMaxCoordinate = 1e9;
inline constexpr double kMostPriority = 1e15;  // beyond it neighbouring whole numbers are one

void declarePlatformSource(FieldDef field, PlatformSource& source);
void describeInlinePlatform(Fields& f, InlinePlatform& platform);
// The keys that a listed node shares with the nodes of a site.
void describeNodeEquipment(Fields& f, InlineNode& node);
void describeInlineWorkload(Fields& f, InlineWorkload& workload);
// "scheduler": registry text, or an object that says where the scheduler lives and how long it takes.
void declareScheduler(FieldDef field, Spec& scheduler, SchedulerHost& host);
// `isOnly` tells the workload of the scenario from one of several.
void declareWorkloadSource(FieldDef field, WorkloadSource& source, bool isOnly);
void declareAdditions(Fields& f, std::vector<AdditionSpec>& additions, bool hasSliders);
void describeWorkloadSpec(Fields& f, WorkloadSpec& spec);

// The alternative of a source that `field` is to declare, or null. The file has it if `isGiven`.
template <class Form, class Source>
Form* sourceForm(const FieldDef& field, Source& source, bool isGiven) {
    Form* held = std::get_if<Form>(&source);
    if (!field.takes(isGiven, held != nullptr)) return nullptr;
    return held != nullptr ? held : &source.template emplace<Form>();
}

// The key "file" of a workload or a platform.
inline void describeFileReference(Fields& f, FileReference& file) {
    f.key("file", "a path, relative to the scenario file").required().text(file.path);
}

}  // namespace loom

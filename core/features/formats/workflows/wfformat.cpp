// WfFormat of WfCommons, versions 1.0 to 1.6: one JSON object a workflow execution.
#include <array>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/features/formats/workflows/wfformat_document.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::array<std::string_view, 7> kVersions{"1.0", "1.1", "1.2", "1.3", "1.4", "1.5", "1.6"};

std::string knownVersions() { return joinTexts(kVersions, ", "); }

// A scenario of our own says "clusterloom" and is none; PyTorch's Chrome traces have a schemaVersion as well.
bool looksLikeWfformat(std::string_view content) {
    const std::string_view key = firstTopLevelKey(content, {"workflow", "traceEvents", "clusterloom"});
    return key == "workflow" || (key.empty() && !firstTopLevelKey(content, {"schemaVersion"}).empty());
}

Status importWfformat(std::string_view content, WorkloadDraft& draft) {
    const Result<WfDocument> document = readWfDocument(content, draft.limits());
    if (!document) return document.error();
    const std::string version = document->version;
    if (!version.empty() && ranges::find(kVersions, version) == kVersions.end())
        return failureAt("schemaVersion", "WfFormat version '%1' is unknown; known: %2", {version, knownVersions()});
    if (!document->anyTasks) return failureAt("workflow", "there is no list of tasks");
    if (version.empty())
        draft.tellAssumed(Message("schemaVersion is missing; read as %select{1.4|1.5}1", {document->split}));
    else
        draft.setFormat(std::string(kWfformatImporter.name) + " " + version);
    if (document->system == "Makeflow" && draft.assume().sizeFactor == 1)
        draft.tellAssumed(
            Message("Makeflow writes most file sizes in KB where the format has bytes; they count as written%hint{; see "
                    "--assume sizeFactor}"));
    draft.expectDependencies();
    draftOfWfDocument(*document, draft);
    return Done{};
}

}  // namespace

const WorkloadImporter kWfformatImporter{.name = "wfformat", .recognises = looksLikeWfformat, .parse = byDraft<importWfformat>, .syntax = "JSON"};

}  // namespace loom

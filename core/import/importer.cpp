#include "core/import/importer.h"

#include "core/base/join.h"
#include "core/import/foreign_kind.h"
#include "core/import/graph_edges.h"
#include "core/import/formats.h"
#include "core/features/jobs/logs/log_importer.h"
#include "core/import/table/sheet_rows.h"
#include "core/io/text/json_fault.h"
#include "core/features/ranks/model/otf2_archive.h"
#include "core/import/workload_draft.h"
#include "core/io/text/place.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_window.h"

namespace loom {

Result<ImportedWorkload> WorkloadImporter::read(std::string_view content, const ImportLimits& limits,
                                                const Assumptions& assume) const {
    if (fill == nullptr && stream == nullptr) {
        const std::size_t entity = xmlRoot(content).empty() ? std::string_view::npos : xmlEntity(content);
        if (entity == std::string_view::npos) return failure("format %1 %2", {name, refusal});
        return failureAt(placeOf(content, entity), "entity declarations are not allowed in XML (%1)", {name});
    }
    WorkloadDraft draft(name, limits, assume);
    TextWindow text(content);
    if (const Status filled = fill != nullptr ? fill(content, draft) : stream(text, draft); !filled) return filled.error();
    return draft.build();
}

const std::vector<const WorkloadImporter*>& importers() {
    static const std::vector<const WorkloadImporter*> all = [] {
        std::vector<const WorkloadImporter*> list{
            &kWfformatImporter, &kDaxImporter,     &kSimulatorDagImporter, &kDotImporter,  &kGraphmlImporter, &kStgImporter,
            &kSwfImporter,      &kAlibabaImporter, &kSparkImporter,        &kDaskImporter, &kChromeImporter};
        for (const WorkloadImporter& other : recognisedOnly()) list.push_back(&other);
        list.insert(list.end(), {&kBatsimImporter, &kPegasusImporter, &kKubernetesPodsImporter, &kArgoImporter, &kGoogleEventsImporter});
        list.insert(list.end(), {&kPbsImporter, &kLsfImporter, &kGridEngineImporter, &kCondorImporter, &kPodListImporter});
        list.insert(list.end(), {&kSacctImporter, &kNextflowImporter, &kJobTableImporter, &kTaskTableImporter});
        // Last: its first line alone is just a number.
        list.push_back(&kTaskListImporter);
        return list;
    }();
    return all;
}

std::span<const TableKind> featureTables() { return crowdTables(); }

bool isBinaryFormat(std::string_view content) { return isPartOfOtf2(content); }

const WorkloadImporter* importerOf(std::string_view content) {
    for (const WorkloadImporter* importer : importers())
        if (importer->recognises(content.substr(0, importer->probeBytes))) return importer;
    return nullptr;
}

Result<ImportedWorkload> importWorkload(const std::string& path, const Assumptions& assume, const ImportLimits& limits) {
    if (std::optional<Result<ImportedWorkload>> log = importLog(path, assume, limits)) {
        if (!*log) return log->error().in(path);
        return std::move(*log);
    }
    const Result<std::string> content = readContent(path, limits);
    if (!content) return content.error();
    if (const WorkloadImporter* importer = importerOf(*content)) {
        Result<ImportedWorkload> workload = importer->read(*content, limits, assume);
        if (!workload) return workload.error().in(path);
        return workload;
    }
    if (meansJson(*content))
        if (const std::optional<Error> fault = grammarFault(*content)) return fault->in(path);
    std::vector<const WorkloadImporter*> readers = importers();
    for (const WorkloadImporter& other : recognisedOnly()) std::erase(readers, &other);
    const std::string known = joinTexts(readers, ", ", &WorkloadImporter::name);
    const Message kind = foreignKind(*content);
    if (!kind.empty()) return Error{path, {}, Message("no workload: this is %1; known: %2", {kind, known})};
    for (const TableKind& table : featureTables())
        if (table.isMisplaced != nullptr && table.isMisplaced(*content)) return Error{path, {}, Message(table.advice)};
    Message cause = Message("unknown format; ");
    if (looksLikeGraphEdges(*content))
        cause += Message("the edges of a graph need an algorithm, as in 'pagerank[graph=%1]' --system pregel; ", {path});
    return Error{path, {}, Message("%1%2", {cause, looksLikeTable(*content) ? kNoTaskHeading : Message("known: %1", {known})})};
}

}  // namespace loom

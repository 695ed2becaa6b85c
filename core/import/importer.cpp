#include "core/import/importer.h"

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/import/foreign_kind.h"
#include "core/import/log_importer.h"
#include "core/io/text/json_fault.h"
#include "core/io/text/place.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_window.h"

namespace loom {

Result<ImportedWorkload> WorkloadImporter::read(std::string_view content, const ImportLimits& limits,
                                                const Assumptions& assume, const FilesBeside& beside) const {
    if (parse == nullptr) {
        const std::size_t entity = xmlRoot(content).empty() ? std::string_view::npos : xmlEntity(content);
        if (entity == std::string_view::npos) return failure("format %1 %2", {name, refusal});
        return failureAt(placeOf(content, entity), "entity declarations are not allowed in XML (%1)", {name});
    }
    TextWindow text(content);
    return parse({name, text, limits, assume, {}, &beside});
}

const std::vector<const WorkloadImporter*>& importers() {
    static const std::vector<const WorkloadImporter*> all = collectItems(coreFeatures(), &CoreFeature::addImporters, {}, [](const WorkloadImporter* row) { return row->name; });
    return all;
}

std::span<const TableKind> featureTables() {
    static const std::vector<TableKind> all = [] {
        std::vector<TableKind> kinds;
        callEach(coreFeatures(), &CoreFeature::addTableKinds, kinds);
        return kinds;
    }();
    return all;
}

const WorkloadImporter* importerOf(std::string_view content) {
    for (const WorkloadImporter* importer : importers())
        if (importer->recognises(content.substr(0, importer->probeBytes))) return importer;
    return nullptr;
}

namespace {

Message likeliestFormats(std::string_view content) {
    const std::string_view syntax = meansJson(content) ? "JSON" : xmlRoot(content).empty() ? "table" : "XML";
    std::vector<const WorkloadImporter*> readers = importers();
    ranges::erase_if(readers, [&](const WorkloadImporter* row) { return row->syntax != syntax; });
    return Message("likeliest formats: %1; the manual lists all", {joinTexts(readers, ", ", &WorkloadImporter::name)});
}

}  // namespace

Result<ImportedWorkload> importWorkload(const std::string& path, const Assumptions& assume, const ImportLimits& limits) {
    if (std::optional<Result<ImportedWorkload>> log = importLog(path, assume, limits)) {
        if (!*log) return log->error().in(path);
        return std::move(*log);
    }
    const Result<std::string> content = readContent(path, limits);
    if (!content) return content.error();
    if (const WorkloadImporter* importer = importerOf(*content)) return importFile(*importer, path, *content, {}, assume, limits);
    if (meansJson(*content))
        if (const std::optional<Error> fault = grammarFault(*content)) return fault->in(path);
    const Message known = likeliestFormats(*content);
    const Message kind = foreignKind(*content);
    if (!kind.empty()) return Error{path, {}, Message("no workload: this is %1; %2", {kind, known})};
    for (const TableKind& table : featureTables())
        if (table.isMisplaced != nullptr && table.isMisplaced(*content)) return Error{path, {}, Message(table.advice)};
    Message cause = Message("unknown format; ");
    if (const Message advice = firstAnswer(coreFeatures(), &CoreFeature::adviceOnWorkload, *content, path); !advice.empty()) cause += advice;
    Message lack;
    for (const WorkloadImporter* reader : importers())
        if (lack.empty() && reader->advise != nullptr) lack = reader->advise(*content);
    return Error{path, {}, Message("%1%2", {cause, lack.empty() ? known : lack})};
}

}  // namespace loom

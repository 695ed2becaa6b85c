#include "core/include/clusterloom/catalog.h"
#include "core/features/programs/protocols/registry.h"

#include <array>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/features/alerts/scenario/series_catalog.h"
#include "core/features/scaling/autoscaler.h"
#include "core/features/storage/storage_registry.h"
#include "core/files/export/exporter.h"
#include "core/model/process/program.h"
#include "core/results/measures/measures.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"

namespace clusterloom {

namespace {

template <auto registry>
std::vector<CatalogEntry> entriesOfRegistry() {
    std::vector<CatalogEntry> entries;
    for (const loom::RegistryEntry& row : registry()) {
        CatalogEntry& entry = entries.emplace_back(CatalogEntry{row.name, row.description, row.reference});
        for (const loom::ParamDef& param : row.params)
            entry.parameters.push_back({param.name, param.defaultValue, param.help, param.choices});
    }
    return entries;
}

std::vector<CatalogEntry> entriesOfMeasures() {
    std::vector<CatalogEntry> entries;
    for (const loom::MeasureDef& row : loom::measureTable())
        entries.push_back({row.name, row.description, {}, loom::unitSymbol(row.unit)});
    return entries;
}

std::vector<CatalogEntry> entriesOfSeries() {
    std::vector<CatalogEntry> entries;
    for (const loom::SeriesFamily& family : loom::seriesFamilies()) {
        const std::string labels = family.labels.empty() ? "" : " (labels: " + std::string(family.labels) + ")";
        for (const std::string& name : family.seriesNames()) entries.push_back({name, std::string(family.help) + labels});
    }
    return entries;
}

std::vector<CatalogEntry> entriesOfFormats() {
    std::vector<CatalogEntry> entries;
    for (const loom::Exporter& row : loom::exporters())
        entries.push_back({row.name, row.title + (row.extensions.empty() ? "" : ": ." + loom::joinTexts(row.extensions, " ."))});
    return entries;
}

struct CatalogKind {
    const char* name;
    std::vector<CatalogEntry> (*entries)();
};

constexpr auto kCatalogKinds = std::to_array<CatalogKind>({
    {"schedulers", entriesOfRegistry<loom::schedulerRegistry>},
    {"systems", entriesOfRegistry<loom::systemEntries>},
    {"workloads", entriesOfRegistry<loom::workloadRegistry>},
    {"platforms", entriesOfRegistry<loom::platformRegistry>},
    {"networks", entriesOfRegistry<loom::networkRegistry>},
    {"compute", entriesOfRegistry<loom::computeRegistry>},
    {"protocols", entriesOfRegistry<loom::programEntries>},
    {"stores", entriesOfRegistry<loom::storageRegistry>},
    {"autoscalers", entriesOfRegistry<loom::autoscalerRegistry>},
    {"metrics", entriesOfMeasures},
    {"measures", entriesOfMeasures},
    {"series", entriesOfSeries},
    {"formats", entriesOfFormats},
});

}  // namespace

Result<std::vector<CatalogEntry>> catalog(std::string_view kind) {
    std::vector<std::string> known;
    for (const CatalogKind& each : kCatalogKinds) {
        if (kind == each.name) return each.entries();
        known.emplace_back(each.name);
    }
    return Error{{}, {}, loom::unknownWord(loom::Message("catalog"), kind, known).english()};
}

}  // namespace clusterloom

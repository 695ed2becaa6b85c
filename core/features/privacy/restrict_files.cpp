#include "core/features/privacy/restrict_files.h"

#include <cassert>

#include "core/base/ranges.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/residency.h"

namespace loom {

namespace {

class StoredFileRestricter {
public:
    StoredFileRestricter(Scenario& scenario, StorageLayout& layout) : scenario_(scenario), layout_(layout) {}

    Status restrictFiles() {
        const Residency* residency = scenario_.part<Residency>().get();
        assert(residency != nullptr);
        std::optional<ObjectStoreSettings>& objects = layout_.objectStore;
        std::vector<std::vector<NodeId>> holders;  // by restriction
        for (const Restriction& each : residency->restrictions) {
            layout_.allowedNodes.push_back(each.nodes);
            ranges::erase_if(holders.emplace_back(objects ? objects->servers : layout_.dataNodes),
                             [&](NodeId node) { return !each.nodes[node.index()]; });
        }
        std::vector<bool> checked(holders.size());
        for (std::uint32_t f = 0; f < layout_.files.size(); ++f) {
            StoredFile& file = layout_.files[f];
            file.allowed = file.data.valid() ? residency->ofData[file.data.index()] : residency->ofListedFile[file.batch];
            const std::vector<NodeId>& nodes = holders[file.allowed];
            if (Status enough = checked[file.allowed] ? Done{} : checkHolders(f, nodes.size()); !enough) return enough;
            checked[file.allowed] = true;
            if (objects && !nodes.empty()) objects->serverOfFile.push_back(nodes[f % nodes.size()]);
        }
        for (const FileBatch& batch : layout_.batches)
            for (const NodeId holder : batch.holders)
                if (!layout_.mayHold(batch.firstFile, holder)) return outsideRegions(batch.firstFile, holder);
        for (const FileAccess& access : layout_.accesses)
            if (const std::uint32_t file = layout_.batches[access.batch].firstFile; !layout_.mayHold(file, access.client))
                return outsideRegions(file, access.client);
        return Done{};
    }

private:
    [[nodiscard]] const Restriction& restrictionOf(std::uint32_t file) const {
        return scenario_.part<Residency>()->restrictions[layout_.files[file].allowed];
    }

    [[nodiscard]] Error outsideRegions(std::uint32_t file, NodeId node) const {
        return failureAt("storage", "file '%1' must stay in %2, so node '%3' may not hold, read or write it",
                         {layout_.fileName(file), scenario_.part<Residency>()->regionsText(restrictionOf(file)),
                          scenario_.platform->node(node).name});
    }

    // `count` nodes of the store may hold the file.
    Status checkHolders(std::uint32_t file, std::size_t count) {
        const auto isAnywhere = [this](std::uint32_t rule) { return scenario_.file.of<Privacy>().rules[rule].regions.empty(); };
        const std::optional<FileSystemSettings>& blocks = layout_.fileSystem;
        const std::uint32_t wanted = blocks ? blocks->width : 1;
        if (count >= wanted || ranges::all_of(restrictionOf(file).rules, isAnywhere)) return Done{};
        const Message few =
            Message("file '%1' must stay in %2, where the store has %3 %plural{node|nodes}3 and needs %4",
                    {layout_.fileName(file), scenario_.part<Residency>()->regionsText(restrictionOf(file)), count, wanted});
        if (count == 0 || (blocks && blocks->coded())) return failureAt("storage.on", few);
        scenario_.warnings.push_back(Message("%1, so it is under-replicated", {few}));
        return Done{};
    }

    Scenario& scenario_;
    StorageLayout& layout_;
};

}  // namespace

Status restrictStoredFiles(Scenario& scenario, StorageLayout& layout) {
    return StoredFileRestricter(scenario, layout).restrictFiles();
}

}  // namespace loom

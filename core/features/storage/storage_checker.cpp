#include "core/features/storage/storage_checker.h"

#include <memory>

#include "core/features/storage/storage_layout.h"
#include "core/features/storage/storage_rules.h"
#include "core/model/record/storage_records.h"
#include "core/results/trace/checker/added_rules.h"

namespace loom {

namespace {

class StorageCheckerPart final : public RuleFold, CheckerPart {
public:
    StorageCheckerPart(CheckerState& state, DataCopies& copies, const StorageLayout& layout)
        : CheckerPart(state), copies_(copies), layout_(layout), rules_(layout) {
        for (const StoredFile& file : layout.files)
            if (file.initial && file.data.valid()) copies_.store(file.data);
    }

    void read(std::size_t, const Record& record) override {
        rules_.read(record);
        for (const StorageBreach& breach : rules_.takeBreaches()) blame(breach.rule, breach.text);
        if (record.kind != RecordKind::fileChanged || record.subject >= layout_.files.size()) return;
        const DataId data = layout_.files[record.subject].data;
        if (data.valid() && fileChangeOf(record) == FileChange::written) copies_.store(data);
    }

private:
    DataCopies& copies_;
    const StorageLayout& layout_;
    StorageRules rules_;
};

}  // namespace

void addStorageRules(AddedRules& rules) {
    if (const StorageLayout* layout = rules.state.run.scenario->part<StorageLayout>().get())
        rules.afterRecovery.push_back(std::make_unique<StorageCheckerPart>(rules.state, rules.copies, *layout));
}

}  // namespace loom

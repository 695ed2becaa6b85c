// What the event log says of the records of a store.
#pragma once

#include <QCoreApplication>
#include <QString>

#include "core/model/record/record.h"
#include "core/model/record/storage_records.h"
#include "core/scenario/scenario.h"

namespace loom {

// For records of which isStorageRecord() holds, and for requests to an object store.
class StorageText {
    Q_DECLARE_TR_FUNCTIONS(StorageText)

public:
    static QString subject(const Record& record, const Scenario& scenario);
    static QString detail(const Record& record, const Scenario& scenario);

private:
    static QString blockChange(const Record& record, const Platform& platform);
    static QString flow(const Record& record, const Platform& platform);
    static QString nodeChange(StoreChange change);
    static QString fileChange(FileChange change);
    static QString objectEvent(const Record& record);
};

}  // namespace loom

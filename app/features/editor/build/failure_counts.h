// What failures did to a run, as a table.
#pragma once

#include <array>
#include <optional>

#include <QTableWidget>

#include "app/session/engine/digest.h"
#include "app/views/canvas/latest_job.h"
#include "core/model/record/record_kinds.h"
#include "core/results/faults/outages.h"

namespace loom {

class FailureCounts : public QTableWidget {
    Q_OBJECT

public:
    explicit FailureCounts(QWidget* parent = nullptr);

    // Counts a finished run in the background. Null empties the table.
    void setRun(const RunPtr& run, const DigestPtr& digest);
    [[nodiscard]] bool idle() const { return !counting_.busy(); }

private:
    struct Tally {
        std::array<std::size_t, kRecordKinds> records{};
        std::optional<Outage> next{};  // the first planned outage after the run's end
    };
    void showTally(const Tally& tally);

    RunPtr run_;
    DigestPtr digest_;
    LatestJob<Tally> counting_;
};

}  // namespace loom

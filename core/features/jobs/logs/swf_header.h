// The "; Key: value" lines of the Standard Workload Format.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/features/readers/workload_draft.h"

namespace loom {

class SwfHeader {
public:
    // Reads a line that begins with a semicolon.
    void read(std::string_view line);

    [[nodiscard]] std::optional<double> jobs() const { return jobs_; }
    [[nodiscard]] bool namesMachine() const { return processors_ > 0 || nodes_ > 0; }
    // Gives the draft the machine, the clock and the limits. `firstSubmit` is in seconds of the log.
    void describe(WorkloadDraft& draft, double firstSubmit) const;

private:
    void setClock(WorkloadDraft& draft, double firstSubmit) const;

    std::string computer_, zone_, startTime_;
    std::string queues_;  // "0 interactive, 1 batch"
    double nodes_ = 0, processors_ = 0, longest_ = 0;
    std::optional<double> jobs_, unixStart_, offset_;
};

}  // namespace loom

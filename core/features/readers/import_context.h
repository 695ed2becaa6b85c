// What the parts of one import share: its limits and assumptions, its first error, and its report.
#pragma once

#include <optional>
#include <string>

#include "core/features/readers/case_tally.h"
#include "core/import/importer.h"

namespace loom {

class ImportContext {
public:
    ImportContext(const ImportLimits& limits, const Assumptions& assume) : limits_(limits), assume_(assume) {}

    [[nodiscard]] const ImportLimits& limits() const { return limits_; }
    [[nodiscard]] const Assumptions& assume() const { return assume_; }
    // Only the first error is kept.
    void fail(std::string place, Message cause);
    [[nodiscard]] bool failed() const { return error_.has_value(); }

    void tellRead(Message line) { report_.read.push_back(std::move(line)); }
    void tellUsualAssumption(Message line) { report_.assumed.push_back(std::move(line)); }
    // The following lines are warnings as well.
    void tellAssumed(Message line);
    void tellDropped(Message line);
    // These say nothing if the tally is empty.
    void tellAssumed(const CaseTally& tally, const Text& pattern);
    void tellDropped(const CaseTally& tally, const Text& pattern);

protected:
    ImportLimits limits_;
    Assumptions assume_;
    std::optional<Error> error_;
    ImportReport report_;
    Messages warnings_;
};

}  // namespace loom

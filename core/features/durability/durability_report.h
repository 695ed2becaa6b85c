// Layouts compared, as sentences, tables and data. The command line prints the whole report, and the window places its parts.
#pragma once

#include <vector>

#include "core/features/durability/durability.h"
#include "core/io/report/report.h"

namespace loom {

// The functions below need at least one answer. The headline is about the first.
struct LayoutComparison {
    DurabilityQuestion question = {};
    std::vector<DurabilityAnswer> answers = {};
    Messages assumptions = {};  // assumptions made while reading a scenario
    ReportMedium medium = ReportMedium::terminal;
};

// "3@rack" on a terminal, "3 copies by rack" in a window.
Message dataLayoutName(const DataLayout& layout, ReportMedium medium);
Message lossChanceMessage(double chance);

Message durabilityHeadline(const LayoutComparison& comparison);
// How much a loss takes, and which layout is the safest.
Message durabilityDetail(const LayoutComparison& comparison);
// The assumptions, and where the results cannot be trusted.
Messages durabilityNotes(const LayoutComparison& comparison);

ReportTable layoutOverviewTable(const LayoutComparison& comparison);
ReportTable lossEventTable(const LayoutComparison& comparison);
ReportTable lossCauseTable(const LayoutComparison& comparison);

Report durabilityReport(const LayoutComparison& comparison);

}  // namespace loom

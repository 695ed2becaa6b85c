#include "core/features/readers/table/trace_sheet.h"

#include <gtest/gtest.h>

namespace loom {
namespace {

using TraceValues = std::map<double, double>;
constexpr double kSecondOfMarch = 1'772'409'600;  // 2026-03-02 00:00 UTC

TEST(TraceSheet, ReadsQuotedCellsAndConvertsOffsets) {
    const auto values = traceOfSheet(
        "Zone,Datetime,\"Intensity, direct\",LCA\n\"Berlin, DE\",2026-03-02T01:00:00+01:00,310.5,400\n"
        "\"Berlin, DE\",2026-03-02T01:00:00Z,290,380\n",
        "direct", false);
    EXPECT_EQ(values.value(), (TraceValues{{kSecondOfMarch, 310.5}, {kSecondOfMarch + 3600, 290}}));
}

TEST(TraceSheet, ReadsIntervalsWithDecimalCommasAndPricesForAMegawattHour) {
    const auto values = traceOfSheet(
        "Zeit;Preis [EUR/MWh]\n02.03.2026 00:00 - 02.03.2026 01:00;62,5\n02.03.2026 01:00 - 02.03.2026 02:00;125\n", "", true);
    EXPECT_EQ(values.value(), (TraceValues{{kSecondOfMarch, 0.0625}, {kSecondOfMarch + 3600, 0.125}}));
}

TEST(TraceSheet, NamesTheLineOfWhatIsWrong) {
    const auto errorOf = [](const char* text) { return traceOfSheet(text, "", false).error().text(); };
    EXPECT_EQ(errorOf("time,g\n2026-03-02 00:00,1\n2026-03-02 00:00,2\n"), "line 3: this time is given twice");
    EXPECT_EQ(errorOf("time,g\n2026-03-02 00:00,1\n2026-03-02 01:00,\n"), "line 3: expected a value of 0 or more, found ''");
    EXPECT_EQ(errorOf("time,g\n2026-03-02 00:00,\n2026-03-02 01:00,2\n"), "line 2: the first row of the trace has no number");
    EXPECT_TRUE(errorOf("time,a,b\n2026-03-02 00:00,1,2\n").contains("'a', 'b'"));
    EXPECT_TRUE(errorOf("time,t/MWh\n2026-03-02 00:00,1\n").contains("unit"));
}

}  // namespace
}  // namespace loom

#include "sim/features/studies/study/sweep_table.h"

#include <gmock/gmock.h>

#include "core/io/report/write_data.h"

namespace loom {
namespace {

SweepPlan planOfTwoSizes() {
    ScenarioFile file;
    file.workload = Spec{"chain", {}};
    return {*resolveScenario(file), {{"platform.bandwidth", {"8Mbps", "16Mbps"}}}, {}, {}};
}

SweepRow sweptRowWith(const std::string& bandwidth, const std::vector<std::string>& measures) {
    SweepRow row;
    row.settings = {{"platform.bandwidth", bandwidth}};
    row.makespans = {2};
    for (const std::string& name : measures) row.measures.push_back({name, MeasureUnit::count, 7});
    return row;
}

TEST(SweepTable, EachRowHasItsOwnKeysInItsOwnOrder) {
    const SweepResult result{{sweptRowWith("8Mbps", {"a", "c", "a"}), sweptRowWith("16Mbps", {"a", "b", "c"})}};
    const ReportTable table = sweepTable(planOfTwoSizes(), result, {});
    EXPECT_THAT(writeJson(table.data(0), false),
                testing::AllOf(testing::StartsWith(R"({"platform.bandwidth":1000000,"scheduler")"),
                               testing::EndsWith(R"("planned":null,"a":7.0,"a.ci95":0.0,"c":7.0,"c.ci95":0.0})")));
    EXPECT_THAT(writeJson(table.data(1), false), testing::EndsWith(R"("a.ci95":0.0,"b":7.0,"b.ci95":0.0,"c":7.0,"c.ci95":0.0})"));
    EXPECT_EQ(table.columns.front().unit, "B/s");
}

TEST(SweepTable, PeopleSeeTypedValuesAndNoFiguresOfAFailedPoint) {
    SweepResult result{{sweptRowWith("8Mbps", {}), sweptRowWith("16Mbps", {})}};
    result.rows[1].makespans.clear();
    result.rows[1].failure = Message::verbatim("why");
    const ReportTable table = sweepTable(planOfTwoSizes(), result, {});
    EXPECT_THAT(table.texts(2, {}).back(), testing::ElementsAre("16Mbps", "-", "-", "failed", "-", "-", "-", "-", "-"));
    EXPECT_THAT(writeJson(table.data(0), false), testing::Not(testing::HasSubstr("failure")));
    EXPECT_THAT(writeJson(table.data(1), false), testing::HasSubstr(R"("failure":"why")"));
}

}  // namespace
}  // namespace loom

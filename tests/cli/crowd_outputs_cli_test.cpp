// How a crowd's run reads in the outputs that all runs share.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kSmallCrowd =
    " 'labelling[items=30,classes=3,modelAccuracy=0.7]' --platform 'crowd[people=5,accuracy=0.8]' ";

std::string crowdOutput(const std::string& arguments, const ScratchFolder& folder) {
    const CommandResult result = clusterloom(arguments, folder.path());
    EXPECT_EQ(result.status, 0) << arguments << "\n" << result.errors << result.output;
    return result.output;
}

TEST(CrowdOutputs, ARunBeginsWithAccuracyAndCostAndSaysNothingOfSpeedUp) {
    const ScratchFolder folder;
    const std::string text =
        crowdOutput(std::string("run") + kSmallCrowd + "--save a.loom --report a.html --player p.html", folder);
    const std::string summary = nlohmann::json::parse(crowdOutput("replay a.loom --check --json", folder))["system"]["summary"];
    EXPECT_THAT(summary,
                AllOf(HasSubstr(" % right: 30 of 30 items labelled for "), HasSubstr(" USD in "), HasSubstr("model-labelled")));
    for (const std::string& page : {text, readFile(folder.path() / "a.html")})
        EXPECT_THAT(
            page, AllOf(HasSubstr(summary), Not(HasSubstr("peed-up")), Not(HasSubstr("ritical path")), Not(HasSubstr("wasted"))));
    EXPECT_THAT(readFile(folder.path() / "p.html"), HasSubstr(summary));
    EXPECT_THAT(crowdOutput("convert a.loom - --to csv --table items", folder), HasSubstr(",model-labelled,"));
    crowdOutput("convert a.loom zh.html --language zh", folder);
    EXPECT_THAT(readFile(folder.path() / "zh.html"), AllOf(HasSubstr("正确率"), HasSubstr("<td>模型标注</td>")));
}

TEST(CrowdOutputs, CompareTriesEveryRedundancy) {
    const ScratchFolder folder;
    EXPECT_THAT(crowdOutput("compare 'labelling[items=20]'", folder),
                AllOf(HasSubstr("crowd[redundancy=lead]"), HasSubstr("accuracy"), HasSubstr(" USD"), Not(HasSubstr("critical"))));
}

TEST(CrowdOutputs, TheAnswersAreALabelSetThatRunsAgain) {
    const ScratchFolder folder;
    folder.write("answers.csv",
                 crowdOutput(std::string("run") + kSmallCrowd + "--system 'crowd[threshold=1]' --table answers", folder));
    const std::string measures =
        " --system 'crowd[threshold=1]' --measure system.accuracy --measure system.answers --measure system.modelAloneAccuracy";
    EXPECT_EQ(crowdOutput("run answers.csv" + measures, folder),
              crowdOutput(std::string("run") + kSmallCrowd + measures, folder));
}

TEST(CrowdOutputs, WithoutATruthThereIsNoAccuracyAndNamesStayText) {
    const ScratchFolder folder;
    folder.write("set.csv", "worker,item,label\nAnn,a,\"<b>x,y\"\nBo,a,\"<b>x,y\"\nAnn,b,z\nBo,b,z\n");
    const nlohmann::json system = nlohmann::json::parse(crowdOutput("run set.csv --json --report a.html", folder))["system"];
    EXPECT_FALSE(system["figures"].contains("accuracy") || system["laws"].contains("accuracy"));
    EXPECT_EQ(system["figures"]["answers"], 4);
    EXPECT_THAT(clusterloom("run set.csv --measure system.accuracy", folder.path()).errors, HasSubstr("has no value"));
    EXPECT_THAT(crowdOutput("run set.csv --table items", folder), HasSubstr("a,\"<b>x,y\",people,,,2,2"));
    EXPECT_THAT(readFile(folder.path() / "a.html"), AllOf(HasSubstr("&lt;b&gt;x,y"), Not(HasSubstr("<b>x,y"))));
}

TEST(CrowdBillCli, PeopleAreRentedOnlyIfARowNamesThem) {
    const ScratchFolder folder;
    folder.write("all.json", R"({"date": "2026-03", "source": "assumed", "currency": "USD", "nodes": [{"perHour": 3600}]})");
    folder.write(
        "named.json",
        R"({"date": "2026-03", "source": "assumed", "currency": "USD", "nodes": [{"on": "people", "perHour": 3600}, {"perHour": 0}]})");
    const auto measured = [&](const std::string& options) {
        const CommandResult run = clusterloom("run 'labelling[items=20]' " + options, folder.path());
        EXPECT_EQ(run.errors, "");
        return std::stod(run.output);
    };
    const double makespan = measured("--metric makespan");
    EXPECT_NEAR(measured("--prices all.json --metric nodeCost"), makespan, 0.01);
    EXPECT_NEAR(measured("--prices all.json --metric nodeSeconds"), makespan, 0.01);
    EXPECT_NEAR(measured("--prices named.json --metric nodeCost"), 20 * makespan, 0.01);
}

TEST(CrowdBillCli, AnAutoscalerWarnsUnlessItNamesItsNodes) {
    EXPECT_THAT(clusterloom("run 'labelling[items=20]' --set autoscaler=queue").errors, testing::HasSubstr("stops people"));
    EXPECT_EQ(clusterloom("run 'labelling[items=20]' --set 'autoscaler=queue[nodes=people]'").errors, "");
}

TEST(CrowdBillCli, ThePayKeepsItsCurrencyBesidePricesInAnother) {
    for (const std::string command : {"sweep --set system.currency=CHF --vary seed=1,2", "sweep --vary system.currency=EUR,CHF",
                                      "compare --systems 'crowd,crowd[currency=CHF]'"})
        EXPECT_THAT(clusterloom(command + " --prices example:cloud 'labelling[items=20]'").output,
                    testing::ContainsRegex("[0-9] CHF .*[0-9] USD"))
            << command;
}

}  // namespace
}  // namespace loom::test

// Logs of jobs and lists of nodes through the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

CommandResult besideCorpus(const std::string& arguments) { return clusterloom(arguments, sourceFolder() / "tests/fuzz/corpus"); }

nlohmann::json answerBesideCorpus(const std::string& arguments) {
    const CommandResult result = besideCorpus(arguments + " --json");
    EXPECT_EQ(result.status, 0) << arguments << ": " << result.errors;
    return result.status == 0 ? nlohmann::json::parse(result.output) : nlohmann::json();
}

TEST(JobLogsCli, TheFieldFilesRun) {
    EXPECT_EQ(answerBesideCorpus("run document/batsim-workload.json --scheduler fcfs")["makespan"], 120);
    EXPECT_EQ(
        answerBesideCorpus("run document/argo-workflow.yaml --assume runtime=60s --platform 'star[nodes=2,cores=2]'")["makespan"],
        300);
    EXPECT_EQ(answerBesideCorpus("info jobLog/sacct-jobs.txt")["begins"], "2026-03-02 09:00");
}

TEST(JobLogsCli, ALogNamesItsCluster) {
    const std::string run = "run jobLog/sacct-jobs.txt --scheduler easy-count";
    EXPECT_THAT(besideCorpus(run).errors,
                ::testing::HasSubstr("--platform 'star[nodes=9,cores=8]' has the size of the log's cluster"));
    // The two wide jobs one after the other, from the submission of the first.
    EXPECT_EQ(answerBesideCorpus(run + " --platform jobLog/sacct-jobs.txt")["makespan"], 10 + 7200 + 3600);
}

TEST(JobLogsCli, JobsWithGpusKeepTheirTimeOnSlurmsNodes) {
    EXPECT_EQ(answerBesideCorpus("info slurmCluster/scontrol.txt")["cores"], 94);
    const ScratchFolder folder;
    folder.write("gpu.csv", "submit,runtime_s,cores,gpus\n0,100,8,4\n0,100,4,2\n");
    const std::string log = "'" + (folder.path() / "gpu.csv").string() + "'";
    EXPECT_EQ(answerBesideCorpus("run " + log + " --scheduler fcfs --platform slurmCluster/scontrol.txt")["makespan"], 200);
    EXPECT_THAT(besideCorpus("run slurmCluster/sinfo.txt").errors,
                ::testing::HasSubstr("a platform; it is given with --platform"));
}

}  // namespace
}  // namespace loom::test

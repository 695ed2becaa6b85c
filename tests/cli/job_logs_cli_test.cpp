// Logs of jobs and lists of nodes through the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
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
                ::testing::HasSubstr("the log is taken to have run with --platform 'star[nodes=9,cores=8]'"));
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

class SlurmPartitions : public ::testing::Test {
protected:
    SlurmPartitions() {
        folder_.write("nodes.txt",
                      "NODELIST PARTITION CPUS MEMORY GRES\ng1 gpu 15 1000 gpu:3\nc1 cpu 4 1000 (null)\nc1 long 4 1000 (null)\n");
    }
    [[nodiscard]] std::string say(const std::string& words) const {
        const CommandResult result = clusterloom(words, folder_.path());
        EXPECT_EQ(result.status, 0) << words << ": " << result.errors;
        return result.output;
    }
    // The table records the starts that the policy must give.
    void expectStarts(const std::string& policy, const std::string& rows) {
        folder_.write("jobs.csv", "submit,start,runtime,procs,queue\n" + rows);
        const std::string jobs = std::to_string(std::ranges::count(rows, '\n'));
        EXPECT_THAT(
            say("plan jobs.csv --platform nodes.txt --goal 'end within 1 d' --vary cluster.nodes=2 --verbose --scheduler " +
                policy),
            ::testing::HasSubstr(jobs + " of " + jobs + " starts agree"))
            << policy;
    }
    ScratchFolder folder_;
};

TEST_F(SlurmPartitions, JobsStayInTheirsAndHoldUpOnlyThoseThatShareNodes) {
    const std::string first = "0,0,100,3,cpu\n1,100,100,4,long\n2,2,100,10,gpu\n3,102,100,15,gpu\n";
    for (const char* policy : {"easy-count", "easy-machines", "conservative-count", "conservative-machines"})
        expectStarts(policy, first + "4,200,500,1,cpu\n5,202,500,1,gpu\n6,6,10,1,cpu\n");
    expectStarts("fcfs", first + "4,200,10,1,cpu\n");
    EXPECT_THAT(say("explain jobs.csv --platform nodes.txt --scheduler fcfs --task job5"), ::testing::HasSubstr("job2"));
    expectStarts("fcfs", "0,0,100,8,cpu\n1,1,100,4,cpu\n");  // the first is too wide for its partition
}

TEST_F(SlurmPartitions, AJobThatFillsTheMemoryOfItsNodeFitsAlsoAsSwf) {
    folder_.write("jobs.txt", "JobID|Elapsed|AllocTRES\n1|00:01:40|cpu=15,gres/gpu=3,mem=1000M,node=1\n");
    EXPECT_EQ(say("run jobs.txt --platform nodes.txt --scheduler fcfs --save a.loom --measure makespan"), "100.0\n");
    EXPECT_THAT(say("convert a.loom a.swf"), ::testing::HasSubstr("SWF"));
    EXPECT_EQ(say("run a.swf --platform nodes.txt --scheduler fcfs --measure makespan"), "100.0\n");
}

TEST_F(SlurmPartitions, AConvertedLogKeepsTheWidthsAndRunTimesOfItsJobs) {
    folder_.write("jobs.txt", "JobID|Elapsed|AllocTRES\n1|00:01:40|cpu=15,gres/gpu=3,node=1\n");
    folder_.write("s.json", R"({"clusterloom": 1, "workload": "jobs.txt", "platform": "nodes.txt"})");
    for (const std::string input : {"jobs.txt", "s.json"})
        EXPECT_THAT(say("convert " + input + " - --to swf"), ::testing::HasSubstr("\n1 0 -1 100 15 ")) << input;
}

TEST(QueuesCli, ErlangBGivesTheLossAndTheTrafficOfThePublishedTables) {
    const auto law = [](const std::string& id, const std::string& numbers) {
        return answerBesideCorpus("laws " + id + " " + numbers)[id]["value"].get<double>();
    };
    EXPECT_NEAR(law("erlang-b", "25 30"), 0.052603172, 1e-9);
    EXPECT_NEAR(law("erlang-c", "4 5"), 0.554112554, 1e-9);
    EXPECT_NEAR(law("erlang-b-traffic", "1 0.01"), 1.0 / 99, 1e-12);
    EXPECT_NEAR(law("erlang-b-traffic", "100 1%"), 84.064159, 1e-6);
    EXPECT_THAT(besideCorpus("laws erlang-b 25 30").output, ::testing::HasSubstr("5.260317 %"));
    for (const char* wrong : {"erlang-b 25", "erlang-b 25 2.5", "erlang-b x 3", "erlang 1 2"})
        EXPECT_EQ(besideCorpus(std::string("laws ") + wrong).status, 2) << wrong;
}

TEST(QueuesCli, UnderAnAutoscalerOnlineSchedulersAreCompared) {
    const auto said = besideCorpus("compare 'jobs[tasks=20,capacity=4,width=1]' --set autoscaler=queue");
    EXPECT_EQ(said.status, 0) << said.output;
    EXPECT_THAT(said.output, ::testing::HasSubstr("easy-count"));
}

TEST(QueuesCli, ALogIsComparedOnItsOwnCluster) {
    const std::string log = "jobLog/sacct-jobs.txt", compare = "compare " + log + " --schedulers fcfs,sjf";
    const auto ofLog = answerBesideCorpus(compare + " --platform " + log)["rows"];
    EXPECT_EQ(answerBesideCorpus(compare)["rows"][0]["utilisation"], ofLog[0]["utilisation"]);
    EXPECT_NE(answerBesideCorpus(compare + " --platform 'star[nodes=4]'")["rows"][0]["utilisation"], ofLog[0]["utilisation"]);
}

TEST(QueuesCli, FixedArrivalsAreNotRandom) {
    EXPECT_THAT(
        besideCorpus("plan 'arrivals[tasks=20,sizes=fixed,gaps=fixed]' --scheduler fifo --goal 'end within 1 h' --check").output,
        ::testing::HasSubstr("Nothing is random"));
}

TEST(DaemonLogCli, IsNotTakenForJson) {
    const ScratchFolder folder;
    folder.write("ctl.log", "[2026-03-01T08:00:00.000] sched: Allocate JobId=1 NodeList=c1 #CPUs=2 Partition=main\n");
    folder.write("other.log", "[2026-03-01 08:00:00] started\n");
    EXPECT_THAT(clusterloom("run ctl.log", folder.path()).errors, testing::ContainsRegex("slurmctld.*sacct -a"));
    EXPECT_THAT(clusterloom("run other.log", folder.path()).errors, testing::HasSubstr("unknown format"));
}

TEST(SqueueCli, PointsToSacct) {
    const ScratchFolder folder;
    for (const char* text : {"JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n  7 batch a ann PD 0:00 1 (Resources)\n",
                             "Mon Mar  2 08:00:00 2026\nJOBID PARTITION NAME USER STATE TIME TIME_LIMI NODES NODELIST(REASON)\n",
                             "  7 batch a ann  R 1:02:03 2 c[01-02]\n", "JOBID|USER|ST\n7|ann|R\n",
                             "JOBID,NAME,STATE,TIME\n7,a,RUNNING,1:02:03\n"}) {
        folder.write("queue.txt", text);
        EXPECT_THAT(clusterloom("info queue.txt", folder.path()).errors, testing::ContainsRegex("squeue.*sacct -a")) << text;
    }
}

TEST(SqueueCli, LeavesSimilarTablesOfJobsAlone) {
    const ScratchFolder folder;
    for (const char* text : {"id,queue,name,user,state,submit,runtime,cores\n1,batch,a,ann,RUNNING,2026-01-01T00:00:00,100,4\n"
                             "2,batch,b,ann,COMPLETED,2026-01-01T00:00:00,100,4\n",
                             "id,user,queue,name,app,runtime,cores,submit\n1,ann,batch,a,R,01:00:00,4,0\n",
                             "JOBID PARTITION SUBMIT RUNTIME CORES\n1 batch 0 100 4\n"}) {
        folder.write("jobs.txt", text);
        EXPECT_EQ(clusterloom("info jobs.txt", folder.path()).status, 0) << text;
    }
}

TEST(JobLogsCli, ASweepShowsWaitsBesideTheRecordedOnes) {
    const std::string sweep = "sweep jobLog/github-jobs.json --scheduler fcfs --vary platform.nodes=";
    nlohmann::json rows = answerBesideCorpus(sweep + "1,2")["rows"];
    EXPECT_EQ(rows[0]["mean(wait)"], 270);
    EXPECT_EQ(rows[1]["mean(wait)"], 0);
    EXPECT_EQ(rows[1]["recordedMeanWait"], 275);
    EXPECT_THAT(besideCorpus(sweep + "1,2").output, ::testing::Not(::testing::HasSubstr("No row comes")));
    EXPECT_THAT(besideCorpus(sweep + "2,3").output, ::testing::HasSubstr("No row comes"));
}

TEST(AnalyzeALog, AnotherSizeOrSchedulerDoesNotChangeWhatTheLogRecorded) {
    const ScratchFolder folder;
    std::string log = "; MaxProcs: 4\n";
    for (int job = 0; job < 201; ++job)  // each takes 100 s, and comes 99 s after the one before
        log += std::to_string(job + 1) + " " + std::to_string(99 * job) + " " + std::to_string(job) +
               " 100 4 -1 -1 4 100 -1 1 1 -1 -1 1 -1 -1 -1\n";
    folder.write("log.swf", log);
    const auto firstLineOf = [&](const std::string& options) {
        const std::string output = clusterloom("analyze log.swf" + options, folder.path()).output;
        return output.substr(0, output.find('\n'));
    };
    EXPECT_TRUE(firstLineOf("").starts_with("The log records a mean wait of 100 s")) << firstLineOf("");
    EXPECT_EQ(firstLineOf(" --nodes 12"), firstLineOf("").insert(firstLineOf("").find('.'), " on its own 4 nodes"));
    EXPECT_EQ(firstLineOf(" --scheduler fifo"), firstLineOf(""));
}

}  // namespace
}  // namespace loom::test

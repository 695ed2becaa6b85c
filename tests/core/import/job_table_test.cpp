// Tables of jobs with a heading, and what SWF says beside its jobs' sizes.
#include <filesystem>

#include <rapidcheck/gtest.h>

#include "core/features/jobs/clusters/recorded_platform.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/readers/table/log_clock.h"
#include "tests/core/import/job_text.h"
#include "tests/support/paths.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

Result<ImportedWorkload> jobTable(const std::string& text, const Assumptions& assume = {}) {
    return imported(kJobTableImporter, text, assume);
}

TEST(JobTable, EverySpellingGivesTheSameJobs) {
    for (const char* text :
         {"job,submit_s,procs,runtime_s\n1,0,4,90\n2,30.5,1,1500\n",
          "Job ID;Arrival (min);CPU cores;Duration in minutes\r\n1;10;4;1,5\r\n;;;\r\n2;630,5 s;1;25\r\nTotal;;5;26,5\r\n",
          "Last month\n\nid\tsubmitTime\tnumProcs\trunTime\n\tms\t-\t(s)\n1\t1772442000000\t4\t90\n2\t1772442030500\t1\t25 min\n",
          "jobid,submitted,ncpus,elapsed time\n1,1772442000,4,0:01:30\n2,1772442030.5,1,0:25:00\n",
          "job,submit,start,end,cores\n1,2026-03-02T09:00:00+01:00,2026-03-02T08:00:00Z,2026-03-02T08:01:30Z,4\n"
          "2,2026-03-02 09:00:30.5 +0100,2026-03-02T08:01:00Z,2026-03-02T08:26:00Z,1\n",
          "job,submit,walltime,slots\n1,3/13/2026 11:59:45 PM,90,4\n2,3/14/26 12:00:15.5 AM,\"1,500.0\",1\n",
          "| Job | Submitted | Run time | Procs |\n|---|---|---|---|\n| 1 | 02-Mar-2026 9:00 | 90 | 4 |\n| 2 | Mon Mar 2 "
          "09:00:30.5 CET 2026 | 1500 | 1 |\n",
          "作业号,提交时间,运行时间(秒),核数\n1,2026年3月2日 09:00:00,90,4\n2,2026/3/2 9:00:30.5,1500,1\n",
          "job_id,workload_name,profile,submission_time,requested_number_of_resources,requested_time,success,final_state,"
          "starting_time,"
          "execution_time,finish_time,waiting_time\n1,w0,p,0,4,-1,1,COMPLETED_SUCCESSFULLY,0,90,90,0\n"
          "3,w0,p,1,9,-1,0,REJECTED,-1,-1,-1,-1\n2,w0,p,30.5,1,2000,1,COMPLETED_SUCCESSFULLY,90,1500,1590,59.5\n",
          "job,task,status,start_time,end_time,submit_time,cores\n1,a,done,0,90,0,4\n2,b,done,100,1600,30.5,1\n",
          "submit,runtime,procs\n0,90,4\n30.5,1500,1\n"})
        EXPECT_EQ(jobsOf(jobTable(text)), "job1@0+90x4 job2@30.5+1500x1") << text;
}

TEST(JobTable, AStartIsNotRecordedAsASubmission) {
    const auto log = jobTable("job,start,end,cores\n1,0,10,1\n2,20,30,1\n");
    ASSERT_EQ(jobsOf(log), "job1@0+10x1 job2@20+10x1");
    EXPECT_TRUE(log->recorded->submit.empty());
}

TEST(JobTable, PlainTimesKeepTheirZeroUnlessTheyAreAnExtract) {
    const auto kept = jobTable("submit,start,runtime\n5,6,10\n20,20,10\n");
    ASSERT_EQ(jobsOf(kept), "job1@5+10x1 job2@20+10x1");
    EXPECT_EQ(kept->recorded->start[0], 6);
    EXPECT_EQ(kept->recorded->makespan, 30);
    const auto extract = jobTable("submit,runtime\n500,10\n520,10\n");
    EXPECT_EQ(jobsOf(extract), "job1@0+10x1 job2@20+10x1");
    EXPECT_TRUE(says(extract->report.read, "times count from the first submission, at 500 s"));
}

TEST(JobTable, TheWidthOfAnExportedJobCountsBeforeTheCoresOfItsParts) {
    EXPECT_EQ(jobsOf(jobTable("submit,runtime,cores,width\n0,10,4,12\n")), "job1@0+10x12");
}

TEST(JobTable, CpuHoursAreNotTheNumberOfCores) {
    EXPECT_EQ(jobsOf(jobTable("submit,runtime,CPU hours\n0,10,7\n")), "job1@0+10x1");
}

TEST(JobTable, FactsOfJobsAndTheirRecord) {
    const auto workload = jobTable(corpusText("jobLog/dates.csv"));
    ASSERT_EQ(jobsOf(workload), "job7@0+90x2*8 job8@1800+3600x3");
    const TaskGraph& graph = *workload->graph;
    const TaskId first(0);
    EXPECT_EQ(graph.estimate(first), 7200);
    EXPECT_EQ(graph.deadline(first), 3600);
    EXPECT_EQ(graph.priority(first), -3);
    EXPECT_EQ(graph.memory(first), 4e9);
    EXPECT_EQ(graph.userName(graph.user(first)), "ann");
    EXPECT_EQ(graph.queueName(graph.queue(TaskId(1))), "long");
    EXPECT_EQ(workload->recorded->start[0], 300);
    EXPECT_EQ(workload->recorded->finish[1], 5400);
    EXPECT_EQ(beginningOf(workload), "2026-03-02 09:00");
    EXPECT_EQ(clusterOf(workload), "star[nodes=2,cores=8]");
    EXPECT_TRUE(workload->spansNodes);
    for (const char* line : {"1 job did not run to an end", "1 line is a total", "1 priority is no number"})
        EXPECT_TRUE(says(workload->warnings, line)) << line;
}

TEST(JobTable, DeadlinesAreMomentsUnlessOneWouldHavePassed) {
    const auto second = [](const char* text, const Assumptions& assume = {}) {
        return jobTable(text, assume)->graph->deadline(TaskId(1));
    };
    EXPECT_EQ(second("submit,runtime,deadline\n10,5,50\n100,5,130\n"), 30);
    EXPECT_EQ(second("submit,runtime,deadline\n10,5,50\n100,5,70\n"), 70);
    EXPECT_EQ(second("submit,runtime,relative deadline (h)\n10,5,1\n100,5,2\n"), 7200);
    EXPECT_EQ(second("submit,runtime,deadline\n2026-03-02,5,1 h\n2026-03-03,5,4 h\n"), 14400);
    Assumptions assume;
    ASSERT_TRUE(readAssumption("deadline=4h", assume));
    EXPECT_EQ(second("submit,runtime,deadline\n10,5,50\n100,5,\n", assume), 14400);
    EXPECT_EQ(second("submit,runtime,deadline\n10,5,\n100,5,130\n", assume), 30);
    EXPECT_FALSE(readAssumption("deadline=0", assume));
}

TEST(JobTable, WhatIsAmbiguousOrWrongIsRefusedWithItsLine) {
    EXPECT_EQ(jobsOf(jobTable("submit,runtime\n01/02/2026,5\n")),
              "2: submit: in '01/02/2026' the day cannot be told from the month; write dates as '2026-03-02'");
    EXPECT_EQ(beginningOf(jobTable("submit,runtime\n01/02/2026,5\n13/02/2026,5\n")), "2026-02-01 00:00");
    EXPECT_TRUE(jobsOf(jobTable("submit,runtime\n2026-02-30,5\n")).starts_with("2: submit: '2026-02-30' is not a date"));
    EXPECT_TRUE(jobsOf(jobTable("submit,runtime\n0,5\n1,long\n")).starts_with("3: runtime: "));
    EXPECT_TRUE(jobsOf(jobTable("submit,runtime\n2026-03-02,5\n17,5\n")).starts_with("3: submit: '17' and the times before it"));
    EXPECT_TRUE(jobsOf(jobTable("submit,runtime\n0,5,5\n")).starts_with("2: the row has more cells"));
    EXPECT_EQ(jobsOf(jobTable("submit,runtime\n")), "there is no job in the file that ran to its end");
}

TEST(JobTable, AWorkbookHasItsDates) {
    const Result<ImportedWorkload> workload = importWorkload(sourcePath("tests/core/import/jobs.xlsx"));
    EXPECT_EQ(jobsOf(workload), "job1@0+90x4 job2@30+1500x1");
    EXPECT_EQ(beginningOf(workload), "2026-03-02 09:00");
}

TEST(JobTable, AWorkbooksFormatsSayWhatIsADateOrATime) {
    const auto read = [](const std::string& name) { return importWorkload(sourcePath("tests/core/import/" + name + ".xlsx")); };
    EXPECT_EQ(jobsOf(read("hours-with-words")), "a@0+5400x1 b@0+1800x1");
    EXPECT_EQ(beginningOf(read("dates-without-year")), "2026-03-02 09:00");
    EXPECT_EQ(jobsOf(read("dates-chinese")), "a@0+60x1 b@86400+60x1");
    EXPECT_EQ(jobsOf(read("dates-milliseconds")), "a@0+0.4x1");
}

TEST(JobTable, TheRecordOfBatsimsEasyFitsItsMachines) {
    LOOM_NEEDS_SHARED("cases/batch/batsim-medium-late.csv");
    const Result<ImportedWorkload> workload = importWorkload((sharedFolder() / "cases/batch/batsim-medium-late.csv").string());
    ASSERT_TRUE(workload) << workload.error().text();
    EXPECT_EQ(workload->recorded->timedTasks(), 801u);
    EXPECT_EQ(workload->graph->estimate(TaskId(1)), 399);
    EXPECT_EQ(clusterOf(workload), "star[nodes=32]");
    EXPECT_TRUE(workload->warnings.empty());
}

RC_GTEST_PROP(LogClock, ReadsWhatTheWallClockWrites, ()) {
    const WallTime time{*rc::gen::inRange<std::int64_t>(0, 4'000'000'000) * 1.0, true};
    LogClock clock;
    const Result<double> seconds = clock.date(formatWallTime(time));
    RC_ASSERT(seconds.ok() && clock.zero()->plus(*seconds) == time);
}

const std::string kTwoSwfJobs =
    "1 3600 5 60 4 -1 -1 4 120 -1 1 7 1 1 2 1 -1 -1\n2 3610 0 60 3 -1 -1 3 -1 -1 1 -1 1 1 -1 5 -1 -1\n";

TEST(Swf, JobsKeepEstimateUserAndQueue) {
    const auto workload = imported(kSwfImporter, kTwoSwfJobs);
    ASSERT_TRUE(workload);
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(graph.estimate(TaskId(0)), 120);
    EXPECT_EQ(graph.estimate(TaskId(1)), 0);
    EXPECT_EQ(graph.userName(graph.user(TaskId(0))), "7");
    EXPECT_EQ(graph.user(TaskId(1)), 0u);
    EXPECT_EQ(graph.queueName(graph.queue(TaskId(0))), "2");
    EXPECT_EQ(graph.queueName(graph.queue(TaskId(1))), "5");  // its partition
    EXPECT_EQ(clusterOf(workload), "star[nodes=7]");
    EXPECT_EQ(platformOfWorkload(*workload)->nodeCount(), 7u);
}

TEST(Swf, BeginsOnTheClustersClockAtTheFirstSubmission) {
    const auto begins = [](const std::string& header) { return beginningOf(imported(kSwfImporter, header + kTwoSwfJobs)); };
    const std::string start = "; UnixStartTime: 749458803\n";
    EXPECT_EQ(begins(""), "none");
    EXPECT_EQ(begins(start), "1993-10-01 08:00:03");
    EXPECT_EQ(begins(start + "; TimeZone: -28800\n; TimeZoneString: ../../../etc/passwd\n"), "1993-10-01 00:00:03");
    EXPECT_EQ(begins(start + "; TimeZone: -28800\n; StartTime: Fri Oct 01 00:00:03 PDT 1993\n"), "1993-10-01 01:00:03");
    if (!std::filesystem::exists("/usr/share/zoneinfo/America/Los_Angeles")) GTEST_SKIP() << "tzdata is not installed";
    EXPECT_EQ(begins(start + "; TimeZone: -28800\n; TimeZoneString: America/Los_Angeles\n"), "1993-10-01 01:00:03");
    EXPECT_EQ(begins(start + "; TimeZoneString: /usr/share/zoneinfo/America/Los_Angeles\n"), "1993-10-01 08:00:03");
}

TEST(Swf, TheHeaderNamesTheCluster) {
    const auto workload = imported(kSwfImporter, "; MaxNodes: 4\n; MaxProcs: 32\n" + kTwoSwfJobs);
    EXPECT_EQ(clusterOf(workload), "star[nodes=4,cores=8]");
    const Result<Platform> pooled = platformOfWorkload(*workload);
    EXPECT_EQ(pooled->nodeCount(), 1u);
    EXPECT_TRUE(says(pooled->warnings(), "the machine of the log is one node with all processors; 'star[nodes=4,cores=8]'"));
    EXPECT_EQ(clusterOf(imported(kSwfImporter, "; MaxNodes: 4\n; MaxProcs: 30\n" + kTwoSwfJobs)), "star[nodes=30]");
    EXPECT_EQ(clusterOf(imported(kSwfImporter, "; MaxProcs: 163840\n" + kTwoSwfJobs)), "star[nodes=81920,cores=2]");
}

}  // namespace
}  // namespace loom::test

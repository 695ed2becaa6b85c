// What a file or an assumption states has an effect, or a warning names it. options_test.py does the same for options.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

TEST(UnusedInputCli, AnAssumptionThatNoTaskNeeds) {
    const ScratchFolder folder;
    folder.write("tasks.csv", "name,duration,cores,output size\na,1 s,1,1 MB\n");
    EXPECT_EQ(clusterloom("run tasks.csv", folder.path()).errors, "");
    for (const char* assumption : {"runtime=5s", "cores=2", "size=1MB"})
        EXPECT_THAT(clusterloom(std::string("run tasks.csv --assume ") + assumption, folder.path()).errors, HasSubstr("not used"))
            << assumption;
}

TEST(UnusedInputCli, EngineSettingsOfAnotherGpu) {
    const ScratchFolder folder;
    folder.write("result.json",
                 R"({"backend": "vllm", "model_id": "llama3-8b", "gpu": "A100", "max_num_seqs": 7, "request_rate": 1,
        "completed": 2, "total_input_tokens": 20, "total_output_tokens": 8, "input_lens": [10, 10], "output_lens": [4, 4]})");
    const std::string run = "run 'llm[requests=result.json]' --platform 'gpu-cluster[gpu=h100]'";
    EXPECT_THAT(clusterloom(run, folder.path()).errors, HasSubstr("[maxNumSeqs=7] were recorded on the GPU a100"));
    EXPECT_THAT(clusterloom(run + " --system 'serving[maxNumSeqs=7]'", folder.path()).errors,
                testing::Not(HasSubstr("maxNumSeqs")));
}

TEST(UnusedInputCli, GpusWithoutWatts) {
    const ScratchFolder folder;
    folder.write("power.json", R"({"nodes": [{"idle": 100, "peak": 350}]})");
    EXPECT_THAT(clusterloom("run chain --platform 'star[gpus=1]' --power power.json", folder.path()).errors,
                HasSubstr("no watts for its GPUs"));
    EXPECT_EQ(clusterloom("run chain --platform star --power power.json", folder.path()).errors, "");
}

TEST(UnusedInputCli, TheThreadsOfADaskWorker) {
    const ScratchFolder folder;
    folder.write("stream.json", R"([
        {"key": "a-1", "worker": "w", "thread": 1, "startstops": [{"action": "compute", "start": 0, "stop": 10}]},
        {"key": "a-2", "worker": "w", "thread": 2, "startstops": [{"action": "compute", "start": 0, "stop": 10}]}])");
    const CommandResult run =
        clusterloom("run stream.json --system dask --set cluster.nodes=1 --measure makespan", folder.path());
    EXPECT_NEAR(std::stod(run.output), 10, 0.1);
}

TEST(UnusedInputCli, SeveralPlatformsForASystem) {
    const std::string errors = clusterloom("compare chain --systems dask,ray --platforms 'star[nodes=2],star[nodes=3]'").errors;
    EXPECT_THAT(errors, HasSubstr("--vary 'platform=star[nodes=2],star[nodes=3]'"));
    EXPECT_EQ(clusterloom("sweep chain --system dask --vary 'platform=star[nodes=2],star[nodes=3]'").status, 0);
}

TEST(UnusedInputCli, TheArgumentsOfAProtocolsOwnWorkload) {
    const CommandResult run = clusterloom("run 'quorum[workload=lin-kv[count=50]]'");
    EXPECT_THAT(run.output, testing::ContainsRegex("count=50.*cas=0"));
    EXPECT_EQ(run.errors, "");
}

}  // namespace
}  // namespace loom::test

// Gateway logs, usage exports and the reports of benchmarks as requests.
#include <gmock/gmock.h>

#include "core/features/serving/model/serving_cluster.h"
#include "core/features/serving/workload/request_file.h"
#include "tests/core/workloads/serving_inputs.h"

namespace loom::test {
namespace {

using testing::Contains;
using testing::HasSubstr;

class RequestLogs : public ServingInputs {};

TEST_F(RequestLogs, EachApiCountsCachedTokensAndThoughtsInItsOwnWay) {
    std::string mixed = "{\"error\": \"timeout\"}\n";
    for (const std::string usage :
         {R"("usage": {"prompt_tokens": 1000, "completion_tokens": 50, "prompt_tokens_details": {"cached_tokens": 320}})",
          R"("usage": {"input_tokens": 1000, "output_tokens": 50, "cached_tokens": 320, "reasoning_tokens": 20})",
          R"("usage": {"input_tokens": 600, "output_tokens": 50, "cache_read_input_tokens": 320, "cache_write_tokens": 80})",
          R"("response": {"usage": {"prompt_tokens": 1000, "completion_tokens": 50, "cache_read_input_tokens": 320}})",
          R"("prompt_tokens": 1000, "completion_tokens": 50, "metadata": "{\"usage\": {\"cached_tokens\": 320}}")",
          R"("input": {"inputTokenCount": 600, "cacheReadInputTokenCount": 320, "cacheWriteInputTokenCount": 80},
              "output": {"outputTokenCount": 50})",
          R"("input": {"inputTokenCount": 600}, "output": {"outputTokenCount": 50,
              "outputBodyJson": {"usage": {"cacheReadInputTokens": 320, "cacheWriteInputTokens": 80}}})",
          R"("input": {"inputTokenCount": 680}, "output": {"outputTokenCount": 50,
              "outputBodyJson": [{"message": {"usage": {"output_tokens": 1, "cache_read_input_tokens": 320}}}]})",
          R"("usage_metadata": {"input_tokens": 1000, "output_tokens": 50, "total_tokens": 1050,
              "input_token_details": {"cache_read": 320}})",
          R"("usageMetadata": {"promptTokenCount": 1000, "candidatesTokenCount": 30, "thoughtsTokenCount": 20,
              "cachedContentTokenCount": 320})"}) {
        text_ = "{\"time\": 0, " + usage + "}\n{\"time\": 1, " + usage + "}\n";
        EXPECT_TRUE(isRequestFile(text_)) << usage;
        EXPECT_EQ(listed("llm[requests=own.txt]"), "0:1000:50 1:1000:50 ") << usage;
        EXPECT_EQ(fact("repeatedPrefixShare"), 0.16) << usage;
        mixed += text_;
    }
    EXPECT_TRUE(isRequestFile(text_ = mixed));
    EXPECT_TRUE(job("llm[requests=own.txt,prefix=0]").prefixIds.empty());
    EXPECT_EQ(std::tuple(fact("requests"), fact("meanPromptTokens"), fact("meanOutputTokens")), std::tuple(20, 1000, 50));
}

TEST_F(RequestLogs, TwoConversationsDoNotShareTheirTokens) {
    text_ = "time,prompt_tokens,cached_tokens,output_tokens\n0,16,0,1\n1,32,0,1\n2,48,16,1\n3,48,32,1\n";
    EXPECT_THAT(job("llm[requests=own.txt]").prefixIds, testing::ElementsAre(0, 1, 2, 0, 3, 4, 1, 2, 5));
}

TEST_F(RequestLogs, OnlyServedRequestsOfTheChosenModelCount) {
    text_ =
        "time,model,prompt_tokens,output_tokens,status,cache_hit,image_tokens,audio_tokens\n"
        "23:59:58,qwen3-32b,9,1,200,False,5,0\n23:59:59,b,8,1,200,,0,0\n00:00:00,qwen3-32b,7,1,429,,0,0\n"
        "00:00:01,qwen3-32b,6,1,200,True,0,0\n00:00:02,qwen3-32b,5,1,200,,0,0\n";
    EXPECT_EQ(listed("llm[requests=own.txt,only=qwen3-32b]"), "0:9:1 4:5:1 ");
    EXPECT_THAT(warnings(), testing::UnorderedElementsAre(HasSubstr("'image_tokens'"), HasSubstr("midnight"), HasSubstr("'429'"),
                                                          HasSubstr("'cache_hit'")));
    EXPECT_THAT(build("llm[requests=own.txt,only=c]").error().text(), HasSubstr("qwen3-32b (4), b (1)"));
}

TEST_F(RequestLogs, AMixedLogNamesItsModelsUnderSeveralKeys) {
    text_ = "time,model,modelId,prompt_tokens,output_tokens\n0,a,,9,1\n1,,a,8,1\n2,,b,7,1\n3,,,6,1\n";
    EXPECT_EQ(listed("llm[requests=own.txt,only=a]"), "0:9:1 1:8:1 ");
    EXPECT_THAT(warnings(), Contains(HasSubstr("without a model")));
}

TEST_F(RequestLogs, NestedSettingsOfPrefixesAreNamed) {
    const auto warningsOf = [&](const std::string& config) {
        text_ = R"({"request_count": {"avg": 8}, "request_throughput": {"avg": 2}, "input_sequence_length": {"avg": 200},
            "output_sequence_length": {"avg": 50}, "input_config": {"concurrency": 4, )" +
                config + "}}";
        RequestFile requests;
        EXPECT_TRUE(readSummaryFile(text_, requests).ok());
        return inEnglish(requests.warnings);
    };
    for (const char* config :
         {R"("input": {"prefix_prompt": {"num": 2}})", R"("input": {"prompt": {"prefix_prompt": {"pool_size": 2}}})",
          R"("datasets": [{"prefix_prompts": {"shared_system_length": 99}}])"})
        EXPECT_THAT(warningsOf(config), Contains(HasSubstr("'prefix_prompt'"))) << config;
    EXPECT_TRUE(warningsOf(R"("input": {"prefix_prompt": {"num": 0, "length": 100}})").empty());
}

TEST_F(RequestLogs, TotalsKeepTheirSumsAndTheirIntervals) {
    EXPECT_TRUE(isRequestFile(*read("usage.json")));
    const ServingJob all = job("llm[requests=usage.json,only=a]");
    ASSERT_EQ(all.requests.size(), 50U);
    EXPECT_LT(all.requests[29].arrival, 60);
    EXPECT_GT(all.requests[30].arrival, 480);
    EXPECT_TRUE(all.recorded.empty());
    EXPECT_EQ(fact("meanPromptTokens"), 1600.2);
    EXPECT_NEAR(fact("repeatedPrefixShare"), 0.49, 0.001);
    EXPECT_THAT(warnings(), Contains(HasSubstr("'has_more'")));
    EXPECT_EQ(job("llm[requests=usage.json,from=9min]").requests.size(), 20U);
    text_ = "minute,requests,input_tokens,output_tokens\n09:00,600,6000,600\n09:01,600,6000,600\n";
    EXPECT_NEAR(job("llm[requests=own.txt]").meanRate(), 10, 0.1);
    text_ =
        "usage_date_utc,usage_input_tokens_no_cache,usage_input_tokens_cache_read,usage_output_tokens\n"
        "2026-03-02 09:00,3000,1000,40\n2026-03-02 09:01,2000,0,20\n";
    EXPECT_THAT(build("llm[requests=own.txt]").error().text(), HasSubstr("without a number of requests"));
    EXPECT_EQ(job("llm[requests=own.txt,prompt=1000]").requests.size(), 6U);
}

TEST_F(RequestLogs, PrintedResultsShareTheirServerButNotTheirLoad) {
    const ServingJob open = job("llm[requests=printed.txt,result=1]");
    EXPECT_DOUBLE_EQ(open.meanRate(), 3);
    EXPECT_EQ(fact("recordedMeanLatency"), 0.25);
    EXPECT_THAT(warnings(), Contains(HasSubstr("'enforce_eager'")));
    EXPECT_THAT(warnings(), Contains(HasSubstr("'dataParallelSize'")));
    const ServingJob closed = job("llm[requests=printed.txt]");
    EXPECT_EQ(closed.name + closed.engine.settings.text(),
              "qwen3-8b[tensorParallelSize=2,maxNumSeqs=64,enablePrefixCaching=false]");
    EXPECT_EQ(std::pair(closed.concurrency, closed.meanRate()), std::pair(4U, 0.0));
    EXPECT_THAT(warnings(), Contains(HasSubstr("speculative")));
}

TEST_F(RequestLogs, AiPerfAndGuideLlmBringTheirLoadAndLatencies) {
    const auto figures = [&] { return std::tuple(fact("requests"), fact("concurrency"), fact("meanPromptTokens")); };
    EXPECT_EQ(job("llm[requests=profile_export.jsonl]").name, "qwen3-8b");
    EXPECT_EQ(figures(), std::tuple(2, 2, 550));
    EXPECT_EQ(fact("recordedMeanTtft"), 0.25);
    EXPECT_EQ(job("llm[requests=profile_export_aiperf.json]").recorded.at(0).endToEnd, 2);
    EXPECT_EQ(figures(), std::tuple(20, 2, 550));
    EXPECT_TRUE(job("llm[requests=guidellm.json,result=1]").engine.hasOnlyMeans);
    EXPECT_EQ(figures(), std::tuple(40, 4, 256.5));
    EXPECT_EQ(job("llm[requests=guidellm.json]").recorded.at(0).endToEnd, 1);
    text_ = "Metric,avg,min\nRequest Latency (ms),2,1\n";
    EXPECT_THAT(build("llm[requests=own.txt]").error().text(), HasSubstr("only the JSON files"));
}

TEST_F(RequestLogs, WhatIsMissingOrUnreadIsNamed) {
    EXPECT_TRUE(isRequestFile(text_ = "start_time,end_time,num_model_requests,input_tokens\n0,60,5,900\n"));
    EXPECT_THAT(build("llm[requests=own.txt]").error().text(), HasSubstr("'output_tokens'"));
    EXPECT_FALSE(isRequestFile("task,start,end,input_tokens\na,0,60,900\n"));
    text_ = R"({"usageMetadata": {"promptTokenCount": 9, "candidatesTokenCount": 3, "toolUsePromptTokenCount": 5000}})";
    job("llm[requests=own.txt]");
    EXPECT_THAT(warnings(), Contains(HasSubstr("'toolUsePromptTokenCount'")));
    text_ =
        "vllm serve m --speculative-config.method mtp\nSuccessful requests: 1\nTotal input tokens: 9\nTotal generated tokens: "
        "9\n";
    job("llm[requests=own.txt]");
    EXPECT_THAT(warnings(), Contains(HasSubstr("'speculative_config'")));
}

TEST_F(RequestLogs, GenAiPerfWithoutStreamingHasNoFirstToken) {
    text_ = R"({"request_latency": {"unit": "ms", "avg": 2000}, "time_to_first_token": {"unit": "ms", "avg": 2000},
        "input_sequence_length": {"avg": 200}, "output_sequence_length": {"avg": 50}, "request_throughput": {"avg": 2},
        "input_config": {"model": ["Qwen/Qwen3-8B"], "concurrency": 4, "request_rate": null, "num_prefix_prompts": 2}})";
    EXPECT_THAT(build("llm[requests=own.txt]").error().text(), HasSubstr("request_count"));
    text_.insert(1, R"("request_count": {"avg": 8}, )");
    const ServingJob summary = job("llm[requests=own.txt]");
    EXPECT_EQ(summary.name, "qwen3-8b");
    EXPECT_EQ(std::pair(summary.recorded.at(0).firstToken, summary.recorded.at(0).endToEnd), std::pair(0.0, 2.0));
    EXPECT_THAT(warnings(), Contains(HasSubstr("'num_prefix_prompts'")));
}

TEST_F(RequestLogs, ARunOfVersion18KeepsItsRequestsAndItsModel) {
    revision_ = ModelRevision::version18;
    text_ = "time,requests,input_tokens,cache_read_tokens,output_tokens\n0,5,100,900,10\n60,5,200,900,20\n";
    EXPECT_EQ(listed("llm[requests=own.txt]"), "0:100:10 60:200:20 ");
    text_ = "started_at,prompt_tokens,output_tokens\n0,100,10\n500,200,20\n";
    EXPECT_LT(job("llm[requests=own.txt]").requests.back().arrival, 10);
    text_ = R"({"input_lens": [1], "output_lens": [1], "gpu": "a100-40gb"})";
    EXPECT_EQ(job("llm[requests=own.txt]").engine.gpu, "a100");
    text_ = R"({"model_type": "llama", "hidden_size": 64, "num_hidden_layers": 1, "num_attention_heads": 1, "vocab_size": 9})";
    EXPECT_TRUE(std::get<LanguageModel>(job("llm[model=own.txt]").model).shape.tied);
}

TEST_F(RequestLogs, NamedModelsGetTheirBlocksAndAGpuThatHoldsTheirRecordedSplit) {
    EXPECT_EQ(std::get<LanguageModel>(job("llm[model=qwen3-235b-a22b,quantization=fp8]").model).precision.expertBlock, 128U);
    text_ = R"({"input_lens": [1], "output_lens": [1], "model": "deepseek-ai/DeepSeek-R1", "tp_size": 8})";
    const Spec system{"serving", {}};
    EXPECT_EQ(clusterForServing(job("llm[requests=own.txt]"), system).text(), "gpu-cluster[gpu=h200,servers=1,gpus=8]");
    EXPECT_EQ(clusterForServing(job("llm[requests=own.txt,model=llama3-70b]"), system).text(), "gpu-cluster[servers=1,gpus=8]");
}

TEST_F(RequestLogs, VariantsOfModelsAndGpusAreToldApart) {
    EXPECT_EQ(job("llm[model=DeepSeek-R1-0528]").name, "deepseek-v3");
    EXPECT_EQ(job("llm[model=DeepSeek-R1-0528-Qwen3-8B]").name, "qwen3-8b");
    EXPECT_EQ(job("llm[model=DeepSeek-R1-Distill-Llama-70B]").name, "llama3-70b");
    EXPECT_FALSE(build("llm[model=DeepSeek-R1-Distill-Qwen-32B]").ok());
    for (const auto& [written, gpu] : {std::pair("8xA100-SXM4-40GB", "a100-40"),
                                       {"H100 80GB PCIe", "h100-pcie"},
                                       {"MI300X", "mi300x"},
                                       {"H100 NVL", "h100"}}) {
        text_ = std::string(R"({"input_lens": [1], "output_lens": [1], "gpu": ")") + written + "\"}";
        EXPECT_EQ(job("llm[requests=own.txt]").engine.gpu, gpu);
    }
    EXPECT_THAT(warnings(), Contains(HasSubstr("variant")));
}

}  // namespace
}  // namespace loom::test

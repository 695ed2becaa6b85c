// The workloads llm and inference: models, quantisation, and requests that are drawn or read.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "core/features/serving/model/serving_cluster.h"
#include "core/features/serving/model/serving_job.h"
#include "core/features/serving/workload/request_file.h"
#include "core/features/training/workload/model_config.h"
#include "core/model/platform/gpu_cluster.h"
#include "tests/core/workloads/serving_inputs.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using testing::Contains;
using testing::HasSubstr;

// The weights are those of the model cards. DeepSeek-V3 caches 512 + 64 numbers in each of 61 layers.
TEST_F(ServingInputs, KnownModelsHaveTheirPublishedSizes) {
    for (const auto& [name, billions, kvBytes] : {std::tuple("llama3-8b", 8.03, 131072),
                                                  {"llama3-70b", 70.6, 327680},
                                                  {"llama3-405b", 405, 516096},
                                                  {"qwen3-8b", 8.2, 147456},
                                                  {"Qwen3-32B", 32.8, 262144},
                                                  {"qwen3-30b-a3b", 30.5, 98304},
                                                  {"qwen3-235b-a22b", 235, 192512},
                                                  {"deepseek-v3", 671, 70272}}) {
        job(std::string("llm[count=1,model=") + name + "]");
        EXPECT_NEAR(fact("transformerWeights") / 1e9, billions, 0.003 * billions) << name;
        EXPECT_EQ(fact("kvBytesPerToken"), kvBytes) << name;
    }
}

TEST_F(ServingInputs, LatentAttentionCachesTheRotaryKeyEvenIfValuesAreAsWideAsKeys) {
    text_ = R"({"num_hidden_layers": 1, "hidden_size": 2048, "num_attention_heads": 20, "vocab_size": 1000,
        "kv_lora_rank": 512, "qk_nope_head_dim": 192, "qk_rope_head_dim": 64, "v_head_dim": 256})";
    job("llm[model=own.txt,count=1]");
    EXPECT_EQ(fact("kvBytesPerToken"), 2 * (512 + 64));
}

// For Qwen3.5-27B, vLLM logs a block of 784 tokens (github.com/vllm-project/vllm/issues/36010).
TEST_F(ServingInputs, LinearAttentionKeepsAStateInPlaceOfTokens) {
    text_ =
        R"({"num_hidden_layers": 64, "hidden_size": 5120, "num_attention_heads": 24, "num_key_value_heads": 4, "head_dim": 256,
        "intermediate_size": 17408, "vocab_size": 248320, "tie_word_embeddings": false, "full_attention_interval": 4,
        "linear_num_key_heads": 16, "linear_num_value_heads": 48, "linear_key_head_dim": 128, "linear_value_head_dim": 128,
        "linear_conv_kernel_dim": 4, "mamba_ssm_dtype": "float32"})";
    const ReplicaSetup setup = *replicaSetupFor({"serving", {}}, job("llm[model=own.txt,count=1]"), {.gpu = *findGpu("h200")});
    EXPECT_THAT(warnings(), testing::IsEmpty());
    EXPECT_NEAR(fact("weightBytes") / 2e9, 27, 0.2);
    EXPECT_EQ(setup.kvBytesPerToken, 16 * 2 * 4 * 256 * 2);
    EXPECT_EQ(setup.settings.cache.blockSize, 784U);
    EXPECT_EQ(setup.settings.cache.stateBlocks, 3U);
}

// Nemotron 3 Super is called 120B-A12B.
TEST_F(ServingInputs, MambaLayersAndLatentExpertsHaveTheirPublishedSize) {
    text_ = R"({"hidden_size": 4096, "num_attention_heads": 32, "num_key_value_heads": 2, "vocab_size": 131072, "n_groups": 8,
        "mamba_num_heads": 128, "mamba_head_dim": 64, "ssm_state_size": 128, "mlp_hidden_act": "relu2", "n_routed_experts": 512,
        "num_experts_per_tok": 22, "moe_intermediate_size": 2688, "moe_latent_size": 1024, "time_step_limit": [0, Infinity],
        "moe_shared_expert_intermediate_size": 5376, "hybrid_override_pattern": "********)" +
            std::string(40, 'M') + std::string(40, 'E') + "\"}";
    job("llm[model=own.txt,count=1]");
    EXPECT_NEAR(fact("transformerWeights") / 1e9, 120, 1);
    EXPECT_NEAR(fact("activeWeights") / 1e9, 12, 0.5);
    EXPECT_EQ(fact("kvBytesPerToken"), 8 * 2 * 2 * 128 * 2);
}

TEST_F(ServingInputs, ADeeplyNestedConfigIsRefused) {
    writeLlama(std::string(200'000, '[') + std::string(200'000, ']'));
    EXPECT_FALSE(build("llm[model=own.txt]").ok());
    EXPECT_FALSE(parseModelConfig(text_).ok());
}

TEST_F(ServingInputs, TheRestOfAModelsNameIsNotIgnored) {
    EXPECT_FALSE(build("llm[model=gpt2-xl]").ok());
    EXPECT_EQ(std::get<LanguageModel>(job("llm[model=llama3-8b-w4a16,count=1]").model).precision.name, "int4");
}

// vLLM's logs report 5.34 to 5.38 GiB for Llama 3 8B in 4 bits, and the model card of gpt-oss-120b a checkpoint of 60.8 GiB.
TEST_F(ServingInputs, QuantisedWeightsHaveTheirPublishedSizes) {
    for (
        const char* config :
        {R"({"quant_method": "awq", "bits": 4, "group_size": 128})", R"({"quant_method": "gptq", "bits": 4, "group_size": 128})",
         R"({"quant_method": "bitsandbytes", "load_in_4bit": true, "bnb_4bit_use_double_quant": true})",
         R"({"config_groups": {"a": {"targets": ["Linear"], "weights": {"num_bits": 4, "group_size": 128, "symmetric": true}}}})"}) {
        EXPECT_FALSE(precision(config).eightBitProducts);
        EXPECT_NEAR(fact("weightBytes") / 0x1p30, 5.36, 0.06) << config;
    }
    job("llm[model=config.json,count=1,prompt=200000,lengths=fixed]");
    EXPECT_NEAR(fact("weightBytes") / 0x1p30, 60.8, 0.2);
    EXPECT_THAT(warnings(), Contains(HasSubstr("context has only 131072")));
}

TEST_F(ServingInputs, QuantisationFollowsTheModulesThatItNames) {
    const ModelPrecision fp8 =
        precision(R"({"quant_method": "fp8", "ignore": ["model.layers.0.self_attn", "model.layers.16.self_attn.q_norm"]})");
    EXPECT_TRUE(fp8.eightBitProducts);
    EXPECT_EQ(std::tuple(fp8.attentionBytes, fp8.feedForwardBytes, fp8.embeddingBytes, fp8.kvBytes), std::tuple(1, 1, 2, 2));
    const ModelPrecision fp4 =
        precision(R"({"quant_algo": "NVFP4", "ignore": ["re:.*self_attn.*"], "kv_cache_scheme": {"num_bits": 8}})");
    EXPECT_EQ(std::tuple(fp4.attentionBytes, fp4.feedForwardBytes, fp4.kvBytes), std::tuple(2, 4.5 / 8, 1));
    EXPECT_EQ(precision(R"({"quant_method": "gptq", "bits": 4, "dynamic": {"-:.*attn.*": {}}})").attentionBytes, 2);
    writeLlama(R"({"quant_method": "aqlm"})");
    EXPECT_EQ(build("llm[model=own.txt]").error().place, "quantization_config");
    EXPECT_TRUE(build("llm[model=own.txt,quantization=int4]").ok());
}

TEST_F(ServingInputs, EveryFormatGivesTheSameRequests) {
    const std::string expected = "0:1200:10 0.5:300:20 2.75:40:5 ";
    for (const std::string name : {"azure.csv", "burstgpt.csv", "mooncake.jsonl", "vllm.json", "guidellm.json"}) {
        EXPECT_TRUE(isRequestFile(*read(name))) << name;
        EXPECT_EQ(listed("llm[requests=" + name + "]"), expected) << name;
    }
    for (
        const char* text :
        {"Monday\n\nOutput tokens;Prompt length;Arrival (ms)\r\n5;40;2750,0\r\n10;1.200;0\r\n20;300;500\r\n",
         R"([{"time_ns": 0, "isl": 1200, "osl": 10}, {"osl": 20, "isl": 300, "time_ns": 5e8}, {"time_ns": 2750000000, "isl": "40", "osl": 5}])"}) {
        text_ = text;
        EXPECT_TRUE(isRequestFile(text));
        EXPECT_EQ(listed("llm[requests=own.txt]"), expected);
    }
    EXPECT_EQ(listed("llm[list=2.75:40:5 0:1200:10 500ms:300:20]"), expected);
    text_ = "arrival\n3\n3.5\n";
    EXPECT_EQ(listed("inference[requests=own.txt]"), "0:1:1 0.5:1:1 ");
    EXPECT_FALSE(isRequestFile("task,duration,parents\nprefill,1,\ndecode,5,prefill\n"));
    EXPECT_FALSE(isRequestFile("task,time,input,output\na,1,2,3\n"));
    EXPECT_FALSE(isRequestFile("submit,runtime,input_tokens,output_tokens\n0,1,2,3\n"));
}

TEST_F(ServingInputs, ATraceIsCutAndScaled) {
    EXPECT_EQ(listed("llm[requests=azure.csv,load=2,count=2]"), "0:1200:10 0.25:300:20 ");
    EXPECT_EQ(listed("llm[requests=azure.csv,from=0.25,duration=1]"), "0.25:300:20 ");
    EXPECT_EQ(listed("llm[requests=azure.csv,rate=0]"), "0:1200:10 0:300:20 0:40:5 ");
    EXPECT_DOUBLE_EQ(job("llm[requests=azure.csv,rate=7,prompt=5]").meanRate(), 7);
    EXPECT_THAT(warnings(), Contains("'prompt' has no effect on these requests"));
    for (const std::string change : {"load=2", "rate=9", "concurrency=1", "from=0.1", "list=0:1:1"})
        EXPECT_TRUE(job("llm[requests=vllm.json," + change + "]").recorded.empty()) << change;
}

TEST_F(ServingInputs, ABlockIsSharedOnlyBehindTheSameBlocks) {
    const ServingJob mooncake = job("llm[requests=mooncake.jsonl]");
    EXPECT_THAT(mooncake.prefixIds, testing::ElementsAre(0, 1, 2, 0, 3));
    EXPECT_EQ(mooncake.prefixBlockTokens, 512U);
    text_ = R"({"timestamp": 0.5, "input_length": 60, "output_length": 1, "hash_ids": [1, 2, 3, 4]})";
    EXPECT_EQ(job("llm[requests=own.txt]").prefixBlockTokens, 16U);
    job("llm[count=100,prompt=1000,lengths=fixed,prefix=500,prefixes=4]");
    EXPECT_DOUBLE_EQ(fact("repeatedPrefixShare"), 0.96 * 0.5);
}

TEST_F(ServingInputs, BenchmarkResultsBringTheirLatenciesAndSettings) {
    const ServingJob vllm = job("llm[requests=vllm.json]");
    EXPECT_EQ(vllm.name + " " + std::get<LanguageModel>(vllm.model).precision.name, "qwen3-8b awq");
    EXPECT_EQ(std::pair(vllm.recorded.at(0).firstToken, vllm.recorded.at(0).endToEnd), std::pair(0.25, 1.0));
    const ServingJob closed = job("llm[requests=sglang.jsonl]");
    EXPECT_TRUE(closed.engine.hasOnlyMeans);
    EXPECT_EQ(std::pair(closed.concurrency, closed.meanRate()), std::pair(8U, 0.0));
    EXPECT_EQ(closed.engine.settings.text(), "[tensorParallelSize=2]");
    EXPECT_EQ(fact("meanPromptTokens"), 100.5);
    EXPECT_THAT(warnings(), Contains(HasSubstr("'pp_size'")));
    EXPECT_DOUBLE_EQ(job("llm[requests=sglang.jsonl,result=1]").meanRate(), 4);
    EXPECT_EQ(fact("recordedMeanLatency"), 0.25);
}

// A gamma distribution of shape k has the squared coefficient of variation 1 / k and the excess kurtosis 6 / k.
TEST_F(ServingInputs, DrawnRequestsHaveTheirMomentsWithinThreeStandardErrors) {
    const double n = 40'000;
    for (const double shape : {0.25, 1.0, 4.0}) {
        const ServingJob drawn = job("llm[count=40000,rate=10,burstiness=" + formatNumber(shape) + "]");
        double squares = 0;
        for (std::size_t i = 1; i < drawn.requests.size(); ++i)
            squares += std::pow(10 * (drawn.requests[i].arrival - drawn.requests[i - 1].arrival) - 1, 2);
        EXPECT_NEAR(drawn.meanRate() / 10, 1, 3 / std::sqrt(n * shape));
        EXPECT_NEAR(squares / n * shape, 1, 3 * std::sqrt((2 + 6 / shape) / n));
        EXPECT_NEAR(fact("meanPromptTokens"), 1024, 3 * 512 / std::sqrt(n));
        EXPECT_EQ(drawn.poissonRate.has_value(), shape == 1);
    }
    const ServingJob wave = job("inference[rate=100,duration=400,swing=0.8]");
    const auto early = std::ranges::count_if(wave.requests, [](const ServingRequest& request) { return request.arrival < 100; });
    const double expected = n * (0.25 - 0.8 / (2 * M_PI));
    EXPECT_NEAR(static_cast<double>(early), expected, 3 * std::sqrt(expected));
    EXPECT_EQ(job("llm[concurrency=8]").meanRate(), 0);
}

TEST_F(ServingInputs, AnErrorNamesItsPlace) {
    for (const auto& [text, error] :
         {std::pair("time,prompt,output\n0,1,1\n1,2.5,1\n", "own.txt:3: prompt: must be a whole"),
          {"time,prompt,output\n,1,1\n", "own.txt:2: time: the request has no arrival"},
          {"date,time,prompt,output\n2026-01-01,23:00:00,1,1\n2026-01-02,01:00:00,1,1\n", "own.txt:3: date: "},
          {"{\"prompt\": 1, \"output\": 1}\n\n{\"prompt\": \"hello\", \"output\": 1}", "own.txt:3: prompt: "},
          {"{\"prompt\": 1, \"output\": 1}\n{\"prompt\": 1, ", "own.txt:2:"},
          {"time,requests,prompt,output\n0,2,4,4\n60,,4,4\n", "own.txt:3: requests: the row has tokens"},
          {"a,b\n1,2\n", "own.txt:1: requests need columns"},
          {R"({"input_lens": [1, 2], "output_lens": [1]})", "output_lens: must have as many"}}) {
        text_ = text;
        EXPECT_THAT(build("llm[requests=own.txt]").error().text(), HasSubstr(error));
    }
    for (const auto& [spec, error] : {std::pair("llm[model=lama]", "llama3-70b"),
                                      {"llm[requests=500]", "'count'"},
                                      {"llm[list=1:2]", "not '1:2'"},
                                      {"llm[prefix=2000]", "less than 'prompt'"},
                                      {"llm[rate=1e6,duration=1h]", "more than"},
                                      {"llm[requests=azure.csv,from=1h]", "no request"}})
        EXPECT_THAT(build(spec).error().text(), HasSubstr(error));
}

TEST_F(ServingInputs, TheAzureHourAndARecordedRunAreReadWhole) {
    LOOM_NEEDS_SHARED("cases/serving");
    folder_ = sharedFolder() / "cases/serving";
    EXPECT_EQ(job("llm[requests=azure-code-2023.csv]").requests.size(), 8819U);
    EXPECT_NEAR(fact("meanPromptTokens"), 2047.848, 0.001);
    EXPECT_NEAR(fact("meanOutputTokens"), 27.883, 0.001);
    EXPECT_NEAR(fact("requestsPerSecond"), 2.567, 0.002);
    const std::string run = "llm[requests=vllm/RTX4090-Llama-3.1-8B.requests.jsonl";
    const ServingJob recorded = job(run + "]");
    EXPECT_EQ(recorded.engine.gpu, "rtx4090");
    EXPECT_THAT(recorded.engine.settings.text(), HasSubstr("numGpuBlocks=2588"));
    EXPECT_NEAR(recorded.recorded.at(0).firstToken, 27537.350135653 - 27536.660701067, 1e-9);
    EXPECT_THAT(warnings(), testing::IsEmpty());
    for (const char* change : {",quantization=fp8]", ",model=qwen3-8b]"})
        EXPECT_EQ(job(run + change).engine.settings.find("numGpuBlocks"), nullptr);
}

TEST_F(ServingInputs, ALabelThatNamesAnInferenceGpuDoesNotTurnAHostIntoOne) {
    EXPECT_FALSE(isGpuNode({.name = "host", .speed = 1e9, .labels = {"t4"}}));
    EXPECT_TRUE(isGpuNode(gpuClusterPlatform(*gpuClusterOf(*parseSpec("gpu-cluster[gpu=t4,speed=1e12]")), "")->node(NodeId(0))));
}

}  // namespace
}  // namespace loom::test

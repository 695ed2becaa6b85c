// A fixture that builds the workloads llm and inference from a text or from the fuzzer's corpus.
#pragma once

#include <gtest/gtest.h>

#include <stdexcept>

#include "core/base/file.h"
#include "core/features/serving/model/serving_job.h"
#include "core/workloads/registry.h"
#include "tests/support/shared_data.h"

namespace loom::test {

class ServingInputs : public testing::Test {
protected:
    // "own.txt" holds `text_`, and other files lie in `folder_`.
    [[nodiscard]] Result<std::string> read(const std::string& path) const {
        return path == "own.txt" ? text_ : readWholeFile((folder_ / path).string(), 1 << 24);
    }
    [[nodiscard]] Result<SystemJob> build(const std::string& spec) const {
        return buildJob(*parseSpec(spec), {1, [this](const std::string& path) { return read(path); }, revision_});
    }
    ServingJob job(const std::string& spec) {
        made_ = *build(spec);
        return **made_.get<ServingJob>();
    }
    // Of the last job.
    [[nodiscard]] double fact(const std::string& name) const {
        for (const auto& [key, value] : made_.facts)
            if (key == name) return value;
        throw std::out_of_range(name);
    }
    [[nodiscard]] std::vector<std::string> warnings() const { return inEnglish(made_.warnings); }
    std::string listed(const std::string& spec) {
        std::string text;
        for (const ServingRequest& request : job(spec).requests)
            text += formatNumber(request.arrival) + ":" + std::to_string(request.promptTokens) + ":" +
                    std::to_string(request.outputTokens) + " ";
        return text;
    }
    void writeLlama(const std::string& quantization) {
        text_ =
            R"({"text_config": {"num_hidden_layers": 32, "hidden_size": 4096, "num_attention_heads": 32, "num_key_value_heads": 8,
            "intermediate_size": 14336, "vocab_size": 128256, "hidden_act": "silu", "tie_word_embeddings": false},
            "quantization_config": )" +
            quantization + "}";
    }
    ModelPrecision precision(const std::string& quantization) {
        writeLlama(quantization);
        return std::get<LanguageModel>(job("llm[model=own.txt,count=1]").model).precision;
    }

    std::filesystem::path folder_ = sourceFolder() / "tests/fuzz/corpus/serving";
    std::string text_;
    ModelRevision revision_ = ModelRevision::current;
    SystemJob made_;
};

}  // namespace loom::test

// The keys of newer models are restated as those of a plain transformer with the same weights. The sizes of recurrent states are
// those of vLLM's model_executor/layers/mamba/mamba_utils.py.
#include "core/features/serving/workload/served_config.h"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/training/model/transformer.h"

namespace loom {

namespace {

// The value of the first of the keys that holds a size, or 0.
double configSize(const nlohmann::json& keys, std::initializer_list<const char*> names) {
    for (const char* name : names)
        if (keys.contains(name) && keys[name].is_number_unsigned() && keys[name] <= 1 << 24) return keys[name].get<double>();
    return 0;
}

std::string configWords(const nlohmann::json& keys, std::initializer_list<const char*> names) {
    std::string all;
    for (const char* name : names)
        if (keys.contains(name) && keys[name].is_string()) all += keys[name].get<std::string>();
    return all;
}

// A letter for each layer, as Nemotron-H writes them: M is recurrent, * attention, E experts and - a dense block. ? is any other.
std::string layerPatternOf(const nlohmann::json& keys) {
    std::string pattern = configWords(keys, {"hybrid_override_pattern"});
    for (const char* name : {"layers_block_type", "layer_types"}) {
        if (!pattern.empty() || !keys.contains(name) || !keys[name].is_array()) continue;
        for (const nlohmann::json& type : keys[name]) {
            pattern += '?';
            for (const auto& [words, letter] : {std::pair(" mamba linear_attention ", 'M'),
                                                {" attention full_attention ", '*'},
                                                {" moe ", 'E'},
                                                {" mlp ", '-'}})
                if (type.is_string() && isListedWord(type.get<std::string>(), words)) pattern.back() = letter;
        }
    }
    if (!pattern.empty()) return pattern;
    const double layers = configSize(keys, {"num_hidden_layers"}), interval = configSize(keys, {"full_attention_interval"});
    pattern.assign(interval > 0 ? static_cast<std::size_t>(layers / interval) : 0, '*');
    if (keys.contains("linear_attn_config") && keys["linear_attn_config"].contains("full_attn_layers"))
        pattern.assign(keys["linear_attn_config"]["full_attn_layers"].size(), '*');
    pattern.resize(static_cast<std::size_t>(layers), 'M');
    return pattern;
}

// A layer of Gated DeltaNet, Kimi Delta Attention or Mamba-2, which keeps a matrix of `values` × `stateWidth` numbers and the
// last inputs of a short convolution.
struct RecurrentLayer {
    double values = 0, keys = 0;  // widths of all heads together
    double stateWidth = 0, kernel = 0, stateNumberBytes = 4;
    bool hasWideGate = true;

    [[nodiscard]] double weights(double width) const { return width * (2 * keys + (hasWideGate ? 3 : 2) * values); }
    [[nodiscard]] double stateBytes() const {
        return stateNumberBytes * values * stateWidth + 2 * (2 * keys + values) * std::max(0.0, kernel - 1);
    }
};

RecurrentLayer recurrentLayerOf(const nlohmann::json& keys) {
    if (const auto kimi = keys.find("linear_attn_config"); kimi != keys.end()) {
        const double head = configSize(*kimi, {"head_dim"}), all = head * configSize(*kimi, {"num_heads"});
        return {all, all, head, configSize(*kimi, {"short_conv_kernel_size"}), 4, false};
    }
    const double state = configSize(keys, {"linear_key_head_dim", "ssm_state_size", "mamba_d_state"});
    return {configSize(keys, {"linear_num_value_heads", "mamba_num_heads", "mamba_n_heads"}) *
                configSize(keys, {"linear_value_head_dim", "mamba_head_dim", "mamba_d_head"}),
            state * configSize(keys, {"linear_num_key_heads", "n_groups", "mamba_n_groups"}), state,
            configSize(keys, {"linear_conv_kernel_dim", "conv_kernel", "mamba_d_conv"}),
            configWords(keys, {"mamba_ssm_dtype", "mamba_ssm_cache_dtype"}).starts_with("float32") ? 4.0 : 2.0};
}

// Removes the keys that it has understood, so that only the others are warned of.
HybridLayers takeHybridLayers(nlohmann::json& keys) {
    const std::string pattern = layerPatternOf(keys);
    const auto count = [&](char letter) { return static_cast<std::uint32_t>(ranges::count(pattern, letter)); };
    const RecurrentLayer layer = recurrentLayerOf(keys);
    if (count('*') == 0 || count('M') == 0 || count('?') > 0 || layer.values * layer.stateWidth == 0) return {};
    if (count('E') + count('-') > 0) {
        keys["num_hidden_layers"] = count('E') + count('-');
        keys["first_k_dense_replace"] = count('-');
    }
    for (const char* name : {"hybrid_override_pattern", "layers_block_type", "layer_types", "full_attention_interval",
                             "linear_attn_config", "mamba_d_state"})
        keys.erase(name);
    const double width = configSize(keys, {"hidden_size"});
    // Qwen's hybrid models gate the output of attention with a second projection of the queries.
    const double gate = keys.contains("linear_key_head_dim")
                            ? width * configSize(keys, {"num_attention_heads"}) * configSize(keys, {"head_dim"})
                            : 0;
    return {count('*'), count('M'), count('M') * layer.weights(width) + count('*') * gate, count('M') * layer.stateBytes()};
}

void restateFeedForward(nlohmann::json& keys) {
    // Assumed: a model with grouped queries has a gate, unless it names an activation such as GELU or ReLU.
    const std::string activation =
        lowerCase(configWords(keys, {"hidden_act", "hidden_activation", "activation_function", "mlp_hidden_act"}));
    keys["hidden_act"] =
        keys.contains("num_key_value_heads") && activation.find("elu") == std::string::npos ? "silu" : activation;
    const double expert = configSize(keys, {"moe_intermediate_size"}), width = configSize(keys, {"hidden_size"});
    if (expert == 0 || width == 0) return;
    keys.emplace("intermediate_size", expert);
    double shared =
        configSize(keys, {"moe_shared_expert_intermediate_size", "share_expert_dim", "shared_expert_intermediate_size"});
    if (keys["enable_moe_block"] == true) shared = configSize(keys, {"intermediate_size"});  // Gemma 4 keeps its dense block
    // Experts in a latent space equal narrower ones, and the projections to and from that space are shared.
    if (const double latent = configSize(keys, {"moe_latent_size", "routed_expert_hidden_size"}); latent > 0) {
        keys["moe_intermediate_size"] = std::ceil(expert * latent / width);
        shared = std::max(shared, expert * configSize(keys, {"n_shared_experts", "num_shared_experts"})) + latent;
    }
    if (shared > 0) keys["shared_expert_intermediate_size"] = shared;
    for (const char* name : {"moe_shared_expert_intermediate_size", "share_expert_dim", "enable_moe_block", "moe_latent_size",
                             "routed_expert_hidden_size", "n_shared_experts", "num_shared_experts"})
        if (shared > 0) keys.erase(name);
}

}  // namespace

Result<ServedConfig> parseServedConfig(std::string_view text, ModelRevision revision) {
    nlohmann::json whole = nlohmann::json::parse(text, nullptr, false);
    if (!whole.is_object()) return failure("this is not the config.json of a model");
    for (const char* name : {"llm_config", "language_config"})
        if (whole[name].is_object()) whole["text_config"].swap(whole[name]);
    nlohmann::json& keys = whole["text_config"].is_object() ? whole["text_config"] : whole;
    const HybridLayers hybrid = takeHybridLayers(keys);
    restateFeedForward(keys);
    whole.erase("quantization_config");  // the precision is read separately
    Result<ModelConfig> plain = parseModelConfig(whole.dump(), revision);
    if (!plain) return plain.error();
    if (const Status sound = checkTransformer(plain->shape); !sound) return sound.error();
    if (nlohmann::json& types = keys["attn_type_list"]; ranges::count(types, 0) == 0) types = nullptr;  // 0 is linear
    for (const char* name : {"attention_chunk_size", "index_topk", "compress_ratios", "global_head_dim", "num_kv_shared_layers",
                             "hybrid_layer_pattern", "linear_attn_config", "full_attention_interval", "layers_block_type",
                             "attn_type_list", "full_attn_idxs", "cross_attention_layers"})
        if (!keys[name].is_null() && keys[name] != 0)
            plain->warnings.push_back(
                Message("'%1' is not modelled, so the KV cache and the time of attention may be wrong", {name}));
    return ServedConfig{std::move(*plain), hybrid, static_cast<std::uint32_t>(configSize(keys, {"qk_rope_head_dim"}))};
}

}  // namespace loom

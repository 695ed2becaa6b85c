// Keys and defaults are those of src/transformers/models/*/configuration_*.py in huggingface/transformers.
#include "core/features/training/workload/model_config.h"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/io/text/json_fault.h"
#include "core/io/text/json_value.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr double kLargestOfConfig = 1 << 24;

// DBRX and MPT keep some keys in objects of their own. A "text_config" leaves out the defaults of its class.
nlohmann::json keysOfLanguageModel(const nlohmann::json& whole) {
    nlohmann::json keys = whole.contains("text_config") && whole["text_config"].is_object() ? whole["text_config"] : whole;
    for (const char* part : {"ffn_config", "attn_config"})
        if (keys.contains(part) && keys[part].is_object()) {
            const nlohmann::json inner = keys[part];
            keys.erase(part);
            keys.insert(inner.begin(), inner.end());
        }
    if (keys.value("model_type", nlohmann::json()) == "gemma3_text") {
        const nlohmann::json defaults{{"vocab_size", 262208},
                                      {"head_dim", 256},
                                      {"num_attention_heads", 8},
                                      {"num_key_value_heads", 4},
                                      {"sliding_window_pattern", 6}};
        keys.insert(defaults.begin(), defaults.end());
    }
    return keys;
}

class ModelConfigReader {
public:
    explicit ModelConfigReader(const nlohmann::json& whole) : whole_(whole), json_(keysOfLanguageModel(whole)) {}

    Result<ModelConfig> read(ModelRevision revision) {
        if (isSet("is_encoder_decoder")) return failureAt("is_encoder_decoder", "only models without an encoder are modelled");
        config_.name = type_.empty() ? "transformer" : type_.substr(0, 60);
        shape_.layers = required({"num_hidden_layers", "n_layer", "n_layers", "num_layers"});
        shape_.width = required({"hidden_size", "n_embd", "n_embed", "d_model"});
        shape_.heads = required({"num_attention_heads", "n_head", "n_heads"});
        shape_.vocabulary = required({"vocab_size", "padded_vocab_size"});
        shape_.sequence = size({"max_position_embeddings", "n_positions", "max_seq_len", "seq_length"});
        // An absent key has the default of the model's class. The general one is true, and these families override it.
        constexpr const char* kUntied[]{"llama", "mistral", "mixtral", "qwen",     "deepseek",
                                        "phi",   "glm",     "gpt_oss", "gpt_neox", "olmo"};
        const bool isUsuallyTied = revision <= ModelRevision::wholeCores ||
                                   ranges::none_of(kUntied, [&](const char* family) { return type_.starts_with(family); });
        shape_.tied =
            json_.value("tie_word_embeddings", whole_.value("tie_word_embeddings", nlohmann::json(isUsuallyTied))) == true;
        readAttention();
        readFeedForward();
        readExperts();
        readLayerTypes();
        for (const char* key : {"vision_config", "audio_config", "num_nextn_predict_layers"})
            if (const auto found = whole_.find(key); found != whole_.end() && !found->is_null() && *found != 0)
                config_.warnings.push_back(Message("what '%1' describes is left out of the model", {key}));
        if (whole_.contains("quantization_config") && whole_["quantization_config"].is_object())
            config_.warnings.push_back(
                Message("training ignores 'quantization_config'%hint{; to serve the model, give plan a --rate or write "
                        "'llm[model=FILE]'}"));
        warnOfUnreadKeys();
        if (error_) return *error_;
        return std::move(config_);
    }

private:
    [[nodiscard]] bool isSet(const char* key) const { return json_.contains(key) && json_[key] == true; }
    [[nodiscard]] std::string word(const char* key) const {
        return json_.contains(key) && json_[key].is_string() ? json_[key].get<std::string>() : std::string();
    }

    // The value of the first key that is present, or 0.
    std::uint32_t size(std::initializer_list<const char*> keys) {
        read_.insert(keys.begin(), keys.end());
        for (const char* key : keys) {
            if (!json_.contains(key) || json_[key].is_null()) continue;
            const double value = json_[key].is_number() ? json_[key].get<double>() : -1;
            if (value >= 0 && value <= kLargestOfConfig && value == std::floor(value)) return static_cast<std::uint32_t>(value);
            if (!error_) error_ = failureAt(key, "must be a whole number from 0 to 16777216");
        }
        return 0;
    }
    std::uint32_t required(std::initializer_list<const char*> keys) {
        const std::uint32_t value = size(keys);
        if (value == 0 && !error_) error_ = failureAt(*keys.begin(), "is missing, so the shape of the model is not known");
        return std::max(value, 1U);
    }

    void readAttention() {
        shape_.keyHeads = size({"num_key_value_heads", "multi_query_group_num", "kv_n_heads"});
        if (isSet("new_decoder_architecture")) shape_.keyHeads = size({"num_kv_heads"});
        if (shape_.keyHeads == 0) shape_.keyHeads = isSet("multi_query") ? 1 : shape_.heads;
        shape_.headWidth = size({"head_dim", "kv_channels"});
        shape_.keyValueRank = size({"kv_lora_rank"});
        if (shape_.keyValueRank == 0) return;
        shape_.queryRank = size({"q_lora_rank"});
        shape_.headWidth = required({"qk_nope_head_dim"}) + size({"qk_rope_head_dim"});
        shape_.valueHeadWidth = required({"v_head_dim"});
    }

    void readFeedForward() {
        shape_.feedForward = size({"intermediate_size", "n_inner", "ffn_dim", "ffn_hidden_size", "ff_intermediate_size"});
        if (type_ == "qwen") shape_.feedForward /= 2;  // it states the gate and the block together
        if (shape_.feedForward == 0) {
            const std::uint32_t ratio = size({"expansion_ratio"});
            if (ratio == 0)
                config_.warnings.push_back(
                    Message("no key states the width of the feed-forward block; four times the model's is assumed"));
            shape_.feedForward = std::min(ratio > 0 ? ratio : 4, 64U) * shape_.width;
        }
        // No key states the gate. The models that have none use GELU or ReLU, and of those with GELU only Gemma has one.
        const std::string activation = word("hidden_act") + word("hidden_activation") + word("activation_function");
        shape_.gated = activation.find("silu") != std::string::npos || activation.find("swi") != std::string::npos ||
                       activation.find("glu") != std::string::npos || type_.starts_with("gemma") || type_ == "chatglm" ||
                       type_ == "dbrx" || type_ == "qwen" || activation == "gegelu";
        if (activation.empty() && !shape_.gated)
            config_.warnings.push_back(
                Message("no key names the activation function; the feed-forward block is taken to have no gate"));
    }

    void readExperts() {
        const std::uint32_t experts = size({"num_local_experts", "n_routed_experts", "num_experts", "moe_num_experts"});
        if (experts < 2) return;
        shape_.experts = experts;
        shape_.expertsPerToken = required(
            {"num_experts_per_tok", "experts_per_token", "moe_k", "moe_top_k", "top_k_experts", "num_experts_per_token"});
        const std::uint32_t ofLlama4 = size({"intermediate_size_mlp"}), dense = ofLlama4 > 0 ? ofLlama4 : shape_.feedForward;
        if (const std::uint32_t ofExpert = size({"moe_intermediate_size"}); ofExpert > 0) shape_.feedForward = ofExpert;
        // One wide shared expert equals several of the routed experts' width.
        const std::uint32_t shared = size({"shared_expert_intermediate_size", "shared_intermediate_size"});
        shape_.sharedExperts = shared > 0     ? (shared + shape_.feedForward / 2) / shape_.feedForward
                               : ofLlama4 > 0 ? 1
                                              : size({"n_shared_experts", "num_shared_experts", "moe_num_shared_experts"});
        const std::uint32_t step =
            std::max(1U, size({"decoder_sparse_step", "interleave_moe_layer_step", "expert_layer_period"}));
        const std::size_t listed = json_.contains("mlp_only_layers") ? json_["mlp_only_layers"].size() : 0;
        shape_.denseLayers = size({"first_k_dense_replace", "moe_layer_start_index"}) + static_cast<std::uint32_t>(listed) +
                             shape_.layers - shape_.layers / step;
        if (shape_.denseLayers > 0) shape_.denseFeedForward = dense;
    }

    void readLayerTypes() {
        const bool unused = json_.contains("use_sliding_window") && !isSet("use_sliding_window");
        shape_.slidingWindow = unused ? 0 : size({"sliding_window"});
        // Gemma 2 alternates, and later models state how often a layer attends to everything.
        const bool hasPeriod = json_.contains("sliding_window_pattern") && json_["sliding_window_pattern"].is_number();
        const std::uint32_t period = type_ == "gemma2" ? 2 : hasPeriod ? size({"sliding_window_pattern"}) : 0;
        shape_.slidingLayers = shape_.layers - (period > 0 ? shape_.layers / period : 0);
        bool others = json_.contains("hybrid_override_pattern") || json_.contains("mamba_d_state");
        if (json_.contains("layer_types") && json_["layer_types"].is_array()) {
            const nlohmann::json& types = json_["layer_types"];
            shape_.slidingLayers = static_cast<std::uint32_t>(ranges::count(types, "sliding_attention"));
            others = others || ranges::count(types, "full_attention") + shape_.slidingLayers < std::ssize(types);
        }
        if (shape_.slidingWindow == 0 || shape_.slidingLayers == 0) shape_.slidingWindow = shape_.slidingLayers = 0;
        if (others)
            config_.warnings.push_back(Message("layers of other kinds, such as linear attention, count as full attention"));
    }

    // Weights of losses, dropouts and switches that are off change no size.
    void warnOfUnreadKeys() {
        for (const auto& [key, value] : json_.items()) {
            const auto has = [&name = key](const char* part) { return name.find(part) != std::string::npos; };
            const bool sizes = value == true || (value.is_number_integer() && value > 1) || (value.is_array() && !value.empty());
            if (sizes && !read_.contains(key) && !has("bias") &&
                (has("expert") || has("moe") || has("ffn") || has("block_config")))
                config_.warnings.push_back(Message("what '%1' describes is left out of the model", {key.substr(0, 60)}));
        }
    }

    const nlohmann::json& whole_;
    const nlohmann::json json_;
    std::set<std::string> read_;
    const std::string type_ = word("model_type");
    ModelConfig config_;
    Transformer& shape_ = config_.shape;
    std::optional<Error> error_;
};

}  // namespace

bool isModelConfig(std::string_view text) {
    return !firstTopLevelKey(text, {"model_type", "architectures", "num_hidden_layers"}).empty();
}

Result<ModelConfig> parseModelConfig(std::string_view text, ModelRevision revision) {
    if (const std::optional<Error> fault = grammarFault(text)) return *fault;
    // Copying a JSON value takes a frame of the stack for each level.
    JsonPicker picker({}, 64);
    if (picker.read(text.substr(std::min(text.find('{'), text.size())), true) == JsonPicker::Outcome::wrong)
        return failure(picker.cause());
    const nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
    if (!json.is_object()) return failure("this is not the config.json of a model");
    return ModelConfigReader(json).read(revision);
}

}  // namespace loom

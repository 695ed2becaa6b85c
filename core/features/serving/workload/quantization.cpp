#include "core/features/serving/workload/quantization.h"

#include <algorithm>

#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"

namespace loom {

namespace {

struct WeightFormat {
    std::string_view name = "none";
    double bits = 16;  // per weight, with its share of the scales
    bool quantisesActivations = false;
    bool isInteger = true;
};

// A group of 128 integers has a 16-bit scale and a zero point. MX formats have an 8-bit scale for 32 weights, and NVFP4 for 16.
constexpr double kGroupedInt4Bits = 4 + 20.0 / 128;
constexpr WeightFormat kWeightFormats[]{{},
                                        {"fp8", 8, true, false},
                                        {"int8", 8, true},
                                        {"int4", kGroupedInt4Bits},
                                        {"awq", kGroupedInt4Bits},
                                        {"gptq", kGroupedInt4Bits},
                                        {"mxfp4", 4.25, false, false},
                                        {"nvfp4", 4.5, true, false}};

// Also knows names such as "fbgemm_fp8" and "W4A16_NVFP4".
std::optional<WeightFormat> weightFormatNamed(std::string_view written) {
    const std::string name = lowerCase(written);
    for (WeightFormat format : kWeightFormats) {
        if (name.find("a16") != std::string::npos) format.quantisesActivations = false;
        if (name.find(format.name) != std::string::npos) return format;
    }
    return std::nullopt;
}

// `config` is a whole configuration, one of its `config_groups` or one of its `quantized_layers`.
std::optional<WeightFormat> weightFormatOf(const JsonValue& config) {
    // bitsandbytes: Dettmers et al., QLoRA, 2023, section 3.
    if (config["load_in_4bit"].isTrue()) return WeightFormat{.bits = config["bnb_4bit_use_double_quant"].isTrue() ? 4.127 : 4.5};
    if (config["load_in_8bit"].isTrue()) return WeightFormat{.bits = 8};
    const JsonValue weights = config["weights"] ? config["weights"] : config;
    for (const char* key : {"num_bits", "bits", "w_bit"}) {
        const double bits = weights[key].number().value_or(0), group = weights["group_size"].number().value_or(0);
        if (bits < 1 || bits > 16) continue;
        const double perGroup = weights["type"].text() == "float" ? 8 : weights["symmetric"].isTrue() ? 16 : 16 + bits;
        return WeightFormat{.bits = bits + (group >= 1 ? perGroup / group : 0),
                            .quantisesActivations = config["input_activations"]["num_bits"].number().value_or(16) <= 8,
                            .isInteger = weights["type"].text() != "float"};
    }
    return weightFormatNamed(config[config["quant_algo"] ? "quant_algo" : "quant_method"].text());
}

// Applies a format to what a module's name or pattern covers. The middle layer stands for all, its queries for its attention, and
// its routed experts or its last projection for its feed-forward block.
void quantiseModule(const std::string& pattern, const WeightFormat& format, std::uint32_t layers, ModelPrecision& precision) {
    std::string name = " ";
    for (const std::string& word : wordsOfTitle(pattern, {"_.:*$^\\+", ""})) {
        if (word == std::to_string(layers / 2) || isListedWord(word, " re d model language layers backbone ")) continue;
        name += word;
    }
    const auto isAmong = [&](std::string_view list) { return list.find(name + " ") != std::string_view::npos; };
    if (isAmong(" linear attn selfattn linearattn attention qproj selfattnqproj selfattnqbproj linearattninprojqkv "))
        precision.attentionBytes = format.bits / 8;
    const bool isQuantised = format.bits < 16;
    if (isQuantised && (isAmong(" linear mlp downproj mlpdownproj ") ||
                        (name.find("experts") != std::string::npos && name.find("shared") == std::string::npos))) {
        precision.feedForwardBytes = format.bits / 8;
        precision.eightBitProducts = format.quantisesActivations;
        precision.integerWeights = format.isInteger;
    }
}

// vLLM halves the groups of AWQ's and GPTQ's experts down to 32 weights (layers/quantization/moe_wna16.py).
constexpr std::uint32_t kLeastExpertGroup = 32;

// `config` is as for weightFormatOf.
void readScaleBlocks(const JsonValue& config, ModelPrecision& precision) {
    const auto take = [&](const JsonValue& value, std::uint32_t ofExperts) {
        const auto width = static_cast<std::uint32_t>(std::clamp(value.number().value_or(1), 1.0, 65536.0));
        precision.block = std::max(precision.block, width);
        precision.expertBlock = std::max(precision.expertBlock, std::min(width, ofExperts));
    };
    for (const JsonValue& sides : {config["weight_block_size"], config["weights"]["block_structure"]})
        sides.each([&](const JsonValue& side) { take(side, UINT32_MAX); });
    take(config["weights"]["group_size"], UINT32_MAX);
    for (const char* key : {"group_size", "q_group_size"}) take(config[key], kLeastExpertGroup);
}

}  // namespace

std::vector<std::string> quantizationNames() {
    std::vector<std::string> names;
    for (const WeightFormat& format : kWeightFormats) names.emplace_back(format.name);
    return names;
}

ModelPrecision precisionOfScheme(std::string_view name) {
    const WeightFormat format = weightFormatNamed(name).value_or(WeightFormat());
    ModelPrecision precision;
    if (format.bits < 16) precision.name = format.name;
    quantiseModule("Linear", format, 0, precision);
    if (format.bits == kGroupedInt4Bits) {
        precision.block = 128;
        precision.expertBlock = kLeastExpertGroup;
    }
    return precision;
}

std::optional<ModelPrecision> precisionOfConfig(const JsonValue& config, std::uint32_t layers) {
    ModelPrecision precision;
    const auto quantise = [&](const std::string& modules, const JsonValue& scheme) {
        readScaleBlocks(scheme, precision);
        if (const std::optional<WeightFormat> format = weightFormatOf(scheme))
            quantiseModule(modules, *format, layers, precision);
    };
    quantise("Linear", config);
    config["config_groups"].eachMember([&](const JsonValue& group) {
        if (!group["targets"]) quantise("Linear", group);
        group["targets"].each([&](const JsonValue& target) { quantise(target.text(), group); });
    });
    config["quantized_layers"].eachMember([&](const JsonValue& layer) { quantise(layer.key(), layer); });
    for (const char* key : {"ignore", "ignored_layers", "exclude_modules", "modules_to_not_convert", "llm_int8_skip_modules"})
        config[key].each([&](const JsonValue& modules) { quantiseModule(modules.text(), {}, layers, precision); });
    config["dynamic"].eachMember([&](const JsonValue& rule) {  // of GPTQModel
        if (rule.key().starts_with("-:")) quantiseModule(rule.key().substr(2), {}, layers, precision);
    });
    for (const char* key : {"kv_cache_scheme", "kv_cache_quant_algo"})
        if (config[key].text() == "FP8" || config[key]["num_bits"].number() == 8.0) precision.kvBytes = 1;
    if (precision.feedForwardBytes == 2 && precision.kvBytes == 2) return std::nullopt;
    precision.name = lowerCase(config[config["quant_algo"] ? "quant_algo" : "quant_method"].text());
    if (precision.name.empty() || precision.name.size() > 40)
        precision.name = std::to_string(static_cast<int>(8 * precision.feedForwardBytes)) + "-bit";
    return precision;
}

}  // namespace loom

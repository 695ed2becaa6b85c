#include "sim/real/kernels/preprocessing.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <tuple>
#include <utility>

#include "core/base/join.h"
#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"
#include "sim/real/kernels/model_files.h"

namespace loom {

namespace {

constexpr double kMaxSide = 2048, kMaxResizedSide = 8192, kUsualSide = 224;

// "0.5 0.5 0.5", "[0.5,0.5,0.5]", "320x240" or "1/255". Empty if it is anything else.
std::vector<double> numbersOfParameter(std::string text) {
    std::ranges::replace_if(
        text, [](char letter) { return std::string_view("[](),;xX").find(letter) != std::string_view::npos; }, ' ');
    std::vector<std::string_view> words;
    splitWords(text, words);
    std::vector<double> numbers;
    for (const std::string_view word : words) {
        const std::size_t slash = word.find('/');
        const bool isNegative = word.starts_with('-');
        const Result<double> above = parseQuantity(word.substr(0, slash).substr(isNegative ? 1 : 0), Dimension::number);
        const Result<double> below =
            parseQuantity(slash == std::string_view::npos ? "1" : word.substr(slash + 1), Dimension::number);
        if (!above || !below || *below == 0) return {};
        numbers.push_back((isNegative ? -*above : *above) / *below);
    }
    return numbers;
}

std::vector<double> numbersOfConfig(JsonValue value) {
    std::vector<double> numbers;
    if (const std::optional<double> one = value.number()) numbers.push_back(*one);
    value.each([&](JsonValue each) { numbers.push_back(each.number().value_or(NAN)); });
    return numbers;
}

// Empty unless both sides are stated.
std::string sidesOfConfig(JsonValue size) {
    if (const std::vector<double> sides = numbersOfConfig(size); !sides.empty())
        return exactNumber(sides.back()) + "x" + exactNumber(sides.front());
    return size["width"] && size["height"] ? size["width"].text() + "x" + size["height"].text() : std::string();
}

std::string processorTypeOf(JsonValue config) {
    return config[config["image_processor_type"] ? "image_processor_type" : "feature_extractor_type"].text();
}

// The keys are those of the image processors of Hugging Face's transformers (src/transformers/models/*/image_processing_*.py).
void readProcessorSizes(JsonValue config, StatedPreprocessing& stated) {
    const std::string type = processorTypeOf(config);
    const JsonValue size = config["size"];
    const bool crops = config["do_center_crop"].isTrue(),
               isSquare = !crops || type.starts_with("DeiT") || type.starts_with("Beit");
    const std::optional<double> side = size.number() ? size.number() : size["shortest_edge"].number();
    if (crops) stated.values["crop"] = sidesOfConfig(config["crop_size"]);
    if (config["do_resize"].kind() == JsonKind::untruth) return;
    if (side && type.starts_with("ConvNext")) {  // from 384 on, it stretches the image
        const double share = config["crop_pct"].number().value_or(0.875);
        stated.values["crop"] = exactNumber(*side) + "x" + exactNumber(*side);
        stated.values["size"] = *side < 384 ? exactNumber(std::floor(*side / share)) : stated.values["crop"];
    } else {
        stated.values["size"] = side && !(size.number() && isSquare) ? exactNumber(*side) : sidesOfConfig(size);
    }
    // Without a crop, the shorter side alone keeps the image's shape. LeViT's processor enlarges it by 256 / 224.
    const bool isOtherSize = size["shortest_edge"] && (type.starts_with("Levit") || (!crops && !type.starts_with("ConvNext")));
    if (isOtherSize || size["longest_edge"] || (size && stated.values["size"].empty()))
        stated.notes.push_back(Message::verbatim("size"));
}

// Also true of a key that is switched off, or that has no effect on the pixels. The readers name the values that they lack.
bool isFollowed(JsonValue member, JsonValue config) {
    constexpr std::string_view kKnown[]{"do_center_crop",
                                        "do_rescale",
                                        "do_normalize",
                                        "do_convert_rgb",
                                        "do_flip_channel_order",
                                        "do_flip_channels",
                                        "size",
                                        "resample",
                                        "rescale_factor",
                                        "rescale_offset",
                                        "include_top",
                                        "image_mean",
                                        "image_std",
                                        "data_config",
                                        "architecture",
                                        "image_processor_type",
                                        "feature_extractor_type",
                                        "processor_class",
                                        "transformers_version",
                                        "data_format",
                                        "return_tensors"};
    const std::string key = member.key();
    if (key == "do_resize") return member.kind() != JsonKind::untruth;
    if (member.kind() == JsonKind::null || member.kind() == JsonKind::untruth || key.starts_with('_')) return true;
    if (key == "crop_size") return static_cast<bool>(config["do_center_crop"]);
    if (key == "crop_pct") return processorTypeOf(config).starts_with("ConvNext");
    if (key == "default_to_square") return !config["size"].number();
    return ranges::count(kKnown, key) > 0;
}

void readProcessorConfig(JsonValue config, StatedPreprocessing& stated) {
    const auto isOff = [&](const char* key) { return config[key].kind() == JsonKind::untruth; };
    readProcessorSizes(config, stated);
    const double filter = config["resample"].number().value_or(2);  // as Pillow numbers them
    stated.values["filter"] = filter == 3 ? "bicubic" : "bilinear";
    if (filter != 2 && filter != 3) stated.notes.push_back(Message::verbatim("resample"));
    stated.values["channels"] = config["do_flip_channel_order"].isTrue() || config["do_flip_channels"].isTrue() ? "bgr" : "rgb";
    stated.values["scale"] = exactNumber(isOff("do_rescale") ? 1 : config["rescale_factor"].number().value_or(1 / 255.0));
    std::vector<double> mean = numbersOfConfig(config["image_mean"]), deviation = numbersOfConfig(config["image_std"]);
    if (const JsonValue timm = config["data_config"]) {  // as TimmWrapperImageProcessor saves it
        const std::vector<double> sides = numbersOfConfig(timm["input_size"]);
        const double side = sides.empty() ? kUsualSide : sides.back();
        stated.values["size"] = exactNumber(std::floor(side / timm["crop_pct"].number().value_or(0.875)));
        stated.values["crop"] = exactNumber(side);
        stated.values["filter"] = timm["interpolation"].text() == "bicubic" ? "bicubic" : "bilinear";
        if (timm["interpolation"] && timm["interpolation"].text() != stated.values["filter"])
            stated.notes.push_back(Message::verbatim("interpolation"));
        if (timm["crop_mode"] && timm["crop_mode"].text() != "center") stated.notes.push_back(Message::verbatim("crop_mode"));
        mean = numbersOfConfig(timm["mean"]);
        deviation = numbersOfConfig(timm["std"]);
    }
    if (isOff("do_normalize") || (mean.empty() && processorTypeOf(config).starts_with("MobileViT"))) mean = {0}, deviation = {1};
    // EfficientNet's processor subtracts 1 more, and divides twice.
    for (double& each : mean) each += config["rescale_offset"].isTrue() ? 1 : 0;
    for (double& each : deviation) each *= config["include_top"].isTrue() ? each : 1;
    stated.values["mean"] = joinTexts(mean, " ", [](double each) { return exactNumber(each); });
    stated.values["deviation"] = joinTexts(deviation, " ", [](double each) { return exactNumber(each); });
    config.eachMember([&](JsonValue member) {
        if (!isFollowed(member, config)) stated.notes.push_back(Message::verbatim(member.key()));
    });
    if (!stated.notes.empty())
        stated.notes = {
            Message("These keys of %1 are not followed exactly: %2.", {stated.file, joinMessages(stated.notes, Text("%1, %2"))})};
    std::erase_if(stated.values, [](const auto& each) { return each.second.empty(); });
}

// Reads the stated values. The first that is wrong is kept as the error.
class StatedNumbers {
public:
    explicit StatedNumbers(const StatedPreprocessing& stated) : stated_(stated) {}

    // One number, or `count` of them.
    std::vector<double> of(const char* name, std::vector<double> usual, std::size_t count, double least, double most,
                           const Message& form) {
        const auto text = stated_.values.find(name);
        if (text == stated_.values.end()) return usual;
        std::vector<double> numbers = numbersOfParameter(plainTyped(text->second));
        const auto fits = [&](double each) { return each >= least && each <= most && (least != 1 || each == std::floor(each)); };
        if ((numbers.size() == 1 || numbers.size() == count) && ranges::all_of(numbers, fits)) return numbers;
        if (status) status = failure("the preprocessing's %1 must be %2, not '%3'", {name, form, text->second.substr(0, 80)});
        return usual;
    }
    Status status = Done{};

private:
    const StatedPreprocessing& stated_;
};

}  // namespace

std::vector<ParamDef> preprocessingParams() {
    return {textParam("size", "auto", "resizing: the shorter side, such as 256, or both, such as 320x240"),
            textParam("crop", "auto", "centre crop, such as 224 or 320x240; auto = the model's input"),
            choiceParam("filter", {"auto", "bilinear", "bicubic"}, "filter of the resizing: bilinear or bicubic"),
            choiceParam("channels", {"auto", "rgb", "bgr"}, "order of the colours: rgb or bgr"),
            textParam("scale", "auto", "factor of the pixel values, such as 1/255"),
            textParam("mean", "auto", "subtracted after scaling; one number, or one for each channel"),
            textParam("deviation", "auto", "divisor after that; one number, or one for each channel")};
}

Result<StatedPreprocessing> statedPreprocessing(const Params& params, const std::string& config) {
    StatedPreprocessing stated{.file = config};
    if (!config.empty())
        if (const Status read = readJsonFile(config, [&](JsonValue root) { readProcessorConfig(root, stated); }); !read)
            return read.error();
    for (const ParamDef& param : preprocessingParams())
        if (params.text(param.name) != "auto") stated.values[param.name] = params.text(param.name);
    return stated;
}

Result<Preprocessing> preprocessingFor(std::vector<std::int64_t>& inputShape, bool takesBytes,
                                       const StatedPreprocessing& stated) {
    if (inputShape.size() != 3 && inputShape.size() != 4)
        return failure("the network's input is not batch x channels x height x width");
    if (inputShape.size() == 4 && std::exchange(inputShape[0], 1) > 1)
        return failure("the network takes batches of a fixed size; export it for one image");
    const auto isChannels = [](std::int64_t count) { return count == 1 || count == 3; };
    Preprocessing steps;
    std::int64_t* last = &inputShape.back();
    steps.hasChannelsLast = !isChannels(last[-2]) && isChannels(*last);
    auto [channels, height, width] =
        steps.hasChannelsLast ? std::tie(last[0], last[-2], last[-1]) : std::tie(last[-2], last[-1], last[0]);
    if (channels < 0) channels = 3;
    if (!isChannels(channels)) return failure("the network takes %1 channels; 1 or 3 are known", {channels});
    if (static_cast<double>(std::max(height, width)) > kMaxSide) return failure("the network's input is larger than 2048 x 2048");

    StatedNumbers numbers(stated);
    const Message sides("a side such as 224, or two such as 320x240"), each("one number, or one for each channel");
    const std::vector<double> size = numbers.of("size", {}, 2, 1, kMaxResizedSide, sides);
    const std::vector<double> open = size.empty() ? std::vector{kUsualSide} : size;
    const std::vector<double> crop = numbers.of(
        "crop", {width > 0 ? static_cast<double>(width) : open.front(), height > 0 ? static_cast<double>(height) : open.back()},
        2, 1, kMaxSide, sides);
    const auto count = static_cast<std::size_t>(channels);
    const bool isForImageNet = channels == 3 && !takesBytes;
    const double scale =
        numbers.of("scale", {takesBytes ? 1 : 1 / 255.0}, 1, 1e-9, 1e9, Message("a positive number such as 1/255")).front();
    const std::vector<double> mean =
        numbers.of("mean", isForImageNet ? std::vector{0.485, 0.456, 0.406} : std::vector{0.0}, count, -1e9, 1e9, each);
    const std::vector<double> deviation =
        numbers.of("deviation", isForImageNet ? std::vector{0.229, 0.224, 0.225} : std::vector{1.0}, count, 1e-9, 1e9, each);
    if (!numbers.status) return numbers.status.error();

    steps.shape = {static_cast<std::uint32_t>(channels), static_cast<std::uint32_t>(crop.back()),
                   static_cast<std::uint32_t>(crop.front())};
    if ((width > 0 && width != steps.shape.width) || (height > 0 && height != steps.shape.height))
        return failure("the preprocessing's crop is %1 x %2, but the network takes %3 x %4",
                       {steps.shape.width, steps.shape.height, width, height});
    if (!size.empty() && (size.front() < crop.front() || size.back() < crop.back()))
        return failure("the preprocessing's size, %1, is less than the network's input of %2 x %3",
                       {stated.values.at("size"), steps.shape.width, steps.shape.height});
    width = steps.shape.width;
    height = steps.shape.height;
    steps.size.assign(size.begin(), size.end());
    const auto says = [&](const char* name, const char* word) {
        return stated.values.contains(name) && stated.values.at(name) == word;
    };
    steps.isBicubic = says("filter", "bicubic");
    steps.cropsAsTransformers = !stated.file.empty();
    steps.isBgr = says("channels", "bgr");
    steps.range = static_cast<float>(255 * scale);
    for (std::size_t channel = 0; channel < count; ++channel) {
        steps.mean[channel] = static_cast<float>(mean[channel % mean.size()]);
        steps.deviation[channel] = static_cast<float>(deviation[channel % deviation.size()]);
    }
    if (takesBytes && (steps.mean[0] > 0 || steps.range / steps.deviation[0] < 64))
        return failure("the network takes bytes, so the preprocessing needs scale 1, mean 0 and deviation 1");
    return steps;
}

Messages preprocessingNotes(const Preprocessing& steps, const StatedPreprocessing& stated) {
    const auto listed = [&](const std::array<float, 3>& values) {
        return joinTexts(std::span(values).first(steps.shape.channels), " ", [](float value) { return formatNumber(value, 4); });
    };
    const std::string size = steps.size.empty()
                                 ? std::to_string(std::min(steps.shape.width, steps.shape.height))
                                 : joinTexts(steps.size, "x", [](std::uint32_t side) { return std::to_string(side); });
    Messages notes{
        Message("Preprocessing%select{ (from %2)|}1: size %3 (%4), crop %5x%6, channels %7, %8.",
                {stated.file.empty(), stated.file, size, steps.isBicubic ? "bicubic" : "bilinear", steps.shape.width,
                 steps.shape.height, steps.shape.channels == 1 ? Message("grey") : Message::verbatim(steps.isBgr ? "bgr" : "rgb"),
                 Message("scale %1, mean %2, deviation %3",
                         {steps.range < 255 ? "1/" + formatNumber(255 / steps.range, 4) : formatNumber(steps.range / 255, 4),
                          listed(steps.mean), listed(steps.deviation)})})};
    std::vector<std::string> assumed;
    for (const char* name : {"size", "channels", "scale", "mean", "deviation"})
        if (!stated.values.contains(name)) assumed.emplace_back(name);
    if (!assumed.empty())
        notes.push_back(Message("Assumed: %1. Set %plural{it|them}2 if the model was trained otherwise%hint{, as in --mean 0.5}.",
                                {joinTexts(assumed, ", "), assumed.size()}));
    notes.insert(notes.end(), stated.notes.begin(), stated.notes.end());
    return notes;
}

}  // namespace loom

#include "sim/real/kernels/image_feed.h"

#include <algorithm>

#include "sim/loop/clocks.h"

namespace loom {

namespace {

// Nearest pixels, with the normalisation undone: cheap, since it is part of the measured task.
Image thumbnailOf(const std::vector<float>& input, const Preprocessing& steps) {
    constexpr std::uint32_t kLongestSide = 32;
    const InputShape& shape = steps.shape;
    Image image{std::min(shape.width, kLongestSide), std::min(shape.height, kLongestSide), shape.channels, 255, {}};
    image.pixels.resize(std::size_t{image.width} * image.height * image.channels);
    for (std::size_t channel = 0; channel < image.channels; ++channel) {
        const float factor = steps.deviation[channel] * 255 / steps.range, offset = steps.mean[channel] * 255 / steps.range;
        std::uint8_t* out = image.pixels.data() + (steps.isBgr ? image.channels - 1 - channel : channel);
        for (std::size_t y = 0; y < image.height; ++y)
            for (std::size_t x = 0; x < image.width; ++x) {
                const float value = input[steps.placeOf(channel, y * shape.height / image.height, x * shape.width / image.width)];
                out[(y * image.width + x) * image.channels] =
                    static_cast<std::uint8_t>(std::clamp(value * factor + offset, 0.0f, 255.0f));
            }
    }
    return image;
}

}  // namespace

void ImageFeed::add(const ItemAnswer& answer, const std::vector<float>& input, const Preprocessing& steps,
                    const std::string& file) {
    const auto image = std::make_shared<SeenImage>(SeenImage{0, answer, thumbnailOf(input, steps), file});
    const std::lock_guard lock(mutex_);
    if (answer.item >= known_.size()) known_.resize(std::size_t{answer.item} + 1);
    if (known_[answer.item]) return;
    known_[answer.item] = true;
    image->order = seen_.count++;
    times_.push_back(steadySeconds() - began_);
    seen_.latest.push_back(image);
    if (seen_.latest.size() > SeenImages::kMax) seen_.latest.pop_front();
    if (!image->wrong()) return;
    ++seen_.wrongCount;
    // A job that is larger than its set of images repeats them.
    const auto isSame = [&](const SeenImagePtr& other) {
        return other->file == file && other->thumbnail.pixels == image->thumbnail.pixels;
    };
    if (seen_.firstWrong.size() < SeenImages::kMax && std::ranges::none_of(seen_.firstWrong, isSame))
        seen_.firstWrong.push_back(image);
}

void ImageFeed::startClock() {
    const std::lock_guard lock(mutex_);
    began_ = steadySeconds();
}

Series ImageFeed::throughput(double until) const {
    constexpr int kPoints = 160;
    const std::lock_guard lock(mutex_);
    const auto countAt = [&](double time) {
        return static_cast<double>(std::ranges::upper_bound(times_, time) - times_.begin());
    };
    // The average is over 5 % of the time, as that of a finished run, but over about 20 images at least.
    const double window = until * std::max(0.05, 20 / std::max(20.0, countAt(until)));
    Series curve;
    for (int point = 0; until > 0 && point <= kPoints; ++point) {
        const double time = curve.time.emplace_back(until * point / kPoints);
        curve.value.push_back((countAt(time) - countAt(time - window)) / window);
    }
    return curve;
}

SeenImages ImageFeed::seen() const {
    const std::lock_guard lock(mutex_);
    return seen_;
}

}  // namespace loom

// Real handwritten digits, and a network that has learned to read them. See resources/learning for their credit.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace loom {

inline constexpr std::size_t kDigitSide = 8, kDigitPixels = kDigitSide * kDigitSide, kDigitClasses = 10;
inline constexpr int kFullDigitInk = 16;

using DigitImage = std::array<std::uint8_t, kDigitPixels>;  // row by row, 0 to kFullDigitInk

struct Digit {
    std::uint8_t label = 0;
    DigitImage image = {};
};

// All 1,797 digits, in a fixed shuffled order.
const std::vector<Digit>& mixedDigits();

// The digit network after training. Immutable: any number of threads may use one.
class DigitReader {
public:
    struct Reading {
        std::uint8_t label = 0;
        double confidence = 0;  // the softmax of that label
    };

    // Trains on at least one example. The same examples give the same weights with every compiler.
    explicit DigitReader(std::span<const Digit> examples);

    [[nodiscard]] Reading read(const DigitImage& image) const;
    // The share of `digits` that is classified correctly. `digits` must not be empty.
    [[nodiscard]] double accuracyOn(std::span<const Digit> digits) const;
    [[nodiscard]] double flopPerImage() const { return 2.0 * static_cast<double>(weights_.size()); }

private:
    std::vector<double> weights_;
};

}  // namespace loom

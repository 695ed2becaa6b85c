// The images of a real run as they are recognised, for somebody who watches.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <vector>

#include "core/results/trace/metrics/metrics.h"
#include "sim/real/kernels/image.h"
#include "sim/real/kernels/kernel_results.h"

namespace loom {

struct SeenImage {
    std::size_t order = 0;  // the number of images recognised before it
    ItemAnswer answer{};
    Image thumbnail{};   // a small copy of the network's input, at most 32 x 32
    std::string file{};  // empty for a built-in image
    [[nodiscard]] bool wrong() const { return answer.truth >= 0 && answer.truth != answer.label; }
};
using SeenImagePtr = std::shared_ptr<const SeenImage>;

struct SeenImages {
    static constexpr std::size_t kMax = 1000;  // the most images in each list
    std::size_t count = 0, wrongCount = 0;
    std::deque<SeenImagePtr> latest{}, firstWrong{};  // in order
};

// Thread-safe.
class ImageFeed {
public:
    // `input` is what prepareImage() made. An item that was seen before is ignored: its task ran again.
    void add(const ItemAnswer& answer, const std::vector<float>& input, const Preprocessing& steps, const std::string& file);
    [[nodiscard]] SeenImages seen() const;
    // Call it when the run begins.
    void startClock();
    // Images per second from then until so many seconds later, as a moving average.
    [[nodiscard]] Series throughput(double until) const;

private:
    mutable std::mutex mutex_;
    std::vector<bool> known_;  // by item
    SeenImages seen_;
    double began_ = 0;           // s on the steady clock
    std::vector<double> times_;  // s since then, by order
};

}  // namespace loom

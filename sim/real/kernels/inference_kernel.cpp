#include "sim/real/kernels/inference_kernel.h"

#include <algorithm>
#include <cstring>
#include <mutex>

#include "core/base/packed_fields.h"
#include "core/base/ranges.h"
#include "sim/real/kernels/image_feed.h"
#include "sim/loop/clocks.h"

namespace loom {

namespace {

using Tensor = std::shared_ptr<const std::vector<float>>;
constexpr std::size_t kMaxPreparedBytes = std::size_t{256} << 20;

// Prepared images on their way from loading to inferring tasks, and the labels found so far: what the tasks of one
// process hand to each other. Thread-safe. Everything in it can be computed again, so losing an entry costs only time.
class Board {
public:
    Board(std::uint32_t items, std::size_t tensorBytes)
        : labels_(items, -1), capacity_(kMaxPreparedBytes / std::max<std::size_t>(1, tensorBytes)) {}

    void putPrepared(std::uint32_t item, Tensor tensor) {
        const std::lock_guard lock(mutex_);
        if (prepared_.size() < labels_.size()) prepared_.resize(labels_.size());
        if (prepared_[item] == nullptr && held_ == capacity_) return;
        held_ += prepared_[item] == nullptr ? 1 : 0;
        prepared_[item] = std::move(tensor);
    }
    // Leaves the entry: an attempt that is lost later must find it again.
    Tensor prepared(std::uint32_t item) const {
        const std::lock_guard lock(mutex_);
        return item < prepared_.size() ? prepared_[item] : nullptr;
    }
    void putLabel(std::uint32_t item, std::int32_t label) {
        const std::lock_guard lock(mutex_);
        labels_[item] = label;
    }
    std::int32_t label(std::uint32_t item) const {
        const std::lock_guard lock(mutex_);
        return labels_[item];
    }
    std::vector<std::uint64_t> count(const InferenceTask& task, std::size_t classes) const {
        std::vector<std::uint64_t> counts(classes, 0);
        const std::lock_guard lock(mutex_);
        for (std::uint32_t i = task.first; i < task.first + task.count; ++i) {
            if (labels_[i] >= 0) ++counts[static_cast<std::size_t>(labels_[i])];
        }
        return counts;
    }

private:
    mutable std::mutex mutex_;
    std::vector<Tensor> prepared_;
    std::vector<std::int32_t> labels_;
    std::size_t held_ = 0;
    std::size_t capacity_;
};

// A part of one board, for that of another process. By item.
struct BoardCargo {
    std::vector<std::pair<std::uint32_t, std::string>> prepared;
    std::vector<std::pair<std::uint32_t, std::int32_t>> labels;
};

// The items of the object's producer from the first to the last that a consumer works on; all where one states none.
InferenceTask itemsCarried(const InferenceParts& parts, DataId data) {
    InferenceTask made = parts.plan.tasks[parts.graph->producer(data).index()];
    std::uint32_t first = parts.plan.items, end = 0;
    for (const TaskId consumer : parts.graph->consumers(data)) {
        const InferenceTask& task = parts.plan.tasks[consumer.index()];
        if (task.count == 0) return made;
        first = std::min(first, task.first);
        end = std::max(end, task.first + task.count);
    }
    end = std::min(end, made.first + made.count);
    made.first = std::max(first, made.first);
    made.count = std::max(end, made.first) - made.first;
    return made;
}

class InferenceWorker final : public KernelWorker {
public:
    InferenceWorker(const InferenceParts& parts, Board& board) : parts_(&parts), board_(&board) {
        Result<std::unique_ptr<Classifier>> instance = parts.network->instantiate();
        if (instance)
            classifier_ = std::move(*instance);
        else
            broken_ = instance.error().text();
    }

    KernelOutput run(TaskId task, const std::atomic<bool>& cancelled) override {
        const InferenceTask& plan = parts_->plan.tasks[task.index()];
        KernelOutput output;
        if (!broken_.empty()) output.error = broken_;
        if (plan.role == InferenceRole::reduce) output.labelCounts = board_->count(plan, parts_->network->classes());
        if (plan.role != InferenceRole::infer && plan.role != InferenceRole::load) return output;
        for (std::uint32_t i = plan.first; i < plan.first + plan.count && output.error.empty(); ++i) {
            if (cancelled.load(std::memory_order_relaxed)) return {};
            if (i % parts_->oneIn != 0) continue;
            if (plan.role == InferenceRole::load)
                load(i, output);
            else
                classify(i, output, cancelled);
        }
        return output;
    }

private:
    Tensor load(std::uint32_t item, KernelOutput& output) {
        const Result<Image> image = parts_->images->load(item % parts_->images->size());
        if (!image) {
            output.error = image.error().text();
            return nullptr;
        }
        auto tensor = std::make_shared<const std::vector<float>>(prepareImage(*image, parts_->network->input()));
        board_->putPrepared(item, tensor);
        return tensor;
    }

    void classify(std::uint32_t item, KernelOutput& output, const std::atomic<bool>& cancelled) {
        Tensor tensor = board_->prepared(item);
        if (tensor == nullptr) tensor = load(item, output);
        if (tensor == nullptr) return;
        TopClass top;
        for (std::uint32_t pass = 0; pass < parts_->repeat && !cancelled.load(std::memory_order_relaxed); ++pass) {
            const Result<std::vector<float>> scores = classifier_->classify(*tensor);
            if (!scores) {
                output.error = scores.error().text();
                return;
            }
            top = topClass(*scores);
        }
        const std::int32_t truth = parts_->imagesLabelled ? parts_->images->truth(item % parts_->images->size()) : -1;
        output.answers.push_back({item, top.label, truth, top.probability});
        board_->putLabel(item, top.label);
        if (parts_->feed && !cancelled.load(std::memory_order_relaxed)) parts_->feed->add(output.answers.back(), *tensor, parts_->network->input());
    }

    const InferenceParts* parts_;
    Board* board_;
    std::unique_ptr<Classifier> classifier_;
    std::string broken_;  // why there is no classifier
};

// s of processor time for one image.
struct ImageTimes {
    std::uint32_t sampleSize = 0;
    double load = 0, classify = 0;
};

Result<ImageTimes> timeImages(const InferenceParts& parts, const Progress& progress) {
    constexpr std::uint32_t kSampleImages = 20;
    constexpr double kSampleSeconds = 0.5;
    Result<std::unique_ptr<Classifier>> classifier = parts.network->instantiate();
    if (!classifier) return classifier.error();
    const std::uint32_t available = std::min(parts.plan.items, parts.images->size());
    ImageTimes sum;
    for (std::uint32_t i = 0; available > 0 && i <= kSampleImages && sum.load + sum.classify < kSampleSeconds && !progress.cancelled(); ++i) {
        const double begin = threadSeconds();
        const Result<Image> image = parts.images->load(i % available);
        if (!image) return image.error();
        const std::vector<float> input = prepareImage(*image, parts.network->input());
        const double loaded = threadSeconds();
        if (const Result<std::vector<float>> scores = (*classifier)->classify(input); !scores) return scores.error();
        // The first image warms the caches and is not counted.
        if (i > 0) sum = {i, sum.load + loaded - begin, sum.classify + threadSeconds() - loaded};
    }
    const double count = std::max(1u, sum.sampleSize);
    return ImageTimes{sum.sampleSize, sum.load / count, sum.classify / count * parts.repeat};
}

Calibration calibrationOf(const InferenceParts& parts, const ImageTimes& times) {
    Calibration found{Calibration::Sample::images, times.sampleSize, times.load + times.classify};
    const bool preloaded = ranges::count(parts.plan.tasks, InferenceRole::load, &InferenceTask::role) > 0;
    const auto takenBelow = [&](std::uint64_t item) { return (item + parts.oneIn - 1) / parts.oneIn; };
    for (const InferenceTask& task : parts.plan.tasks) {
        const std::uint64_t images = takenBelow(task.first + task.count) - takenBelow(task.first);
        double each = task.role == InferenceRole::load ? times.load : 0;
        if (task.role == InferenceRole::infer) {
            each = preloaded ? times.classify : found.secondsEach;
            found.images += images;
        }
        found.taskSeconds.push_back(static_cast<double>(images) * each);
    }
    return found;
}

class InferenceKernel final : public Kernel {
public:
    explicit InferenceKernel(InferenceParts parts)
        : parts_(std::move(parts)), board_(parts_.plan.items, parts_.network->input().size() * sizeof(float)) {}

    [[nodiscard]] std::unique_ptr<KernelWorker> makeWorker() const override {
        return std::make_unique<InferenceWorker>(parts_, board_);
    }
    [[nodiscard]] Result<Calibration> calibrate(const Progress& progress) const override {
        const Result<ImageTimes> times = timeImages(parts_, progress);
        if (!times) return times.error();
        return calibrationOf(parts_, *times);
    }
    [[nodiscard]] std::vector<std::string> labelNames() const override { return parts_.labelNames; }
    [[nodiscard]] Messages notes() const override { return parts_.notes; }

    [[nodiscard]] std::string handOver(DataId data) const override {
        const InferenceTask items = itemsCarried(parts_, data);
        BoardCargo cargo;
        for (std::uint32_t item = items.first; item < items.first + items.count; ++item) {
            if (items.role != InferenceRole::load) {
                if (const std::int32_t label = board_.label(item); label >= 0) cargo.labels.emplace_back(item, label);
            } else if (const Tensor tensor = board_.prepared(item)) {
                cargo.prepared.emplace_back(item, std::string(reinterpret_cast<const char*>(tensor->data()), tensor->size() * sizeof(float)));
            }
        }
        return packFields(cargo.prepared, cargo.labels);
    }
    void takeOver(const std::string& bytes) const override {
        BoardCargo cargo;
        if (!unpackFields(bytes, cargo.prepared, cargo.labels)) return;
        for (const auto& [item, label] : cargo.labels) board_.putLabel(item, label);
        for (const auto& [item, values] : cargo.prepared) {
            std::vector<float> tensor(values.size() / sizeof(float));
            std::memcpy(tensor.data(), values.data(), tensor.size() * sizeof(float));
            board_.putPrepared(item, std::make_shared<const std::vector<float>>(std::move(tensor)));
        }
    }

private:
    InferenceParts parts_;
    mutable Board board_;
};

}  // namespace

std::unique_ptr<Kernel> inferenceKernel(InferenceParts parts) { return std::make_unique<InferenceKernel>(std::move(parts)); }

}  // namespace loom

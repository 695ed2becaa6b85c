#include "sim/real/kernels/inference_kernel.h"

#include <algorithm>
#include <cstring>
#include <mutex>
#include <utility>

#include "core/base/packed_fields.h"
#include "core/base/ranges.h"
#include "sim/real/kernels/image_feed.h"
#include "sim/loop/clocks.h"

namespace loom {

namespace {

using Tensor = std::shared_ptr<const std::vector<float>>;

// Loading tasks prepare the items below this one: at most 16 images, which fit into 256 MiB. Later ones are read by the tasks that
// classify them, so reading and inference overlap even under a scheduler that starts all loading tasks first.
std::uint64_t endOfPreloaded(const InferenceParts& parts) {
    if (ranges::count(parts.plan.tasks, InferenceRole::load, &InferenceTask::role) == 0) return 0;
    const std::uint64_t fitting = (std::uint64_t{256} << 20) / (parts.network.preprocessing.shape.size() * sizeof(float));
    return std::min<std::uint64_t>(fitting, 16) * parts.oneIn;
}

Result<Tensor> loadTimed(const InferenceParts& parts, std::uint32_t item, ImageTimes& times) {
    ImageTimes own{.decoded = 1};
    const double opened = steadySeconds();
    double begin = threadSeconds();
    const Result<Image> image = parts.images->load(item % parts.images->size(), [&](std::size_t bytes) {
        own.read = steadySeconds() - opened;
        own.bytes = static_cast<double>(bytes);
        const double before = std::exchange(begin, threadSeconds());
        own.waited = std::max(0.0, own.read - (begin - before));
    });
    if (!image) return image.error();
    Tensor tensor = std::make_shared<const std::vector<float>>(prepareImage(*image, parts.network.preprocessing));
    own.decode = threadSeconds() - begin;
    own.tensorBytes = static_cast<double>(tensor->size() * sizeof(float));
    times += own;
    return tensor;
}

Result<TopClass> classifyTimed(const InferenceParts& parts, Classifier& classifier, const Tensor& tensor, ImageTimes& times) {
    const double begin = threadSeconds();
    const Result<std::vector<NetworkOutput>> outputs = classifier.classify(*tensor);
    if (!outputs) return outputs.error();
    times.infer += threadSeconds() - begin;
    return parts.network.topClassOf(*outputs);
}

// Prepared images on their way from loading to inferring tasks, and the labels found so far: what the tasks of one
// process hand to each other. Thread-safe. Everything in it can be computed again, so losing an entry costs only time.
class Board {
public:
    explicit Board(std::uint32_t items) : labels_(items, -1) {}

    void putPrepared(std::uint32_t item, Tensor tensor) {
        const std::lock_guard lock(mutex_);
        if (prepared_.size() <= item) prepared_.resize(std::size_t{item} + 1);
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
    InferenceWorker(const InferenceParts& parts, Board& board) : parts_(&parts), board_(&board), endOfPreloaded_(endOfPreloaded(parts)) {
        Result<std::unique_ptr<Classifier>> instance = parts.network.instantiate();
        if (instance)
            classifier_ = std::move(*instance);
        else
            broken_ = instance.error().text();
    }

    KernelOutput run(TaskId task, const std::atomic<bool>& cancelled) override {
        const InferenceTask& plan = parts_->plan.tasks[task.index()];
        KernelOutput output;
        if (!broken_.empty()) output.error = broken_;
        if (plan.role == InferenceRole::reduce) output.labelCounts = board_->count(plan, parts_->network.classes);
        if (plan.role != InferenceRole::infer && plan.role != InferenceRole::load) return output;
        for (std::uint32_t i = plan.first; i < plan.first + plan.count && output.error.empty(); ++i) {
            if (cancelled.load(std::memory_order_relaxed)) return {};
            if (i % parts_->oneIn != 0) continue;
            if (plan.role == InferenceRole::infer) {
                classify(i, output, cancelled);
            } else if (i < endOfPreloaded_) {  // the task that classifies an unreadable image reports it
                if (const Result<Tensor> tensor = loadTimed(*parts_, i, output.times)) board_->putPrepared(i, *tensor);
            }
        }
        return output;
    }

private:
    void classify(std::uint32_t item, KernelOutput& output, const std::atomic<bool>& cancelled) {
        Result<Tensor> tensor = board_->prepared(item);
        if (*tensor == nullptr) tensor = loadTimed(*parts_, item, output.times);
        if (!tensor) return output.unreadable.push_back({item, tensor.error().cause});
        Result<TopClass> top = TopClass();
        for (std::uint32_t pass = 0; top && pass < parts_->repeat && !cancelled.load(std::memory_order_relaxed); ++pass)
            top = classifyTimed(*parts_, *classifier_, *tensor, output.times);
        if (!top) {
            output.error = top.error().text();
            return;
        }
        ++output.times.inferred;
        const std::uint32_t image = item % parts_->images->size();
        output.answers.push_back({item, top->label, parts_->truths.empty() ? -1 : parts_->truths[image], top->probability});
        board_->putLabel(item, top->label);
        if (parts_->feed && !cancelled.load(std::memory_order_relaxed))
            parts_->feed->add(output.answers.back(), **tensor, parts_->network.preprocessing, parts_->files.empty() ? std::string() : parts_->files[image]);
    }

    const InferenceParts* parts_;
    Board* board_;
    std::uint64_t endOfPreloaded_;
    std::unique_ptr<Classifier> classifier_;
    std::string broken_;  // why there is no classifier
};

// The sample is spread over the images, because those of one folder are often alike.
Result<ImageTimes> timeImages(const InferenceParts& parts, const Progress& progress) {
    constexpr std::uint32_t kSampleImages = 20, kPrime = 7919;
    constexpr double kSampleSeconds = 0.5;
    Result<std::unique_ptr<Classifier>> classifier = parts.network.instantiate();
    if (!classifier) return classifier.error();
    const std::uint32_t available = std::min(parts.plan.items, parts.images->size());
    ImageTimes sum, first;  // the first image warms the caches and is not counted
    for (std::uint32_t i = 0; available > 0 && i <= kSampleImages && sum.decode + sum.infer < kSampleSeconds && !progress.cancelled(); ++i) {
        ImageTimes& times = first.inferred == 0 ? first : sum;
        const Result<Tensor> tensor = loadTimed(parts, i * kPrime % available, times);
        if (!tensor) continue;
        if (const Result<TopClass> top = classifyTimed(parts, **classifier, *tensor, times); !top) return top.error();
        ++times.inferred;
    }
    sum.infer *= parts.repeat;
    return sum;
}

Calibration calibrationOf(const InferenceParts& parts, const ImageTimes& times) {
    const ImageTimes each = times.mean();
    const double load = each.read + each.decode;
    Calibration found{.sample = Calibration::Sample::images, .sampleSize = static_cast<std::uint32_t>(times.inferred), .secondsEach = load + each.infer, .times = times};
    const std::uint64_t preloaded = endOfPreloaded(parts);
    for (const InferenceTask& task : parts.plan.tasks) {
        const auto takenBelow = [&](std::uint64_t end) {
            const auto below = [&](std::uint64_t item) { return (std::min(item, end) + parts.oneIn - 1) / parts.oneIn; };
            return below(task.first + task.count) - below(task.first);
        };
        const double early = static_cast<double>(takenBelow(preloaded)) * load;
        const std::uint64_t images = task.role == InferenceRole::infer ? takenBelow(parts.plan.items) : 0;
        found.images += images;
        found.taskSeconds.push_back(images > 0 ? static_cast<double>(images) * found.secondsEach - early : task.role == InferenceRole::load ? early : 0);
    }
    return found;
}

class InferenceKernel final : public Kernel {
public:
    explicit InferenceKernel(InferenceParts parts)
        : parts_(std::move(parts)), board_(parts_.plan.items) {}

    [[nodiscard]] std::unique_ptr<KernelWorker> makeWorker() const override {
        return std::make_unique<InferenceWorker>(parts_, board_);
    }
    [[nodiscard]] Result<Calibration> calibrate(const Progress& progress) const override {
        const Result<ImageTimes> times = timeImages(parts_, progress);
        if (!times) return times.error();
        return calibrationOf(parts_, *times);
    }
    [[nodiscard]] std::vector<std::string> labelNames() const override { return parts_.labelNames; }
    [[nodiscard]] std::vector<std::string> files() const override { return parts_.files; }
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

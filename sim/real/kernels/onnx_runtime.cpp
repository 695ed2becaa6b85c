// ONNX Runtime through its C interface (onnxruntime_c_api.h), which stays compatible from version to version.
#include "sim/real/kernels/engines.h"

#ifdef LOOM_WITHOUT_ONNXRUNTIME

namespace loom {

std::string onnxRuntimeVersion() { return {}; }
Result<ClassifierMaker> onnxRuntimeClassifiers(const OnnxModel&) { return failure("this build lacks ONNX Runtime"); }

}  // namespace loom

#else

#include <onnxruntime_c_api.h>

#include <algorithm>
#include <bit>
#include <cassert>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <iostream>
#include <mutex>
#include <numeric>
#include <stdexcept>
#include <utility>

#include "core/base/os/process.h"
#include "core/base/trim.h"

namespace loom {

namespace {

// It is never unloaded, and its environment lasts as long.
struct OnnxRuntime {
    OnnxRuntime() {
        constexpr std::uint32_t kInterface = 14;  // that of version 1.14, which later ones also offer
        const std::filesystem::path own =
            std::filesystem::path(runningProgramPath()).parent_path() / "../lib/clusterloom/libonnxruntime.so";
        std::vector<std::string> names{own.string(), "libonnxruntime.so.1", "libonnxruntime.so", "libonnxruntime.dylib"};
        // Debian's library has only a name with the minor version, such as libonnxruntime.so.1.21, unless its headers are
        // installed.
        for (std::uint32_t minor = ORT_API_VERSION + 30; minor >= kInterface; --minor)
            names.push_back("libonnxruntime.so.1." + std::to_string(minor));
        if (const char* named = std::getenv("CLUSTERLOOM_ONNXRUNTIME"); named != nullptr && *named != '\0') names = {named};
        void* entry = nullptr;
        for (const std::string& name : names)
            if (entry == nullptr && name != "off")
                entry = findSymbol(loadSharedLibrary(name, SymbolScope::local), "OrtGetApiBase");
        if (entry == nullptr) return;
        const OrtApiBase* base = reinterpret_cast<decltype(&OrtGetApiBase)>(entry)();
        api = base->GetApi(kInterface);
        if (api != nullptr && api->CreateEnv(ORT_LOGGING_LEVEL_FATAL, "clusterloom", &environment) == nullptr)
            version = base->GetVersionString();
    }
    const OrtApi* api = nullptr;
    OrtEnv* environment = nullptr;
    std::string version;
};

const OnnxRuntime& onnxRuntime() {
    static const OnnxRuntime loaded;
    return loaded;
}

const OrtApi& ort() { return *onnxRuntime().api; }

template <class Object>
using OrtPtr = std::unique_ptr<Object, void (*)(Object*)>;

void throwIfFailed(OrtStatus* status) {
    const OrtPtr<OrtStatus> owned(status, ort().ReleaseStatus);
    if (owned) throw std::runtime_error(std::string(trim(ort().GetErrorMessage(status))));
}

// Calls a function whose last argument receives a new object.
template <class Object, class Create, class... Arguments>
OrtPtr<Object> created(void (*release)(Object*), Create create, Arguments... arguments) {
    Object* object = nullptr;
    throwIfFailed(create(arguments..., &object));
    return {object, release};
}

// IEEE 754's half precision. Multiplying by a power of two moves the exponent's bias from 15 to 127, also for subnormal numbers.
std::uint16_t halfOf(float value) {
    const auto bits = std::bit_cast<std::uint32_t>(std::clamp(value, -65504.0F, 65504.0F) * 0x1p-112F);
    return static_cast<std::uint16_t>((bits >> 16 & 0x8000) | ((bits & 0x7FFFFFFF) + 0x1000) >> 13);
}

float floatOfHalf(std::uint16_t half) {
    if ((half & 0x7C00) == 0x7C00) return NAN;
    return std::bit_cast<float>((half & 0x8000U) << 16 | (half & 0x7FFFU) << 13) * 0x1p112F;
}

std::vector<float> rowOf(OrtValue* value) {
    int isTensor = 0;
    throwIfFailed(ort().IsTensor(value, &isTensor));
    if (isTensor == 0) return {};
    const auto info = created(ort().ReleaseTensorTypeAndShapeInfo, ort().GetTensorTypeAndShape, value);
    std::size_t rank = 0, count = 0;
    ONNXTensorElementDataType type{};
    throwIfFailed(ort().GetDimensionsCount(info.get(), &rank));
    std::vector<std::int64_t> shape(rank);
    throwIfFailed(ort().GetDimensions(info.get(), shape.data(), rank));
    throwIfFailed(ort().GetTensorShapeElementCount(info.get(), &count));
    throwIfFailed(ort().GetTensorElementType(info.get(), &type));
    const bool isHalf = type == ONNX_TENSOR_ELEMENT_DATA_TYPE_FLOAT16;
    if (!isOneRow(shape) || !(isHalf || type == ONNX_TENSOR_ELEMENT_DATA_TYPE_FLOAT)) return {};
    void* data = nullptr;
    throwIfFailed(ort().GetTensorMutableData(value, &data));
    std::vector<float> row(count);
    for (std::size_t i = 0; i < count; ++i)
        row[i] = isHalf ? floatOfHalf(static_cast<const std::uint16_t*>(data)[i]) : static_cast<const float*>(data)[i];
    return row;
}

// At its first session, Debian 13's build registers each operator of ONNX twice, and says so hundreds of times on std::cerr.
// Real errors come back as a status.
class MutedErrorStream {
public:
    MutedErrorStream() = default;
    MutedErrorStream(const MutedErrorStream&) = delete;
    MutedErrorStream& operator=(const MutedErrorStream&) = delete;
    ~MutedErrorStream() { std::cerr.rdbuf(before_); }

private:
    static inline std::mutex mutex;
    std::lock_guard<std::mutex> lock_{mutex};
    std::streambuf* before_ = std::cerr.rdbuf(nullptr);
};

// Threads may run one session at the same time.
struct OnnxSession {
    explicit OnnxSession(const OnnxModel& model) : summary(model.summary), inputShape(model.inputShape) {
        const auto options = created(ort().ReleaseSessionOptions, ort().CreateSessionOptions);
        throwIfFailed(ort().SetIntraOpNumThreads(options.get(), 1));  // workers are the only parallelism
        OrtEnv* environment = onnxRuntime().environment;
        const MutedErrorStream muted;
        session = summary.weightFiles.empty()
                      ? created(ort().ReleaseSession, ort().CreateSessionFromArray, environment, model.bytes.data(),
                                model.bytes.size(), options.get())
                      : created(ort().ReleaseSession, ort().CreateSession, environment, model.path.c_str(), options.get());
        for (const std::string& name : summary.outputNames) outputNames.push_back(name.c_str());
    }
    OnnxSummary summary;
    std::vector<std::int64_t> inputShape;
    std::vector<const char*> outputNames;
    OrtPtr<OrtMemoryInfo> memory =
        created(ort().ReleaseMemoryInfo, ort().CreateCpuMemoryInfo, OrtArenaAllocator, OrtMemTypeDefault);
    OrtPtr<OrtSession> session{nullptr, nullptr};
};

class OnnxRuntimeClassifier final : public Classifier {
public:
    explicit OnnxRuntimeClassifier(std::shared_ptr<const OnnxSession> shared) : shared_(std::move(shared)) {}

    Result<std::vector<NetworkOutput> > classify(const std::vector<float>& tensor) override {
        const std::vector<std::int64_t>& shape = shared_->inputShape;
        if (std::cmp_not_equal(tensor.size(), std::accumulate(shape.begin(), shape.end(), std::int64_t{1}, std::multiplies())))
            return failure("the network's input has another size");
        try {
            if (shared_->summary.inputType == OnnxType::float16) return run(converted<std::uint16_t>(tensor, halfOf));
            if (shared_->summary.inputType == OnnxType::float32) return run(tensor);
            return run(converted<std::uint8_t>(
                tensor, [](float value) { return static_cast<std::uint8_t>(std::rint(std::clamp(value, 0.0F, 255.0F))); }));
        } catch (const std::exception& e) {
            return failure("the inference engine cannot run the network: %1", {e.what()});
        }
    }

private:
    template <class Number, class Convert>
    static std::vector<Number> converted(const std::vector<float>& tensor, Convert convert) {
        std::vector<Number> numbers(tensor.size());
        std::ranges::transform(tensor, numbers.begin(), convert);
        return numbers;
    }

    // The library does not write to an input.
    template <class Number>
    [[nodiscard]] std::vector<NetworkOutput> run(const std::vector<Number>& numbers) const {
        const OnnxSession& shared = *shared_;
        const auto input = created(ort().ReleaseValue, ort().CreateTensorWithDataAsOrtValue, shared.memory.get(),
                                   const_cast<Number*>(numbers.data()), numbers.size() * sizeof(Number), shared.inputShape.data(),
                                   shared.inputShape.size(), static_cast<ONNXTensorElementDataType>(shared.summary.inputType));
        const char* name = shared.summary.inputName.c_str();
        const OrtValue* value = input.get();
        std::vector<OrtValue*> results(shared.outputNames.size());
        throwIfFailed(ort().Run(shared.session.get(), nullptr, &name, &value, 1, shared.outputNames.data(), results.size(),
                                results.data()));
        std::vector<OrtPtr<OrtValue> > owned;
        owned.reserve(results.size());
        for (OrtValue* result : results) owned.emplace_back(result, ort().ReleaseValue);
        std::vector<NetworkOutput> outputs(results.size());
        for (std::size_t i = 0; i < results.size(); ++i) outputs[i] = {shared.outputNames[i], rowOf(results[i])};
        return outputs;
    }

    std::shared_ptr<const OnnxSession> shared_;
};

}  // namespace

std::string onnxRuntimeVersion() { return onnxRuntime().version; }

Result<ClassifierMaker> onnxRuntimeClassifiers(const OnnxModel& model) {
    assert(!onnxRuntimeVersion().empty());
    try {
        return ClassifierMaker([shared = std::make_shared<const OnnxSession>(model)]() -> Result<std::unique_ptr<Classifier> > {
            return std::unique_ptr<Classifier>(std::make_unique<OnnxRuntimeClassifier>(shared));
        });
    } catch (const std::exception& e) {
        return failure("the inference engine cannot read the network: %1", {e.what()});
    }
}

}  // namespace loom

#endif

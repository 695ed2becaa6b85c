#include "sim/real/kernels/xnnpack_convolution.h"

#include <xnnpack.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>
#include <mutex>
#include <opencv2/dnn.hpp>
#include <opencv2/dnn/all_layers.hpp>

#include "core/base/ranges.h"
#include "sim/real/kernels/transpose.h"

namespace loom {

namespace {

// OpenCV's layers report errors by exceptions, which the classifier catches.
void checkXnnpack(xnn_status status) {
    if (status == xnn_status_out_of_memory) throw std::bad_alloc();
    CV_Assert(status == xnn_status_success);
}

std::vector<std::size_t> channelsLastShape(const cv::Mat& tensor) {
    const auto size = [&](int axis) { return static_cast<std::size_t>(tensor.size[axis]); };
    return {size(0), size(2), size(3), size(1)};
}

// OpenCV stores tensors and filters as NCHW, and XNNPACK as NHWC.
void toChannelsLast(const cv::Mat& from, float* to) {
    for (int n = 0; n < from.size[0]; ++n)
        transposeFloats(from.ptr<float>(n), from.size[1], from.total(2), to + n * from.total(1));
}

void toChannelsFirst(const float* from, cv::Mat& to) {
    for (int n = 0; n < to.size[0]; ++n) transposeFloats(from + n * to.total(1), to.total(2), to.size[1], to.ptr<float>(n));
}

// The layer is a subgraph of one node, because the signatures of XNNPACK's operators differ between Debian's and Ubuntu's
// versions.
class XnnpackConvolution final : public cv::dnn::Layer {
public:
    XnnpackConvolution(const cv::dnn::LayerParams& params, cv::Ptr<cv::dnn::BaseConvolutionLayer> original)
        : Layer(params), original_(std::move(original)) {
        type = "XnnpackConvolution";  // newer versions of OpenCV cast a layer of the type "Convolution" to their own class
    }

    // The internal buffers, which OpenCV shares between layers, hold input and output as NHWC. XNNPACK reads past the input's
    // end.
    bool getMemoryShapes(const std::vector<cv::dnn::MatShape>& inputs, int requiredOutputs,
                         std::vector<cv::dnn::MatShape>& outputs, std::vector<cv::dnn::MatShape>& internals) const override {
        original_->getMemoryShapes(inputs, requiredOutputs, outputs, internals);
        int values = 1;
        for (const int size : inputs[0]) {
            CV_Assert(size >= 0 && std::int64_t{values} * size <= std::numeric_limits<int>::max() - XNN_EXTRA_BYTES);
            values *= size;
        }
        internals = {{1, values + XNN_EXTRA_BYTES}, outputs[0]};
        return false;
    }

    using Layer::finalize;
    void finalize(cv::InputArrayOfArrays inputs, cv::OutputArrayOfArrays outputs) override {
        original_->finalize(inputs, outputs);
        const cv::Mat input = inputs.getMat(0), output = outputs.getMat(0);
        CV_Assert(input.dims == 4 && input.type() == CV_32F && !output.empty());
        const Axis y = axis(0, input, output), x = axis(1, input, output);
        const int groups = input.size[1] / blobs[0].size[1];
        std::vector<float> filter(blobs[0].total()), bias(output.size[1]);
        toChannelsLast(blobs[0], filter.data());
        if (blobs.size() > 1) std::copy_n(blobs[1].ptr<float>(), bias.size(), bias.begin());

        xnn_subgraph_t graph = nullptr;
        checkXnnpack(xnn_create_subgraph(kExternalValues, 0, &graph));
        const std::unique_ptr<xnn_subgraph, decltype(&xnn_delete_subgraph)> owner(graph, xnn_delete_subgraph);
        const auto define = [&](std::uint32_t id, const std::vector<std::size_t>& shape, const float* data, std::uint32_t flags) {
            checkXnnpack(xnn_define_tensor_value(graph, xnn_datatype_fp32, shape.size(), shape.data(), data, id, flags, &id));
            return id;
        };
        define(kInput, channelsLastShape(input), nullptr, XNN_VALUE_FLAG_EXTERNAL_INPUT);
        define(kOutput, channelsLastShape(output), nullptr, XNN_VALUE_FLAG_EXTERNAL_OUTPUT);
        const std::uint32_t filterId = define(XNN_INVALID_VALUE_ID, channelsLastShape(blobs[0]), filter.data(), 0);
        const std::uint32_t biasId = define(XNN_INVALID_VALUE_ID, {bias.size()}, bias.data(), 0);
        const float unbounded = std::numeric_limits<float>::infinity();
        checkXnnpack(xnn_define_convolution_2d(graph, y.padBefore, x.padAfter, y.padAfter, x.padBefore, y.kernel, x.kernel,
                                               y.stride, x.stride, y.dilation, x.dilation, groups, blobs[0].size[1],
                                               output.size[1] / groups, -unbounded, unbounded, kInput, filterId, biasId, kOutput,
                                               0));
        // A convolution packs its own copy of the filter and the bias here. Without a thread pool, it runs on the calling thread.
        xnn_runtime_t runtime = nullptr;
        checkXnnpack(xnn_create_runtime_v2(graph, nullptr, 0, &runtime));
        runtime_.reset(runtime);
    }

    using Layer::forward;
    void forward(cv::InputArrayOfArrays inputs, cv::OutputArrayOfArrays outputs, cv::OutputArrayOfArrays internals) override {
        auto* const input = internals.getMatRef(0).ptr<float>();
        auto* const output = internals.getMatRef(1).ptr<float>();
        const xnn_external_value values[] = {{kInput, input}, {kOutput, output}};
        toChannelsLast(inputs.getMat(0), input);
        checkXnnpack(xnn_setup_runtime(runtime_.get(), std::size(values), values));
        checkXnnpack(xnn_invoke_runtime(runtime_.get()));
        toChannelsFirst(output, outputs.getMatRef(0));
    }

private:
    enum ValueId : std::uint8_t { kInput, kOutput, kExternalValues };
    struct Axis {
        int kernel, stride, dilation, padBefore, padAfter;
    };

    // The padding at the end follows from the output's size: in the mode SAME, OpenCV pads more there than it states.
    [[nodiscard]] Axis axis(int index, const cv::Mat& input, const cv::Mat& output) const {
        const auto of = [&](const std::vector<std::size_t>& values) { return static_cast<int>(values.at(index)); };
        Axis made{blobs[0].size[2 + index], of(original_->strides), of(original_->dilations), of(original_->pads_begin), 0};
        const std::int64_t covered =
            std::int64_t{output.size[2 + index] - 1} * made.stride + std::int64_t{made.kernel - 1} * made.dilation + 1;
        const std::int64_t missing = covered - made.padBefore - input.size[2 + index];
        // Both libraries must agree on the output's size. OpenCV's wraps around if the filter is larger than the padded input.
        CV_Assert(missing > -made.stride && missing <= std::numeric_limits<int>::max());
        made.padAfter = std::max(0, static_cast<int>(missing));
        return made;
    }

    cv::Ptr<cv::dnn::BaseConvolutionLayer> original_;  // parses and checks the parameters, and infers shapes
    std::unique_ptr<xnn_runtime, decltype(&xnn_delete_runtime)> runtime_{nullptr, xnn_delete_runtime};
};

// OpenCV keeps convolutions that are not two-dimensional, or whose filter is computed by the network.
bool suitsXnnpack(const cv::dnn::LayerParams& params) {
    if (params.blobs.empty() || params.blobs[0].dims != 4) return false;
    // Groups with few outputs leave most of a vector register empty, but depthwise convolutions have kernels of their own.
    constexpr int kMinGroupOutputs = 8;
    const int groupOutputs = params.blobs[0].size[0] / std::max(1, params.get<int>("group", 1));
    const bool depthwise = groupOutputs == 1 && params.blobs[0].size[1] == 1;
    // XNNPACK's clamping would turn NaN into a number, and a broken network would seem to give labels.
    const auto finite = [](const cv::Mat& blob) { return blob.type() == CV_32F && std::isfinite(cv::sum(blob)[0]); };
    return (depthwise || groupOutputs >= kMinGroupOutputs) && ranges::all_of(params.blobs, finite);
}

cv::Ptr<cv::dnn::Layer> makeConvolutionLayer(cv::dnn::LayerParams& params) {
    cv::Ptr<cv::dnn::BaseConvolutionLayer> original = cv::dnn::ConvolutionLayer::create(params);
    if (!suitsXnnpack(params)) return original;
    return cv::makePtr<XnnpackConvolution>(params, original);
}

}  // namespace

void registerXnnpackConvolution() {
    if (xnn_initialize(nullptr) != xnn_status_success) return;
    static std::once_flag once;  // OpenCV refuses to register the same function again
    std::call_once(once, cv::dnn::LayerFactory::registerLayer, "Convolution", makeConvolutionLayer);
}

}  // namespace loom

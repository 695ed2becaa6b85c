#include <gtest/gtest.h>

#include <limits>
#include <numeric>

#include "sim/real/kernels/opencv_classifier.h"
#include "sim/real/kernels/transpose.h"
#include "sim/real/kernels/xnnpack_convolution.h"

namespace loom::xnnpack_convolution_test {
namespace {

struct Case {
    cv::dnn::LayerParams params;
    cv::Mat input;
    int groups = 1;
    cv::Vec2i stride, dilation, pad;
};

cv::Mat randomTensor(cv::RNG& random, const std::vector<int>& shape) {
    cv::Mat tensor(shape, CV_32F);
    random.fill(tensor, cv::RNG::UNIFORM, -1, 1);
    return tensor;
}

Case randomCase(cv::RNG& random) {
    Case made;
    const bool depthwise = random(3) == 0;
    const bool same = random(4) == 0;
    made.groups = random.uniform(1, depthwise ? 20 : 3);
    const int groupInputs = depthwise ? 1 : random.uniform(1, 6);
    const int outputs = made.groups * (depthwise ? 1 : random.uniform(8, 19));
    cv::Vec2i kernel, side;
    for (int axis = 0; axis < 2; ++axis) {
        kernel[axis] = random.uniform(1, 6);
        made.stride[axis] = random.uniform(1, 4);
        made.dilation[axis] = same ? 1 : random.uniform(1, 3);
        side[axis] = (kernel[axis] - 1) * made.dilation[axis] + random.uniform(1, 7);
        made.pad[axis] = same ? std::max(0, kernel[axis] - 1 - (side[axis] - 1) % made.stride[axis]) / 2 : random.uniform(0, 3);
    }
    const auto set = [&](const char* key, const cv::Vec2i& pair) {
        made.params.set(key, cv::dnn::DictValue::arrayInt(pair.val, 2));
    };
    set("kernel_size", kernel);
    set("stride", made.stride);
    set("dilation", made.dilation);
    if (same)
        made.params.set("pad_mode", "SAME");
    else
        set("pad", made.pad);
    made.params.set("group", made.groups);
    made.params.set("num_output", outputs);
    made.params.blobs = {randomTensor(random, {outputs, groupInputs, kernel[0], kernel[1]})};
    if (random(2) == 0) made.params.blobs.push_back(randomTensor(random, {1, outputs}));
    const int batch = random.uniform(1, 4);
    made.input = randomTensor(random, {batch, made.groups * groupInputs, side[0], side[1]});
    return made;
}

float naiveOutput(const Case& of, const cv::Vec4i& at) {
    const cv::Mat& filter = of.params.blobs[0];
    const int firstChannel = at[1] / (filter.size[0] / of.groups) * filter.size[1];
    float sum = of.params.blobs.size() > 1 ? of.params.blobs[1].at<float>(at[1]) : 0;
    for (int i = 0; i < filter.size[2]; ++i)
        for (int j = 0; j < filter.size[3]; ++j) {
            const int y = at[2] * of.stride[0] + i * of.dilation[0] - of.pad[0];
            const int x = at[3] * of.stride[1] + j * of.dilation[1] - of.pad[1];
            if (y < 0 || y >= of.input.size[2] || x < 0 || x >= of.input.size[3]) continue;
            for (int c = 0; c < filter.size[1]; ++c)
                sum += filter.ptr<float>(at[1], c, i)[j] * of.input.ptr<float>(at[0], firstChannel + c, y)[x];
        }
    return sum;
}

cv::dnn::Net networkOf(Case& of) {
    configureOpenCv();
    registerXnnpackConvolution();  // also without AVX-512
    cv::dnn::Net net;
    net.addLayerToPrev("only", "Convolution", of.params);
    net.setInput(of.input);
    return net;
}

TEST(XnnpackConvolution, AgreesWithTheDefinition) {
    cv::RNG random(1);
    for (int round = 0; round < 200; ++round) {
        Case drawn = randomCase(random);
        cv::dnn::Net net = networkOf(drawn);
        ASSERT_EQ(net.getLayer(1)->type, "XnnpackConvolution");
        const cv::Mat output = net.forward();
        for (auto value = output.begin<float>(); value != output.end<float>(); ++value) {
            cv::Vec4i at;
            value.MatConstIterator::pos(at.val);
            ASSERT_NEAR(*value, naiveOutput(drawn, at), 1e-4) << "round " << round;
        }
    }
}

TEST(XnnpackConvolution, DoesNotHideWeightsThatAreNotNumbers) {
    cv::RNG random(2);
    Case drawn = randomCase(random);
    drawn.params.blobs[0] = std::numeric_limits<double>::quiet_NaN();
    EXPECT_TRUE(std::isnan(cv::sum(networkOf(drawn).forward())[0]));
}

TEST(TransposeFloats, HandlesRemaindersAndSeveralBands) {
    for (const std::size_t rows : {1, 3, 4, 7, 64, 70, 133})
        for (const std::size_t columns : {1, 3, 4, 9, 18}) {
            std::vector<float> from(rows * columns), to(from.size());
            std::iota(from.begin(), from.end(), 1.0f);
            transposeFloats(from.data(), rows, columns, to.data());
            for (std::size_t i = 0; i < from.size(); ++i) ASSERT_EQ(to[i % columns * rows + i / columns], from[i]);
        }
}

}  // namespace
}  // namespace loom::xnnpack_convolution_test

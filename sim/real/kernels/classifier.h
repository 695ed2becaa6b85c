// The seam to an inference engine: networks are read once and instantiated once a worker thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "sim/real/kernels/onnx_probe.h"
#include "sim/real/kernels/preprocessing.h"

namespace loom {

// One output of a network. Its values are left out unless they are floating-point numbers in one row.
struct NetworkOutput {
    std::string name;
    std::vector<float> row;
};
// Whether at most one dimension is other than 1.
bool isOneRow(const std::vector<std::int64_t>& shape);

// One instance of a network, used by one thread. Batch 1, one thread, so an answer depends on nothing but the input.
class Classifier {
public:
    virtual ~Classifier() = default;
    // `tensor` is what prepareImage() makes. Errors instead of exceptions.
    virtual Result<std::vector<NetworkOutput>> classify(const std::vector<float>& tensor) = 0;
};
// Any thread.
using ClassifierMaker = Function<Result<std::unique_ptr<Classifier>>()>;

struct OnnxModel {
    std::string bytes;
    std::string path;  // empty for a model that has no file
    OnnxSummary summary;
    std::vector<std::int64_t> inputShape;  // with all sides settled
};

// Index and probability of the largest score; the lowest index wins a tie. {-1, 0} if a score is not finite.
struct TopClass {
    std::int32_t label = -1;
    float probability = 0;
};
// Applies softmax unless the scores are probabilities already.
TopClass topClass(const std::vector<float>& scores, bool areProbabilities = false);

// A network ready to be instantiated. Immutable; any thread.
struct NeuralNetwork {
    // A new instance, warmed up by one pass.
    [[nodiscard]] Result<std::unique_ptr<Classifier>> instantiate() const;
    // {-1, 0} for a network that is no classifier.
    [[nodiscard]] TopClass topClassOf(const std::vector<NetworkOutput>& outputs) const;

    ClassifierMaker make;
    std::string engine;  // its name and version
    Preprocessing preprocessing{};
    std::uint64_t parameters = 0;  // numbers learned, or seeded
    std::size_t classes = 0;       // 0: it is no classifier
    std::size_t scoreOutput = 0;
    bool givesProbabilities = false;
    bool isMultiLabel = false;    // several classes may apply, so each score gets a sigmoid
    std::string guessedOutput{};  // the name of the scores' output, if nothing but its shape says that it holds scores
};

// Fails in a build without an engine.
Status checkInferenceIsBuilt();

// A network from an ONNX file's bytes. It takes one image of 1 or 3 channels, with sides of at most 2048. ONNX Runtime runs it
// where it can, and otherwise OpenCV. Weights in other files must lie in the folder of `path`. `labels` is the number of names
// that its classes have got, or 0.
Result<NeuralNetwork> onnxNetwork(std::string bytes, const std::string& path = {}, const StatedPreprocessing& stated = {},
                                  std::size_t labels = 0);

// ResNet-18 (He, Zhang, Ren, Sun, "Deep residual learning for image recognition", CVPR 2016, table 1) as an ONNX file: 224 x 224
// x 3, 1000 classes, 11.7 million parameters, with He-initialised weights drawn from the seed. Its labels mean nothing; its cost
// is that of the trained network.
std::string seededResnet18(std::uint64_t seed);

}  // namespace loom

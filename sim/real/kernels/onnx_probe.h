// What an ONNX file says about itself, read before the engine gets it.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace loom {

// The types of input that we can make, as TensorProto.DataType numbers them.
enum class OnnxType : std::uint8_t { float32 = 1, uint8 = 2, float16 = 10 };

struct OnnxSummary {
    std::string inputName;
    std::vector<std::int64_t> inputShape;  // -1 = not stated
    OnnxType inputType = OnnxType::float32;
    std::vector<std::string> outputNames;
    std::size_t nodes = 0;  // operators
    std::string lastOperator;  // that changes values
    std::uint64_t parameters = 0;       // numbers in the stored tensors
    std::set<std::string> weightFiles;  // that hold some of them, relative to the model's folder
    bool isPlain = false;               // OpenCV may get it: it takes floats, has no subgraph, and all its tensors are whole
};

// Walks the protocol-buffer structure of ModelProto and GraphProto (onnx.proto3 of the ONNX project). Refuses text,
// truncated files and models without exactly one input that is not a weight.
Result<OnnxSummary> probeOnnx(std::string_view bytes);

// The value of a key of the model's metadata; empty if it has none.
std::string onnxMetadata(std::string_view bytes, std::string_view key);

}  // namespace loom

#include "sim/real/kernels/onnx_probe.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "sim/real/kernels/onnx_tensor.h"
#include "sim/real/kernels/protobuf_wire.h"

namespace loom {

namespace {

using wire::Field;
using wire::forEachField;

struct Input {
    std::string name;
    std::vector<std::int64_t> shape;
    std::uint64_t type = 0;
};

// ValueInfoProto: name = 1, type = 2 { tensor_type = 1 { elem_type = 1, shape = 2 { dim = 1 { dim_value = 1 } } } }.
bool readShape(std::string_view shape, Input& input) {
    bool sound = true;
    const bool outer = forEachField(shape, [&](const Field& dim) {
        if (dim.number != 1) return;
        std::int64_t value = -1;
        sound &= forEachField(dim.bytes, [&](const Field& f) {
            if (f.number == 1 && f.value > 0 && f.value < (1u << 30)) value = static_cast<std::int64_t>(f.value);
        });
        input.shape.push_back(value);
    });
    return outer && sound;
}

bool readInput(std::string_view info, Input& input) {
    bool sound = true;
    const bool outer = forEachField(info, [&](const Field& f) {
        if (f.number == 1) input.name = std::string(f.bytes);
        if (f.number != 2) return;
        sound &= forEachField(f.bytes, [&](const Field& type) {
            if (type.number != 1) return;
            sound &= forEachField(type.bytes, [&](const Field& tensor) {
                if (tensor.number == 1) input.type = tensor.value;
                if (tensor.number == 2) sound &= readShape(tensor.bytes, input);
            });
        });
    });
    return outer && sound;
}

// NodeProto: attribute = 5 { tensor = 5, graph = 6, tensors = 10, graphs = 11 }. Tensors in attributes (constants) are
// checked like weights; attributes with graphs of their own (loops, branches) are beyond OpenCV.
bool nodeIsSound(std::string_view node) {
    bool sound = true;
    const bool outer = forEachField(node, [&](const Field& f) {
        if (f.number != 5) return;
        std::size_t singular = 0;
        sound &= forEachField(f.bytes, [&](const Field& part) {
            if (part.number == 5) ++singular;
            if (part.number == 5 || part.number == 10) sound &= readOnnxTensor(part.bytes).value_or(OnnxTensor()).isWhole;
            if (part.number == 6 || part.number == 11) sound = false;
        });
        sound &= singular <= 1;  // protocol buffers would merge them
    });
    return outer && sound;
}

// NodeProto: input = 1, output = 2; an empty name leaves an optional input out. OpenCV 4.10 crashes on an input that nothing defines.
bool inputsAreDefined(const std::vector<std::string_view>& nodes, std::set<std::string_view> defined) {
    bool sound = true;
    for (const std::string_view node : nodes) {
        const auto check = [&](const Field& f) { sound &= f.number != 1 || f.bytes.empty() || defined.contains(f.bytes); };
        const auto define = [&](const Field& f) {
            if (f.number == 2) defined.insert(f.bytes);
        };
        if (!forEachField(node, check) || !forEachField(node, define)) return false;
    }
    return sound;
}

enum class OnnxPart : std::uint8_t { model, function, graph, node, attribute, sparseTensor, tensor };

// A tensor names its file in external_data = 13 { key = 1, value = 2 }. The table has every way from a model to a tensor.
bool findWeightFiles(std::string_view message, OnnxPart part, std::set<std::string>& files, int depth = 0) {
    using enum OnnxPart;
    static constexpr std::tuple<OnnxPart, std::uint32_t, OnnxPart> kWays[]{
        {model, 7, graph},      {model, 25, function},   {function, 7, node},   {function, 11, attribute},     {graph, 1, node},
        {graph, 5, tensor},     {graph, 15, sparseTensor}, {node, 5, attribute}, {attribute, 5, tensor},        {attribute, 6, graph},
        {attribute, 10, tensor}, {attribute, 11, graph}, {attribute, 22, sparseTensor}, {attribute, 23, sparseTensor},
        {sparseTensor, 1, tensor}, {sparseTensor, 2, tensor}};
    bool sound = depth < 100;
    const bool outer = sound && forEachField(message, [&](const Field& f) {
        for (const auto& [from, number, to] : kWays)
            if (from == part && number == f.number) sound &= findWeightFiles(f.bytes, to, files, depth + 1);
        if (part != tensor || f.number != 13) return;
        std::string_view key, value;
        sound &= forEachField(f.bytes, [&](const Field& entry) {
            if (entry.number <= 2 && entry.bytes.data() != nullptr) (entry.number == 1 ? key : value) = entry.bytes;
        });
        if (key == "location") files.emplace(value);
    });
    return outer && sound;
}

std::string textOfField(std::string_view message, std::uint32_t number) {
    std::string_view text;
    forEachField(message, [&](const Field& f) { text = f.number == number ? f.bytes : text; });
    return std::string(text);
}

}  // namespace

// ModelProto: metadata_props = 14 { key = 1, value = 2 }.
std::string onnxMetadata(std::string_view bytes, std::string_view key) {
    std::string value;
    forEachField(bytes, [&](const Field& f) {
        if (f.number == 14 && textOfField(f.bytes, 1) == key) value = textOfField(f.bytes, 2);
    });
    return value;
}

// ModelProto: graph = 7. GraphProto: node = 1, initializer = 5, input = 11, output = 12.
Result<OnnxSummary> probeOnnx(std::string_view bytes) {
    std::string_view graph;
    std::size_t graphs = 0;
    const bool whole = forEachField(bytes, [&](const Field& f) {
        if (f.number != 7) return;
        graph = f.bytes;
        ++graphs;
    });
    if (!whole || graphs != 1 || graph.empty()) return failure("not an ONNX model, or cut off");
    OnnxSummary summary;
    std::vector<Input> inputs;
    std::vector<std::string> weights;
    std::vector<std::string_view> nodes;  // ONNX lists them in topological order
    bool sound = findWeightFiles(bytes, OnnxPart::model, summary.weightFiles), plain = true;
    const bool outer = forEachField(graph, [&](const Field& f) {
        if (f.number == 1) {
            ++summary.nodes;
            nodes.push_back(f.bytes);
            plain &= nodeIsSound(f.bytes);
        }
        if (f.number == 11) sound &= readInput(f.bytes, inputs.emplace_back());
        if (f.number == 12) summary.outputNames.push_back(textOfField(f.bytes, 1));
        if (f.number == 5) {
            std::optional<OnnxTensor> tensor = readOnnxTensor(f.bytes);
            sound &= tensor.has_value();
            if (!tensor) return;
            plain &= tensor->isWhole;
            weights.push_back(std::move(tensor->name));
            summary.parameters += tensor->numbers;
        }
    });
    if (!outer || !sound) return failure("the ONNX model's graph is damaged");
    stableSort(weights);
    ranges::erase_if(inputs, [&](const Input& i) { return std::binary_search(weights.begin(), weights.end(), i.name); });
    if (summary.nodes == 0) return failure("the ONNX model has no operators");
    if (inputs.size() != 1)
        return failure("the ONNX model has %1 inputs (%2), but only an image is given to it", {inputs.size(), joinTexts(inputs, ", ", &Input::name)});
    const std::uint64_t type = inputs.front().type;
    if (type != 1 && type != 2 && type != 10) return failure("the ONNX model's input is not of the type float, float16 or uint8");
    std::set<std::string_view> defined(weights.begin(), weights.end());
    defined.insert(inputs.front().name);
    summary.isPlain = plain && type == 1 && inputsAreDefined(nodes, std::move(defined));
    constexpr std::string_view kKeepValues[]{"Identity", "Cast", "Reshape", "Flatten", "Squeeze", "Constant", "QuantizeLinear", "DequantizeLinear"};
    for (const std::string_view node : nodes)
        if (const std::string name = textOfField(node, 4); ranges::count(kKeepValues, name) == 0) summary.lastOperator = name;
    summary.inputType = static_cast<OnnxType>(type);
    summary.inputName = inputs.front().name;
    summary.inputShape = std::move(inputs.front().shape);
    return summary;
}

}  // namespace loom

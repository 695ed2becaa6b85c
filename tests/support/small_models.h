// ONNX models of a few operators, whose answers can be worked out by hand, and images for them.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/real/kernels/protobuf_wire.h"

namespace loom::test {

// A chain of operators from the input "x". A side of 0 is open.
struct SmallModel {
    std::vector<std::string> operators{"GlobalAveragePool", "Flatten"};  // the mean of each channel
    std::vector<std::uint64_t> input{1, 3, 8, 8};
    std::string output = "scores";
    std::string weightFile{};  // holds three floats, which an operator "Add" adds
    std::vector<std::pair<std::string, std::string>> metadata{};

    [[nodiscard]] std::string bytes() const {
        using wire::bytesField;
        using wire::numberField;
        std::string graph = bytesField(2, "small"), value = "x", dims;
        for (const std::string& type : operators) {
            const std::string next = &type == &operators.back() ? output : value + "x";
            graph += bytesField(
                1, bytesField(1, value) + (type == "Add" ? bytesField(1, "w") : "") + bytesField(2, next) + bytesField(4, type));
            value = next;
        }
        if (!weightFile.empty())
            graph += bytesField(5, numberField(1, 3) + numberField(2, 1) + bytesField(8, "w") + numberField(14, 1) +
                                       bytesField(13, bytesField(1, "location") + bytesField(2, weightFile)));
        for (const std::uint64_t side : input) dims += bytesField(1, side > 0 ? numberField(1, side) : bytesField(2, "n"));
        graph += bytesField(11, bytesField(1, "x") + bytesField(2, bytesField(1, numberField(1, 1) + bytesField(2, dims))));
        // OpenCV needs the rank of the output.
        const std::string open = bytesField(1, bytesField(2, "n")), batch = bytesField(1, numberField(1, 1));
        const bool isFlat = std::ranges::find(operators, "Flatten") != operators.end();
        const std::string shape = bytesField(2, batch + open + (isFlat ? "" : open + open));
        graph += bytesField(12, bytesField(1, output) + bytesField(2, bytesField(1, numberField(1, 1) + shape)));
        std::string model = numberField(1, 6) + bytesField(8, numberField(2, 11)) + bytesField(7, graph);
        for (const auto& [key, text] : metadata) model += bytesField(14, bytesField(1, key) + bytesField(2, text));
        return model;
    }
};

// A PPM file of one pixel that is red, green or blue.
inline std::string pixelOf(std::size_t colour) {
    std::string pixel(3, '\0');
    pixel[colour] = '\xff';
    return "P6 1 1 255\n" + pixel;
}

}  // namespace loom::test

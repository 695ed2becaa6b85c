// The files that come with a model: its configuration, and the names of its classes.
#pragma once

#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/io/text/json_value.h"

namespace loom {

// The file of that name in the model's folder, or above it if that is the folder "onnx" of a Hugging Face repository. Empty if
// there is none.
std::string fileBesideModel(const std::string& model, const char* name);

// The value lasts as long as the call.
Status readJsonFile(const std::string& path, const Function<void(JsonValue)>& read);

// One name a line, or JSON: a list, an object by number or by name, or a config.json with "id2label". Empty for other JSON.
Result<std::vector<std::string>> readLabels(const std::string& path);

// Ultralytics stores a Python dictionary, such as {0: 'apple', 1: "lady's slipper"}, as the key "names" of a model's metadata
// (export_onnx in its engine/exporter.py). Older exports have a list. Empty for other text.
std::vector<std::string> labelsOfMetadata(std::string_view text);

// The "problem_type" of the config.json beside the model; empty if none can be read.
std::string problemTypeOf(const std::string& model);

// The class of each image by its folders, the innermost first; -1 where none names a class; empty if that holds for most. Without
// `labels`, as many folders as there are classes are the classes in the order of their names, as in torchvision's ImageFolder,
// and become the labels.
std::vector<std::int32_t> classesOfFolders(const std::vector<std::string>& files, std::size_t classes,
                                           std::vector<std::string>& labels, Messages& notes);

}  // namespace loom

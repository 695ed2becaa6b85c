#include "sim/real/kernels/model_files.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"

namespace loom {

namespace {

Result<std::string> readSmallText(const std::string& path) {
    Result<std::string> bytes = readWholeFile(path, std::uint64_t{16} << 20);
    Result<std::string> text = bytes ? plainText(std::move(*bytes)) : bytes;
    return text ? std::move(text) : text.error().in(path);
}

// Lines that all begin with their own number, such as "340 zebra" or "340: 'zebra',", lose it.
std::vector<std::string> withoutNumbers(std::vector<std::string> lines) {
    std::vector<std::string> names;
    for (const std::string& line : lines) {
        const std::string number = (line.starts_with('{') ? "{" : "") + std::to_string(names.size());
        const std::size_t begin = line.find_first_not_of(" \t:,'\"", number.size()), end = line.find_last_not_of(",'\"}");
        if (!line.starts_with(number) || begin == number.size() || begin > end) return lines;
        names.push_back(line.substr(begin, end + 1 - begin));
    }
    return names;
}

// The names from number 0 up to the first that is missing.
std::vector<std::string> inOrderOfNumbers(std::map<std::string, std::string> byNumber) {
    std::vector<std::string> names;
    while (auto next = byNumber.extract(std::to_string(names.size()))) names.push_back(std::move(next.mapped()));
    return names;
}

std::string folderKey(std::string_view name) {
    std::string key = lowerCase(trim(name));
    std::ranges::replace_if(
        key, [](char letter) { return letter == '_' || letter == '-'; }, ' ');
    return key;
}

// ImageNet's lists have lines such as "n01440764 tench, Tinca tinca", and a folder may be called after any part. A part that two
// classes share, such as "crane", names neither.
std::map<std::string, std::int32_t> classesByName(const std::vector<std::string>& labels) {
    std::map<std::string, std::int32_t> wholes, parts;
    std::vector<std::string_view> names;
    for (std::int32_t index = 0; const std::string& label : labels) {
        const auto add = [index](auto& known, std::string_view name) {
            if (std::int32_t& found = known.try_emplace(folderKey(name), index).first->second; found != index) found = -1;
        };
        add(wholes, label);
        const std::size_t number = label.find_first_not_of("0123456789", 1) == 9 && label[0] == 'n' ? 9 : 0;
        splitFields(std::string_view(label).substr(number), ',', names);
        names.emplace_back(label.data(), number);
        for (const std::string_view name : names) add(parts, name);
        ++index;
    }
    wholes.merge(parts);
    return wholes;
}

}  // namespace

std::string fileBesideModel(const std::string& model, const char* name) {
    std::error_code failed;
    std::filesystem::path file = std::filesystem::path(model).parent_path() / name;
    if (!std::filesystem::exists(file, failed) && std::filesystem::absolute(file, failed).parent_path().filename() == "onnx")
        file = (file.parent_path() / ".." / name).lexically_normal();
    return std::filesystem::is_regular_file(file, failed) ? file.string() : std::string();
}

Status readJsonFile(const std::string& path, const Function<void(JsonValue)>& read) {
    const Result<std::string> text = readSmallText(path);
    if (!text) return text.error();
    JsonPicker picker(64);
    if (picker.read(*text, true) != JsonPicker::Outcome::whole)
        return Error{path, placeOf(*text, picker.end()),
                     picker.cause().empty() ? Message("the file is cut off") : picker.cause()};
    read(picker.value());
    return Done{};
}

Result<std::vector<std::string>> readLabels(const std::string& path) {
    std::vector<std::string> names;
    if (!lowerCase(path).ends_with(".json")) {
        const Result<std::string> text = readSmallText(path);
        if (!text) return text.error();
        Lines lines(*text);
        for (std::string_view line; lines.next(line);) names.emplace_back(trim(line));
        while (!names.empty() && names.back().empty()) names.pop_back();
        return withoutNumbers(std::move(names));
    }
    const Status read = readJsonFile(path, [&](JsonValue root) {
        std::map<std::string, std::string> byNumber;
        root.each([&](JsonValue name) { names.push_back(name.text()); });
        (root["id2label"] ? root["id2label"] : root).eachMember([&](JsonValue member) {
            if (member.kind() == JsonKind::number)
                return void(byNumber[member.text()] = member.key());  // torchvision's class_to_idx
            std::string& name = byNumber[member.key()] = member.text();
            member.each([&](JsonValue part) { name += (name.empty() ? "" : " ") + part.text(); });
        });
        if (names.empty()) names = inOrderOfNumbers(std::move(byNumber));
    });
    if (!read) return read.error();
    return names;
}

std::vector<std::string> labelsOfMetadata(std::string_view text) {
    std::map<std::string, std::string> byNumber;
    std::string number;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char letter = text[at];
        if (letter >= '0' && letter <= '9') number += letter;
        if (letter != '\'' && letter != '"') continue;
        std::string name;
        while (++at < text.size() && text[at] != letter) {
            if (text[at] == '\\' && at + 1 < text.size() && (text[at + 1] == letter || text[at + 1] == '\\')) ++at;
            name += text[at];
        }
        if (at == text.size()) return {};
        if (text.substr(at + 1).starts_with(':'))
            number = std::move(name);
        else
            byNumber.emplace(number.empty() ? std::to_string(byNumber.size()) : std::exchange(number, {}), std::move(name));
    }
    return inOrderOfNumbers(std::move(byNumber));
}

std::string problemTypeOf(const std::string& model) {
    std::string type;
    const std::string config = fileBesideModel(model, "config.json");
    return !config.empty() && readJsonFile(config, [&](JsonValue root) { type = root["problem_type"].text(); }) ? type : "";
}

std::vector<std::int32_t> classesOfFolders(const std::vector<std::string>& files, std::size_t classes,
                                           std::vector<std::string>& labels, Messages& notes) {
    std::set<std::string> folders, strangers;
    for (const std::string& file : files)
        if (const std::string folder = folderOf(file); !folder.empty())
            folders.insert(std::filesystem::path(folder).filename().string());
    if (labels.empty() && folders.size() == classes) {
        labels.assign(folders.begin(), folders.end());
        notes.push_back(Message("Assumed: the %1 folders are the model's classes, in the order of their names.", {classes}));
    }
    std::map<std::string, std::int32_t> known = classesByName(labels);
    for (std::size_t index = 0; labels.empty() && index < classes; ++index)
        known[std::to_string(index)] = static_cast<std::int32_t>(index);
    std::vector<std::int32_t> truths;
    for (const std::string& file : files) {
        std::int32_t& truth = truths.emplace_back(-1);
        const std::string folder = folderOf(file);
        for (const std::filesystem::path& part : std::filesystem::path(folder))
            if (const auto found = known.find(folderKey(part.string()));
                found != known.end() && std::cmp_less(found->second, classes))
                truth = found->second;
        if (truth < 0 && !folder.empty()) strangers.insert(folder);
    }
    // In a folder that is sorted otherwise, a name may be that of a class by chance.
    if (2 * static_cast<std::size_t>(ranges::count(truths, -1)) > files.size() && !strangers.empty()) {
        notes.push_back(Message("The folders, such as '%1', are not named after the model's classes, so there is no accuracy.",
                                {*strangers.begin()}));
        return {};
    }
    if (labels.empty() && !folders.empty())
        notes.push_back(Message("Assumed: the names of the folders are the numbers of the classes."));
    if (!strangers.empty())
        notes.push_back(Message(
            "%1 %plural{folder names|folders name}1 no class of the model and %plural{gives|give}1 no accuracy, such as '%2'.",
            {strangers.size(), *strangers.begin()}));
    return truths;
}

}  // namespace loom

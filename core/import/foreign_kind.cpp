#include "core/import/foreign_kind.h"

#include <algorithm>
#include <array>

#include "core/base/typed_text.h"
#include "core/extension/core_feature.h"
#include "core/io/text/json_fault.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

using std::string_view_literals::operator""sv;

struct Kind {
    std::string_view magic;
    Text name;
};

// Magic numbers, from the formats' specifications.
constexpr std::array<Kind, 11> kBinary{{{"\x89PNG\r\n"sv, Text("a PNG picture")},
                                        {"\xFF\xD8\xFF"sv, Text("a JPEG picture")},
                                        {"GIF8"sv, Text("a GIF picture")},
                                        {"%PDF-"sv, Text("a PDF document")},
                                        {"\x7F"
                                         "ELF"sv,
                                         Text("a program")},
                                        {"SQLite format 3\0"sv, Text("an SQLite database")},
                                        {"\xD0\xCF\x11\xE0"sv, Text("an old Office document; save it as .xlsx or CSV")},
                                        {"{\\rtf"sv, Text("a text document (RTF)")},
                                        {"PAR1"sv, Text("a Parquet table")},
                                        {"\x89HDF\r\n"sv, Text("an HDF5 file")},
                                        {"#!"sv, Text("a script")}}};

// The keys at the top of an object, at most five.
std::string keysOf(std::string_view json) {
    std::string keys;
    std::size_t count = 0;
    eachTopLevelKey(json.substr(0, 65536), [&](std::string_view key) {
        keys += (count == 0 ? "'" : ", '") + std::string(key.substr(0, 40)) + "'";
        return ++count < 5;
    });
    return keys;
}

}  // namespace

Message foreignKind(std::string_view content) {
    for (const Kind& kind : kBinary)
        if (content.starts_with(kind.magic)) return kind.name;
    const std::string_view text = withoutLeadingBlanks(content);
    if (Message kind = firstAnswer(coreFeatures(), &CoreFeature::foreignKind, content); !kind.empty()) return kind;
    if (text.starts_with("{")) {
        if (!firstTopLevelKey(text, {"clusterloom-answers"}).empty())
            return Message("a student's answers to a lesson; 'clusterloom lesson results FOLDER' judges a folder of such files");
        if (!firstTopLevelKey(text, {"nodes", "builder"}).empty()) return Message("a platform; it is given with --platform");
        const std::string keys = keysOf(text);
        return keys.empty() ? Message("JSON without a key") : Message("JSON with the keys %1", {keys});
    }
    if (text.starts_with("[") && meansJson(text)) return Message("a JSON list");
    const std::string root = lowerCase(xmlRoot(content));
    if (root == "html" || lowerCase(text.substr(0, 14)) == "<!doctype html") return Message("a web page");
    if (!root.empty()) return Message("XML with the root element '%1'", {root.substr(0, 40)});
    const bool calls =
        text.find("function react(") != std::string_view::npos || text.find("function plan(") != std::string_view::npos;
    return calls ? Message("a scheduler's script; it is given with --scheduler") : Message();
}

}  // namespace loom

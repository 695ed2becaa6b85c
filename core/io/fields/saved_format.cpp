#include "core/io/fields/saved_format.h"

#include <algorithm>

#include "core/base/typed_text.h"

namespace loom {

void SavedFormatFinder::watch(Fields& reader, DescribeFields describe) {
    reader.formatFinder_ = this;
    describe(reader);
}

void SavedFormatFinder::add(std::uint32_t format) { format_ = std::max(format_, format); }

// The name of a script or another file has no row.
void SavedFormatFinder::addSpec(std::string_view text, const std::vector<RegistryEntry>& registry) {
    const Result<Spec> spec = parseSpec(text);
    last_ = spec ? *spec : Spec();
    if (const Result<Spec> spelled = asRegistered(last_, registry, Message())) last_ = *spelled;
    for (const RegistryEntry& row : registry) {
        if (!sameWord(row.name, last_.name)) continue;
        add(row.savedFormat);
        for (const ParamDef& param : row.params) {
            const std::string* value = last_.find(param.name);
            if (value == nullptr) continue;
            add(param.savedFormat);
            for (const auto& [word, since] : param.choiceFormats)
                if (sameWord(word, *value)) add(since);
        }
    }
}

void SavedFormatFinder::addNestedSpec(const char* parameter, const std::vector<RegistryEntry>& registry) {
    const Spec outer = last_;
    if (const std::string* text = outer.find(parameter)) addSpec(*text, registry);
    last_ = outer;
}

Result<std::uint32_t> savedFormatOf(const Json& object, DescribeFields describe) {
    SavedFormatFinder finder;
    const Status read = readFields(object, "", [&](Fields& f) { finder.watch(f, describe); });
    if (!read) return read.error();
    return finder.format();
}

}  // namespace loom

#include "core/export/registry_chinese.h"

#include <map>

#include "core/base/phrasebook.h"
#include "core/export/player/player_files.h"
#include "core/text/xml_tree.h"

namespace loom {

namespace {

std::string childText(const XmlElement& parent, std::string_view name) {
    for (const XmlElement& child : parent.children())
        if (child.name() == name) return child.content();
    return {};
}

std::map<std::string, std::string> registryInChinese() {
    std::map<std::string, std::string> words;
    const Result<XmlTree> tree = XmlTree::parse(playerFile("registry_zh_CN.ts"));
    if (!tree) return words;
    for (const XmlElement& context : tree->root().children()) {
        if (childText(context, "name") != "registry") continue;
        for (const XmlElement& message : context.children())
            words[childText(message, "source")] = childText(message, "translation");
    }
    return words;
}

}  // namespace

std::string registryChinese(const std::string& english) {
    static const std::map<std::string, std::string> chinese = registryInChinese();
    return translated(english, [](const std::string& words) {
        const auto found = chinese.find(words);
        return found == chinese.end() ? std::string() : found->second;
    });
}

}  // namespace loom

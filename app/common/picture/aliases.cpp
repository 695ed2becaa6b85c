#include "app/common/picture/aliases.h"

namespace loom::picture {

std::string Aliases::nameOf(std::string_view raw) const {
    std::string name(raw);
    std::size_t longest = 0;
    for (const auto& [pattern, alias] : names) {
        if (pattern == raw) return alias;
        if (!pattern.ends_with('*') || pattern.size() <= longest) continue;
        const std::string_view stem(pattern.data(), pattern.size() - 1);
        if (!raw.starts_with(stem)) continue;
        longest = pattern.size();
        name = alias;
        if (const std::size_t star = name.find('*'); star != std::string::npos) name.replace(star, 1, raw.substr(stem.size()));
    }
    return name;
}

}  // namespace loom::picture

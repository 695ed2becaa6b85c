#include "app/features/editor/edits/names.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include <QCoreApplication>

#include "core/base/ranges.h"

namespace loom {

Status checkNewName(const std::string& name, const NameSet& taken) {
    if (name.empty() || name == "*" || ranges::any_of(name, [](unsigned char c) { return c < ' '; }))
        return refusedEdit(QCoreApplication::translate("Edits", "A name must be one line of text, and cannot be empty or *."));
    if (taken.contains(name))
        return refusedEdit(QCoreApplication::translate("Edits", "The name %1 is taken.").arg(QString::fromStdString(name)));
    return Done{};
}

std::string FreshNames::like(const std::string& name) {
    if (taken_.insert(name).second) return name;
    const std::string stem = name.substr(0, name.find_last_not_of("0123456789") + 1);
    std::uint32_t own = 1;
    std::from_chars(name.data() + stem.size(), name.data() + name.size(), own);
    std::size_t& number = next_.try_emplace(stem, std::size_t{own} + 1).first->second;
    while (!taken_.insert(stem + std::to_string(number)).second) ++number;
    return stem + std::to_string(number);
}

}  // namespace loom

// Names of the things that edits act on.
#pragma once

#include <cstddef>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include <QString>

#include "app/text/text.h"
#include "core/base/result.h"
#include "core/io/text/renaming.h"

namespace loom {

using NameSet = std::unordered_set<std::string>;

struct NamedParts {
    NameList vertices{};     // nodes and switches, or tasks
    NameList connections{};  // cableName(), or edgeName()
    [[nodiscard]] bool empty() const { return vertices.empty() && connections.empty(); }
};
// The parts that an edit created; empty if it only changed or deleted parts.
using EditResult = Result<NamedParts>;

inline NameSet nameSet(const NameList& names) { return {names.begin(), names.end()}; }
inline Error refusedEdit(const QString& sentence) { return failureOf(sentence); }
// Refuses a name that is empty, "*", taken, or has control characters.
Status checkNewName(const std::string& name, const NameSet& taken);

class FreshNames {
public:
    explicit FreshNames(NameSet taken) : taken_(std::move(taken)) {}
    // `name` if it is free, else the same stem with the next free number: "n3" gives "n8" where n0 to n7 exist.
    std::string like(const std::string& name);

private:
    NameSet taken_;
    std::unordered_map<std::string, std::size_t> next_;  // the next number for each stem
};

}  // namespace loom

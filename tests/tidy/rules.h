// The house rules, as functions over one file's text.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace loom::test {

// One line of the project that breaks a rule: "PATH:LINE: what is wrong".
using Findings = std::vector<std::string>;

// The name of the feature in whose folder the file lies; empty for shared code.
std::string featureOf(const std::string& path);
// `path` is relative to the project's root with '/' between folders.
Findings checkIncludes(const std::string& path, const std::string& text);
Findings checkLength(const std::string& path, const std::string& text);
Findings checkBans(const std::string& path, const std::string& text);
// Range-for over a variable that the same file declares as an unordered container.
Findings checkUnorderedIteration(const std::string& path, const std::string& text);
// A search in the text of a message, or its comparison with a literal, also through a variable of the same function.
Findings checkWording(const std::string& path, const std::string& text);
// The types that a header defines, with their namespace: two headers must not define one name, even where no file includes
// both (the linker would take either's functions for both).
std::vector<std::string> typesDefined(const std::string& header);
// For each member function that a source file defines outside its class, the name of the class.
std::vector<std::string> classesImplemented(const std::string& source);
// The constants and types that a source file defines for itself. Files that are compiled together (resources/cmake/unity.cmake) must not
// use one name.
std::vector<std::string> ownNames(const std::string& source);
// For each folder, at any depth, the folders beside it that its files include: "core/results/trace" and "core/model/graph".
using RoomUses = std::map<std::string, std::set<std::string>>;
// Adds what one file includes.
void addRoomUses(const std::string& path, const std::string& text, RoomUses& uses);
// Every use that lies on a circle of folders.
Findings checkRoomOrder(const RoomUses& uses);
// The targets of a Markdown page's links that are paths, without their anchors. Code is skipped.
std::vector<std::string> linkedPaths(const std::string& page);
// All rules of one file.
Findings checkFile(const std::string& path, const std::string& text);

}  // namespace loom::test

// Keeps phrases out of users' text for which the field has a standard term.
#include <filesystem>
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"
#include "tests/tidy/rules.h"

namespace loom::test::retired_phrases {
namespace {

struct Retired {
    std::string_view phrase, standard;
};

constexpr Retired kRetired[] = {
    {"save point", "checkpoint"},
    {"backup cop", "speculative execution"},
    {"lack copies", "under-replicated"},
    {"closed form", "formula"},
    {"known item", "gold item"},
    {"joining answers", "aggregation"},
    {"\"its way\"", "History"},
    {"take with you", "Takeaway"},
    {"\"mean stay", "mean response time"},
    {"attempts in vain", "wasted attempts"},
    {"left out of the picture", "nothing"},
    {"1 in 20 beyond", "95th percentile"},
    {"usual end", "median end"},
    {"most in it\"", "peak"},
    {"gone for good", "permanently"},
    {"nodes with room", "enough free resources"},
    {"存档点", "检查点"},
    {"保存点", "检查点"},
    {"已知题", "金标准题"},
};

// The first two list the phrases as synonyms. The others have names that saved runs and programs rely on.
const std::set<std::string> kExempt{"resources/manual/glossary.md",
                                    "core/base/nearest.cpp",
                                    "app/text/system_text.cpp",
                                    "core/features/crowd/system/crowd_plan.cpp",
                                    "core/features/ranks/gang/gang_rules.cpp",
                                    "core/results/trace/recovery_rules.cpp"};

Findings retiredPhrasesIn(const std::string& path, const std::string& text) {
    const auto isLetter = [](char c) { return c >= 'a' && c <= 'z'; };
    Findings found;
    std::istringstream lines(text);
    int number = 1;
    for (std::string line; std::getline(lines, line); ++number) {
        if (path.ends_with(".cpp") || path.ends_with(".h")) line = line.substr(0, line.find("// "));
        // Exports keep the heading under which a column was released.
        if (const std::size_t at = line.find(".released = "); at != std::string::npos) line.erase(at, line.find('}', at) - at);
        for (char& c : line) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
        for (const auto& [phrase, standard] : kRetired)
            if (const std::size_t at = line.find(phrase); at != std::string::npos && (at == 0 || !isLetter(line[at - 1])))
                found.push_back(path + ":" + std::to_string(number) + ": say " + std::string(standard));
    }
    return found;
}

TEST(RetiredPhrases, AreFoundInTextsButNotInCommentsOrOtherWords) {
    EXPECT_EQ(retiredPhrasesIn("a.cpp", "// a save point\ntr(\"Save points\");\nfailure(\"unknown item\");"),
              Findings{"a.cpp:2: say checkpoint"});
    EXPECT_EQ(retiredPhrasesIn("a.cpp", R"({.released = "save points"}, {Text("closed form")})"),
              Findings{"a.cpp:1: say formula"});
}

TEST(RetiredPhrases, StandInNothingThatUsersRead) {
    const std::set<std::string> kinds{".cpp", ".h", ".html", ".js", ".json", ".lua", ".md", ".py", ".pyi", ".sh", ".ts"};
    std::vector<std::string> paths{"README.md"};
    for (const char* folder : {"app", "core", "sim", "resources", "examples", "packaging"})
        for (const auto& entry : std::filesystem::recursive_directory_iterator(sourceFolder() / folder))
            if (kinds.contains(entry.path().extension())) paths.push_back(entry.path().lexically_relative(sourceFolder()));
    ASSERT_GT(paths.size(), 1000u);
    for (const std::string& path : paths) {
        if (kExempt.contains(path)) continue;
        EXPECT_EQ(retiredPhrasesIn(path, readFile(sourceFolder() / path)), Findings{});
    }
}

}  // namespace
}  // namespace loom::test::retired_phrases

#include <filesystem>
#include <regex>
#include <sstream>

#include <gtest/gtest.h>

#include "tests/support/paths.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"
#include "tests/tidy/rules.h"

namespace loom::test {
namespace {

// For each feature, those that it says it needs.
RoomUses declaredFeatures() {
    RoomUses needs;
    std::istringstream lines(readFile(sourcePath("resources/cmake/features.txt")));
    for (std::string line; std::getline(lines, line);) {
        if (line.empty() || line.starts_with('#')) continue;
        std::set<std::string>& needed = needs[line.substr(0, line.find(':'))];
        std::istringstream words(line.substr(line.find(':') + 1));
        for (std::string word; words >> word;) needed.insert(word);
    }
    return needs;
}

TEST(FeatureList, HasNoCircleAndNoUnknownName) {
    const RoomUses needs = declaredFeatures();
    ASSERT_GT(needs.size(), 20u);
    for (const std::string& finding : checkRoomOrder(needs)) ADD_FAILURE() << finding;
    for (const auto& [name, needed] : needs)
        for (const std::string& other : needed) EXPECT_TRUE(needs.contains(other)) << name << " needs the unknown " << other;
}

TEST(FeatureList, NamesEveryFolderAndWhatItIncludes) {
    RoomUses needs = declaredFeatures();
    needs["bootstrap"] = {};  // only the minimal window links it
    std::size_t foreignIncludes = 0;
    for (const char* layer : {"core", "sim", "app"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(sourceFolder() / layer / "features")) {
            if (entry.path().extension() != ".h" && entry.path().extension() != ".cpp") continue;
            const std::string own = featureOf(entry.path().lexically_relative(sourceFolder()).generic_string());
            ASSERT_TRUE(needs.contains(own)) << "resources/cmake/features.txt lacks " << own;
            std::istringstream lines(readFile(entry.path()));
            for (std::string line; std::getline(lines, line);) {
                const std::string other = line.starts_with("#include") ? featureOf(line.substr(line.find('"') + 1)) : "";
                if (other.empty() || other == own) continue;
                EXPECT_TRUE(needs[own].contains(other)) << entry.path() << " includes " << other << " without saying so";
                ++foreignIncludes;
            }
        }
    }
    EXPECT_GT(foreignIncludes, 100u);
}

// A plan goes one way, and only its last step writes sentences. Errors and warnings have no full stop.
TEST(PlanningSteps, IncludeNoLaterOneAndLeaveSentencesToTheLast) {
    const std::string planning = "sim/features/planning/";
    const std::vector<std::string> steps{"question", "subject", "search", "verdict", "words"};
    const std::regex sentence(R"re("[^"]* [^"]*[a-z0-9}]\."[,)])re");
    std::size_t files = 0;
    for (auto step = steps.begin(); step != steps.end() - 1; ++step)
        for (const auto& entry : std::filesystem::recursive_directory_iterator(sourceFolder() / planning / *step)) {
            if (!entry.is_regular_file()) continue;
            ++files;
            std::istringstream lines(readFile(entry.path()));
            for (std::string line; std::getline(lines, line);) {
                for (auto later = step + 1; later != steps.end(); ++later)
                    EXPECT_EQ(line.find(planning + *later), std::string::npos) << entry.path() << " includes " << *later;
                EXPECT_FALSE(line.find("//") == std::string::npos && std::regex_search(line, sentence)) << entry.path() << line;
            }
        }
    EXPECT_GT(files, 50u);
}

}  // namespace
}  // namespace loom::test

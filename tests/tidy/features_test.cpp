#include <filesystem>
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

}  // namespace
}  // namespace loom::test

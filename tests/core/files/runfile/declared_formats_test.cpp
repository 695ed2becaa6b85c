// Whatever the last release cannot read states a later format of saved runs.
#include <gtest/gtest.h>

#include <set>
#include <sstream>

#include "core/features/programs/protocols/registry.h"
#include "core/io/fields/outline.h"
#include "core/scenario/scenario_fields.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

// Each line of released_names.txt has a kind of object with its keys, or a row with its parameters and choices, as of this
// format. When the next one is released, raise the number and add the names that the tests then print.
constexpr std::uint32_t kLastReleasedFormat = kWithSpeedups;
static_assert(kRunFileVersion <= kLastReleasedFormat + 1);

class DeclaredFormats : public ::testing::Test {
protected:
    void SetUp() override {
        std::istringstream lines(readFile(sourceFolder() / "tests/core/files/runfile/released_names.txt"));
        for (std::string line, owner; std::getline(lines, line);) {
            std::istringstream words(line);
            words >> owner;
            released_.insert(owner);
            for (std::string name; words >> name;) released_.insert(owner + " " + name);
        }
    }

    void expectReleased(const std::string& name) {
        EXPECT_TRUE(released_.contains(name)) << name << " is new, and must state format " << kLastReleasedFormat + 1;
        ++checked_;
    }

    void checkKeys(const std::string& definition) {
        if (!visited_.insert(definition).second) return;
        for (const KeyOutline& key : scenarioOutline().keys.at(definition)) {
            if (key.savedFormat > kLastReleasedFormat) continue;
            expectReleased("{" + definition + "} " + key.name);
            for (const std::string& inner : key.definitions) checkKeys(inner);
        }
    }

    void checkRow(const std::string& owner, const RegistryEntry& row) {
        expectReleased(owner);
        for (const ParamDef& param : row.params) {
            if (param.savedFormat > kLastReleasedFormat) continue;
            expectReleased(owner + " " + param.name);
            std::vector<std::string> words = param.choices;
            for (const auto& [word, format] : param.choiceFormats)
                if (format > kLastReleasedFormat) std::erase(words, word);
            for (const std::string& word : words) expectReleased(owner + " " + param.name + "=" + word);
        }
    }

    std::set<std::string> released_, visited_;
    std::size_t checked_ = 0;
};

TEST_F(DeclaredFormats, NewKeysStateTheirs) {
    checkKeys("");
    EXPECT_GT(checked_, 600u);
}

TEST_F(DeclaredFormats, NewRowsParametersAndChoicesStateTheirs) {
    for (const auto& [key, form] : scenarioOutline().forms) {
        if (form.registry == nullptr) continue;
        // The protocols in Lua come after the others. They need no format, because a saved run has their source.
        const std::size_t rows = form.registry == programEntries ? programRegistry().size() : form.registry().size();
        for (const RegistryEntry& row : std::span(form.registry()).first(rows))
            if (row.savedFormat <= kLastReleasedFormat) checkRow(key + "=" + row.name, row);
    }
    EXPECT_GT(checked_, 2000u);
}

}  // namespace
}  // namespace loom::test

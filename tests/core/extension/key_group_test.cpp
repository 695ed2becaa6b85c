#include "core/scenario/key_group.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "core/io/fields/fields.h"

namespace loom {
namespace {

void describeMottoKey(Fields& f, std::string& motto) { f.key("motto").text(motto); }

TEST(FeatureSettings, ReadingAddsThemAndWritingDoesNot) {
    ScenarioFile file;
    const auto describe = [&](Fields& f) { describeSettings<std::string, describeMottoKey>(f, file); };
    const std::string* absent = &std::as_const(file).of<std::string>();
    EXPECT_TRUE(writeFields(describe).empty());
    EXPECT_EQ(&std::as_const(file).of<std::string>(), absent);

    const Json given = Json::parse(R"({"motto": "onward"})");
    ASSERT_TRUE(readFields(given, "", describe).ok());
    EXPECT_EQ(writeFields(describe).dump(), given.dump());
}

}  // namespace
}  // namespace loom

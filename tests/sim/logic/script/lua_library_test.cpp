// The functions that scripts are offered beside those of Lua itself.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/features/schedulers/lua_scheduler.h"
#include "tests/support/paths.h"

namespace loom::test {
namespace {

std::string textOf(const char* name) {
    std::ifstream file(std::filesystem::path(sourcePath()) / "tests/sim/logic/script" / name, std::ios::binary);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
}

TEST(LuaLibrary, PortableMathKeepsExactResultsAndIdentities) {
    const auto made = makeLuaScheduler("my.lua", R"(
        for n = -1000, 1000 do assert(math.log(2.0 ^ n, 2) == n, n) end
        for n = 0, 22 do assert(math.log10(10.0 ^ n) == n, n) end
        assert(math.pow(-2, 3) == -8 and math.pow(-2, 2) == 4 and math.atan2(0, -1) == math.pi and math.tanh(-800) == -1)
        for x = -3, 3, 0.125 do
          assert(math.abs(math.cosh(x) + math.sinh(x) - math.exp(x)) < 1e-14, x)
          assert(math.abs(math.tanh(x) - 1 + 2 / (math.exp(2 * x) + 1)) < 1e-14, x)
        end
        function react() end)");
    EXPECT_TRUE(made.ok()) << made.error().text();
}

// lua_54.txt holds what Debian's Lua 5.4.4 gives for each expression.
TEST(LuaLibrary, GivesWhatLua54Gives) {
    std::string script = textOf("outcome.lua") + "local wrong = ''\n";
    std::istringstream lines(textOf("lua_54.txt"));
    int count = 0;
    for (std::string line; std::getline(lines, line); ++count) {
        const std::size_t tab = line.find('\t');
        ASSERT_NE(tab, std::string::npos) << line;
        const std::string expression = line.substr(0, tab);
        script.append("do local got = outcome(function() return ").append(expression).append(" end)\nif got ~= [==[");
        script.append(line, tab + 1).append("]==] then wrong = wrong .. [==[").append(expression);
        script.append("]==] .. ' gives ' .. got .. '; ' end end\n");
    }
    EXPECT_GT(count, 400);
    const auto made = makeLuaScheduler("my.lua", script + "if wrong ~= '' then error(wrong, 0) end\nfunction react() end");
    EXPECT_TRUE(made.ok()) << made.error().text();
}

// Windows editors write a byte order mark and "\r\n"; scripts for a shell name their interpreter.
TEST(LuaLibrary, ReadsFilesAsEditorsSaveThem) {
    const std::string body = "function react() end\r\n";
    for (const std::string& start :
         {std::string("\xEF\xBB\xBF"), std::string("#!/usr/bin/env lua\r\n"), std::string("\xEF\xBB\xBF#!/usr/bin/lua\n")})
        EXPECT_TRUE(makeLuaScheduler("my.lua", start + body).ok()) << start;
    EXPECT_EQ(makeLuaScheduler("my.lua", "#!/usr/bin/lua\r\n\r\nerror('here')\r\n").error().text(), "my.lua:3: here");
    std::string utf16 = "\xFF\xFE";
    for (const char c : body) utf16 += {c, '\0'};
    EXPECT_TRUE(makeLuaScheduler("my.lua", utf16).ok());
}

}  // namespace
}  // namespace loom::test

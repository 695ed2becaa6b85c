// The operator ^, which scripts get as a call of a portable function.
#include <gtest/gtest.h>

#include <string>

#include "core/base/portable.h"
#include "sim/features/lessons/lua_expression.h"
#include "sim/features/schedulers/lua_scheduler.h"

namespace loom::test::lua_power_test {

std::string errorOfScript(const std::string& script) {
    const auto loaded = makeLuaScheduler("my.lua", script + "\nfunction react() end");
    return loaded ? std::string() : loaded.error().text();
}

// The C library gives another last bit for about one in a thousand of these powers.
TEST(LuaPower, GivesThePortableBitsByEveryWay) {
    EXPECT_EQ(errorOfScript(R"(
        for i = 1, 20000 do
          local x = i / 977
          local text, power = ("%.17g"):format(x), math.pow(x, 1.5)
          assert(x ^ 1.5 == power and text ^ "1.5" == power and getmetatable("").__pow(text, 1.5) == power, i)
        end
        assert(10 ^ 23 == 1e23))"),
              "");
    EXPECT_EQ(std::get<double>(evaluateLua("10 ^ 23", {}).value()), portablePow(10, 23));
}

TEST(LuaPower, KeepsExactResults) {
    EXPECT_EQ(errorOfScript(R"(
        assert(2 ^ 10 == 1024 and math.type(2 ^ 10) == "float" and 2 ^ -1074 == 5e-324 and 2 ^ 1024 == math.huge)
        assert(3 ^ 20 == 3486784401 and 9 ^ .5 == 3 and (-2) ^ 3 == -8 and 0 ^ 0 == 1 and 0 ^ -1 == math.huge)
        assert((-0.5) ^ math.huge == 0 and (-8) ^ 0.5 ~= (-8) ^ 0.5 and 0.1 ^ 2.0 == 0.1 * 0.1))"),
              "");
}

TEST(LuaPower, KeepsPrecedenceAndFindsItsOperands) {
    EXPECT_EQ(errorOfScript(R"lua(
        local t = {2, a = {b = 3}, f = function() return 2, 5 end}
        assert(-2^4 == -16 and 2^3^2 == 512 and 2^2^3 == 256 and 2^-1^3 == 0.5 and 2*3^3*2 == 108 and 2^#t == 2)
        assert(t.a.b^t[1] == 9 and t:f()^t.f"^" == 4 and t.f{2^3}^3 == 8 and (1+1)^(1+2) == 8 and 2^3 .. "" == "8.0")
        assert(0xe-1^3 == 13 and 1e+1^3 == 1000 and 0x1p-1^3 == 0.125 and select("#", ...) == 0)
        assert((function(...) return(...)^... end)(3, 4) == 27)
        local y = 2^3
        (t.f)()
        y = y^t[1] ::label::
        assert(y == 64 --[=[ ^ ]] ' ]=] and #"a^b\"^" == 5 and #[[a^b]] == 3) -- ^ ")lua"),
              "");
}

TEST(LuaPower, GivesMetamethodsBothOperands) {
    EXPECT_EQ(errorOfScript(R"(
        local t = setmetatable({}, {__pow = function(a, b) return type(a) .. " " .. type(b) end})
        assert(t ^ 3 == "table number" and 3 ^ t == "number table" and "a" ^ t == "string table")
        assert(t ^ function() if t then end end == "table function"))"),
              "");
}

TEST(LuaPower, KeepsTheMessagesOfLua) {
    const std::string ofNil = "attempt to perform arithmetic on a nil value ";
    EXPECT_EQ(errorOfScript("x = 2 ^\n3\ny = z ^ 3"), "my.lua:3: " + ofNil + "(global 'z')");
    EXPECT_EQ(errorOfScript("local n x = 2 ^ n"), "my.lua:1: " + ofNil + "(local 'n')");
    EXPECT_EQ(errorOfScript("local n function f() return n ^ 3 end f()"), "my.lua:1: " + ofNil + "(upvalue 'n')");
    EXPECT_EQ(errorOfScript("x = 2 ^ math.e"), "my.lua:1: " + ofNil + "(field 'e')");
    EXPECT_EQ(errorOfScript("x = 'a' ^ 3"), "my.lua:1: attempt to pow a 'string' with a 'number'");
    EXPECT_EQ(errorOfScript("x = 2 ^ ^ 3"), "my.lua:1: unexpected symbol near '^'");
}

}  // namespace loom::test::lua_power_test

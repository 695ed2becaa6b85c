#include "core/features/lua/lua_math.h"

#include <cmath>

#include "core/base/portable.h"
#include "core/features/lua/lua_sandbox.h"
#include "core/features/lua/portable_angles.h"

namespace loom {

namespace {

// As in Lua, the powers of 2 and of 10 have exact logarithms to these bases.
double logToBase(double x, double base) {
    const double unit = portableLog(base), quotient = portableLog(x) / unit;
    if (base != 2 && base != 10) return quotient;
    const double whole = std::round(quotient), power = portablePow(base, whole);
    return std::isnormal(power) ? whole + portableLog(x / power) / unit : quotient;
}

double decimalLog(double x) { return logToBase(x, 10); }

// The factors are kept apart because e^x overflows before half of it does.
double hyperbolicCos(double x) {
    const double root = portableExp(std::fabs(x) / 2);
    return root / 2 * root + 0.5 / root / root;
}

// Near 0 the difference of the exponentials would cancel, so it takes the Taylor series there.
double hyperbolicSin(double x) {
    if (std::fabs(x) > 1) return std::copysign(hyperbolicCos(x) - portableExp(-std::fabs(x)), x);
    double series = 1;
    for (int n = 19; n > 1; n -= 2) series = 1 + series * x * x / (n * (n - 1));
    return x * series;
}

double hyperbolicTan(double x) { return std::fabs(x) > 20 ? std::copysign(1.0, x) : hyperbolicSin(x) / hyperbolicCos(x); }

// A call takes as long as many instructions, and an endless loop of calls must reach the sandbox's limit in time.
int pushMathResult(lua_State* state, double result) {
    constexpr std::uint64_t kInstructionsOfCall = 20;
    LuaSandbox::of(state).charge(kInstructionsOfCall);
    lua_pushnumber(state, result);
    return 1;
}

template <double (*function)(double)>
int luaUnary(lua_State* state) {
    return pushMathResult(state, function(luaL_checknumber(state, 1)));
}

int luaLog(lua_State* state) {
    const double x = luaL_checknumber(state, 1);
    return pushMathResult(state, lua_isnoneornil(state, 2) ? portableLog(x) : logToBase(x, luaL_checknumber(state, 2)));
}

int luaAtan(lua_State* state) {
    const double y = luaL_checknumber(state, 1);
    return pushMathResult(state, portableAtan2(y, luaL_optnumber(state, 2, 1)));
}

}  // namespace

int luaPortablePow(lua_State* state) {
    const double base = luaL_checknumber(state, 1), exponent = luaL_checknumber(state, 2);
    // Squares and the powers of two are the most frequent, and need no series.
    if (exponent == 2) return pushMathResult(state, base * base);
    if (base == 2 && std::fabs(exponent) < 2000 && exponent == std::floor(exponent))
        return pushMathResult(state, std::ldexp(1.0, static_cast<int>(exponent)));
    if (base < 0 && std::isfinite(base) && std::isfinite(exponent))  // the first factor is 1, -1 or not a number
        return pushMathResult(state, std::pow(-1.0, exponent) * portablePow(-base, exponent));
    return pushMathResult(state, portablePow(base, exponent));
}

void addPortableMath(lua_State* state) {
    constexpr luaL_Reg kFunctions[]{{"exp", luaUnary<portableExp>},
                                    {"log", luaLog},
                                    {"log10", luaUnary<decimalLog>},
                                    {"pow", luaPortablePow},
                                    {"sin", luaUnary<portableSin>},
                                    {"cos", luaUnary<portableCos>},
                                    {"tan", luaUnary<portableTan>},
                                    {"asin", luaUnary<portableAsin>},
                                    {"acos", luaUnary<portableAcos>},
                                    {"atan", luaAtan},
                                    {"atan2", luaAtan},
                                    {"sinh", luaUnary<hyperbolicSin>},
                                    {"cosh", luaUnary<hyperbolicCos>},
                                    {"tanh", luaUnary<hyperbolicTan>},
                                    {nullptr, nullptr}};
    luaL_setfuncs(state, kFunctions, 0);
}

}  // namespace loom

#include "core/base/param_defs.h"

#include <utility>

namespace loom {

ParamDef integerParam(std::string name, std::string value, double low, double high, std::string help) {
    return {std::move(name), ParamType::integer, std::move(value), std::move(help), low, high, {}, Dimension::number};
}

ParamDef numberParam(std::string name, std::string value, double low, double high, std::string help) {
    return {std::move(name), ParamType::number, std::move(value), std::move(help), low, high, {}, Dimension::number};
}

ParamDef quantityParam(std::string name, std::string value, Dimension dimension, double low, double high, std::string help) {
    return {std::move(name), ParamType::quantity, std::move(value), std::move(help), low, high, {}, dimension};
}

ParamDef booleanParam(std::string name, bool value, std::string help) {
    return {std::move(name), ParamType::boolean, value ? "true" : "false", std::move(help), 0, 0, {}, Dimension::number};
}

ParamDef textParam(std::string name, std::string value, std::string help) {
    return {std::move(name), ParamType::text, std::move(value), std::move(help), 0, 0, {}, Dimension::number};
}

ParamDef choiceParam(std::string name, std::string value, std::vector<std::string> choices, std::string help) {
    return {std::move(name), ParamType::choice, std::move(value), std::move(help), 0, 0, std::move(choices), Dimension::number};
}

ParamDef choiceParam(std::string name, const std::vector<std::string>& choices, std::string help) {
    return choiceParam(std::move(name), choices.front(), choices, std::move(help));
}

}  // namespace loom

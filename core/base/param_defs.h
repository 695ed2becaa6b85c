// Parameters for the rows of any registry. `value` is the default; ranges are inclusive.
#pragma once

#include <string>
#include <vector>

#include "core/base/spec.h"

namespace loom {

ParamDef integerParam(std::string name, std::string value, double low, double high, std::string help);
ParamDef numberParam(std::string name, std::string value, double low, double high, std::string help);
ParamDef quantityParam(std::string name, std::string value, Dimension dimension, double low, double high, std::string help);
ParamDef booleanParam(std::string name, bool value, std::string help);
ParamDef textParam(std::string name, std::string value, std::string help);
ParamDef choiceParam(std::string name, std::string value, std::vector<std::string> choices, std::string help);
// The first choice is the default.
ParamDef choiceParam(std::string name, const std::vector<std::string>& choices, std::string help);

}  // namespace loom

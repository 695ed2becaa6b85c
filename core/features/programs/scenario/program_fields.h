// The key "programs".
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describePrograms(Fields& f, ScenarioFile& file);
Status settleProgramTexts(ScenarioFile& file);

}  // namespace loom

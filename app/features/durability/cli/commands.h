#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareDurability;

}  // namespace loom::cli

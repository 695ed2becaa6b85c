// The commands that list a registry.
#pragma once

#include <string>
#include <vector>

#include "app/cli/commands.h"

namespace loom::cli {

struct ListingOptions {
    std::string name;  // empty: list every entry
    bool json = false;
};

// Adds NAME and --json. All lists share the values, because only one command runs.
void addListingOptions(CLI::App& command);
const ListingOptions& listingOptions();
// The command's name is the plural of what it lists. Returns the exit status.
int listRegistry(const CLI::App& command, const std::vector<RegistryEntry>& registry);

template <const std::vector<RegistryEntry>& (*Registry)()>
CommandAction declareRegistry(CLI::App& command) {
    addListingOptions(command);
    return [](const CLI::App& chosen) { return listRegistry(chosen, Registry()); };
}

}  // namespace loom::cli

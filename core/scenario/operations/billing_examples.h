// The bundled prices and power values. They are dated examples, and not part of the model.
#pragma once

#include <array>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace loom {

// A server as SPECpower_ssj2008 measured it.
struct PublishedServer {
    const char* name;
    const char* machine;
    const char* result;            // its number at https://www.spec.org/power_ssj2008/results/
    std::array<double, 11> watts;  // at 0, 10 ... 100 % load
};
std::span<const PublishedServer> publishedServers();
// A short citation of the server and its result.
std::string creditOf(const PublishedServer& server);

struct ExampleSheet {
    std::string name;  // "example:cloud"
    std::string json;
};
const std::vector<ExampleSheet>& examplePrices();
// The same lists for a platform with several providers or tiers: those that price traffic do so by the boundary that it crosses.
// Other platforms do without, because such prices need all records of a run and a newer format to save it.
const std::vector<ExampleSheet>& examplePricesWithEgress();
// Includes one sheet for each published server.
const std::vector<ExampleSheet>& examplePower();
// An error lists the known names.
Result<const ExampleSheet*> findExample(const std::vector<ExampleSheet>& examples, const std::string& name);

}  // namespace loom

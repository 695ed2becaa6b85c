// generate: a generator's workload as a file.
#pragma once

#include <cstdint>
#include <string>

namespace loom::cli {

// `begins`: what the clock shows at time 0; may be empty.
int generate(const std::string& workload, const std::string& output, std::uint64_t seed, const std::string& begins, bool json);

}  // namespace loom::cli

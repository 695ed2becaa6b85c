// etcd's test scripts (github.com/cockroachdb/datadriven): a command with lines of input, "----", and what is expected.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace loom::raft::test {

struct Step {
    std::size_t line = 0;
    std::vector<std::string> words;  // of the command; "cfg=(1, 2)" is one
    std::vector<std::string> input;
    std::vector<std::string> expected;
    // The value of "key=value"; empty: not there.
    [[nodiscard]] std::string argument(const std::string& key) const;
};

std::vector<Step> readScript(const std::filesystem::path& file);
// The numbers in "(1, 2,3)" or "1".
std::vector<std::string> listOf(const std::string& text);

}  // namespace loom::raft::test

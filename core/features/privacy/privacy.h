// The key "privacy" as written: where data may be, and where it may be processed.
#pragma once

#include <string>
#include <vector>

namespace loom {

struct Residency;  // the rules resolved for every task and data object

// Files are selected by patterns of their names, and tasks by patterns of their names or kinds.
struct PrivacyRule {
    std::vector<std::string> data = {};
    std::vector<std::string> inputsOf = {};  // tasks whose workflow inputs are restricted
    std::vector<std::string> tasks = {};     // tasks that are restricted together with their outputs
    std::vector<std::string> regions = {};   // words that nodes answer to, any of which will do; empty: anywhere
    bool enclave = false;                    // the data is processed only in enclaves
    friend bool operator==(const PrivacyRule&, const PrivacyRule&) = default;
};

struct Enclaves {
    std::vector<std::string> on = {};  // words that nodes answer to; empty: every node has an enclave
    double slowdown = 1.25;            // factor of a task's time; assumed
    friend bool operator==(const Enclaves&, const Enclaves&) = default;
};

struct Privacy {
    std::vector<PrivacyRule> rules = {};        // empty where the key is absent
    std::vector<std::string> anonymisers = {};  // tasks whose outputs inherit no rule
    Enclaves enclaves = {};
    bool enforce = true;  // false: the run ignores the rules, and their violations are counted
    friend bool operator==(const Privacy&, const Privacy&) = default;
};

}  // namespace loom

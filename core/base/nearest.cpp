#include "core/base/nearest.h"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// Levenshtein's distance, letter case ignored.
std::size_t editDistance(std::string_view a, std::string_view b) {
    const auto lower = [](char c) { return std::tolower(static_cast<unsigned char>(c)); };
    std::vector<std::size_t> row(b.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (std::size_t i = 0; i < a.size(); ++i) {
        std::size_t diagonal = std::exchange(row[0], i + 1);
        for (std::size_t j = 0; j < b.size(); ++j) {
            const std::size_t substituted = diagonal + (lower(a[i]) == lower(b[j]) ? 0 : 1);
            diagonal = row[j + 1];
            row[j + 1] = std::min({row[j] + 1, row[j + 1] + 1, substituted});
        }
    }
    return row.back();
}

// Each row lists terms for one thing, the standard term first.
constexpr std::string_view kSynonymRows[][5]{
    {"checkpoint", "checkpointing", "save point", "save"},
    {"speculative execution", "speculation", "second attempts", "backup task", "backup copy"},
    {"replicas", "replication", "replication factor", "copies"},
    {"formula", "law", "closed form"},
    {"metric", "measure"},
    {"gold", "gold item", "known item"},
    {"aggregation", "join"},
    {"interruptions", "stops"},
    {"attempts", "tries", "retries", "retry"},
    {"baseline", "ghost"},
    {"makespan", "completion time", "schedule length"},
    {"response time", "turnaround", "sojourn time"},
    {"latency", "delay"},
    {"nodes", "machines", "computers", "hosts", "servers"},
    {"cores", "cpus", "processors"},
    {"memory", "ram"},
    {"platform", "cluster", "topology"},
    {"workload", "workflow", "task graph", "dag"},
    {"failures", "faults"},
    {"consensus", "raft", "paxos"},
    {"gossip", "epidemic"},
    {"heartbeat", "failure detector", "detection"},
    {"fifo", "fcfs", "first come first served"},
    {"timeline", "gantt", "gantt chart"},
    {"run", "simulate"},
};

// "savePoints" and "save point" both become "savepoint".
std::string synonymKey(std::string_view word) {
    std::string key;
    for (const char c : word)
        if (c != ' ' && c != '-' && c != '_') key += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    if (key.ends_with('s')) key.pop_back();
    return key;
}

}  // namespace

std::vector<std::string_view> synonymsOf(std::string_view word) {
    const std::string key = synonymKey(word);
    const auto isWord = [&](std::string_view term) { return !term.empty() && synonymKey(term) == key; };
    std::vector<std::string_view> others;
    for (const auto& row : kSynonymRows) {
        if (ranges::none_of(row, isWord)) continue;
        for (const std::string_view term : row)
            if (!term.empty() && !isWord(term)) others.push_back(term);
    }
    return others;
}

std::string nearestWord(std::string_view word, const std::vector<std::string>& candidates) {
    constexpr std::size_t kLongestWord = 200;  // a hostile word must not cost quadratic time
    std::string best;
    std::size_t bestDistance = 0;
    if (word.size() > kLongestWord) return best;
    for (const std::string& candidate : candidates) {
        const bool firstPart = !word.empty() && candidate.starts_with(word) && candidate[word.size()] == '-';
        const std::size_t distance = firstPart ? 1 : editDistance(word, candidate);  // "easy" is one slip from "easy-count"
        if (distance * 2 > std::max(word.size(), candidate.size())) continue;
        if (best.empty() || distance < bestDistance) {
            best = candidate;
            bestDistance = distance;
        }
    }
    if (!best.empty() && bestDistance <= 1) return best;
    for (const std::string_view synonym : synonymsOf(word))
        for (const std::string& candidate : candidates)
            if (synonymKey(candidate) == synonymKey(synonym)) return candidate;
    return best;
}

Message didYouMean(std::string_view word, const std::vector<std::string>& known) {
    const std::string near = nearestWord(word, known);
    return near.empty() ? Message() : Message("; did you mean '%1'?", {near});
}

Message unknownWord(const Message& what, std::string_view word, const std::vector<std::string>& known) {
    Message hint = didYouMean(word, known);
    if (hint.empty() && !known.empty()) hint = Message("; known: %1", {joinTexts(known, ", ")});
    return Message(kUnknownWord, {what, word.substr(0, 80), hint});
}

}  // namespace loom

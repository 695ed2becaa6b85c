#include "tests/core/features/programs/protocols/raft/scripts.h"

#include <fstream>
#include <utility>

namespace loom::raft::test {

namespace {

std::vector<std::string> split(const std::string& text) {
    std::vector<std::string> words(1);
    int open = 0;
    for (const char c : text) {
        open += c == '(' ? 1 : c == ')' ? -1 : 0;
        if (c != ' ')
            words.back() += c;
        else if (open == 0 && !words.back().empty())
            words.emplace_back();
    }
    if (words.back().empty()) words.pop_back();
    return words;
}

}  // namespace

std::string Step::argument(const std::string& key) const {
    for (const std::string& word : words)
        if (word.starts_with(key + "=")) return word.substr(key.size() + 1);
    return "";
}

std::vector<Step> readScript(const std::filesystem::path& file) {
    std::vector<Step> steps;
    std::ifstream in(file);
    std::string text;
    enum class Part { outside, input, expected } part = Part::outside;
    for (std::size_t line = 1; std::getline(in, text); ++line) {
        if (part == Part::outside) {
            if (text.empty() || text[0] == '#') continue;
            steps.push_back({line, split(text), {}, {}});
            part = Part::input;
        } else if (part == Part::input) {
            if (text == "----")
                part = Part::expected;
            else
                steps.back().input.push_back(text);
        } else if (text.empty()) {
            part = Part::outside;
        } else {
            steps.back().expected.push_back(text);
        }
    }
    return steps;
}

std::vector<std::string> listOf(const std::string& text) {
    std::vector<std::string> items;
    std::string item;
    for (const char c : text + ",") {
        if (c == '(' || c == ')' || c == ' ') continue;
        if (c != ',')
            item += c;
        else if (!item.empty())
            items.push_back(std::exchange(item, {}));
    }
    return items;
}

}  // namespace loom::raft::test

#include "core/base/catalogue.h"

#include <algorithm>
#include <map>
#include <utility>

#include <pugixml.hpp>

#include "core/base/embedded_file.h"
#include "core/base/pattern.h"

namespace loom {

std::span<const EmbeddedFile> catalogueFiles();

namespace {

// The key is the pattern, and a context follows it after a zero byte.
using TranslationTable = std::map<std::string, std::string, std::less<>>;

const TranslationTable& chineseTable() {
    static const TranslationTable table = [] {
        const std::string_view file = catalogueFiles().front().text;
        pugi::xml_document document;
        document.load_buffer(file.data(), file.size(), pugi::parse_default | pugi::parse_ws_pcdata_single);
        TranslationTable read;
        for (const pugi::xml_node context : document.child("TS").children("context"))
            for (const pugi::xml_node message : context.children("message")) {
                if (!message.child("translation").attribute("type").empty()) continue;  // "unfinished"
                std::string key = message.child_value("source");
                if (!message.child("comment").empty()) (key += '\0') += message.child_value("comment");
                read.emplace(std::move(key), message.child_value("translation"));
            }
        return read;
    }();
    return table;
}

// Finds arguments under which a pattern reads as a text, by backtracking.
class PatternMatcher {
public:
    bool matches(std::string_view pattern, std::string_view text) {
        if (pattern.empty()) return text.empty();
        if (++steps_ > kMaxSteps) return false;
        const PatternPiece piece = takePiece(pattern);
        if (piece.kind == PatternPiece::Kind::literal || piece.kind == PatternPiece::Kind::name) {
            if (!text.starts_with(piece.text) || !matches(pattern, text.substr(piece.text.size()))) return false;
            literalBytes += piece.text.size();
            return true;
        }
        if (piece.kind == PatternPiece::Kind::argument) return matchesArgument(piece.argument, pattern, text);
        for (std::size_t choice = 0; choice < piece.choices.size(); ++choice) {
            if (!matches(std::string(piece.choices[choice]).append(pattern), text)) continue;
            if (piece.kind == PatternPiece::Kind::select) set(piece.argument, std::to_string(choice));
            if (piece.kind == PatternPiece::Kind::plural && !has(piece.argument)) set(piece.argument, std::to_string(choice + 1));
            return true;
        }
        return false;
    }

    std::vector<std::string> arguments;
    std::size_t literalBytes = 0;
    bool allowsClauses = false;  // in every argument

private:
    static constexpr int kMaxSteps = 20'000;  // a stored text may be anything, and must not take long

    bool matchesArgument(std::size_t argument, std::string_view rest, std::string_view text) {
        // Where patterns compete, only the last argument holds whole clauses. Else an inner one could claim the text around it.
        const std::size_t longest =
            rest.empty() || allowsClauses ? text.size() : std::min({text.size(), text.find("; "), text.find(": ")});
        for (std::size_t length = rest.empty() ? text.size() : 0; length <= longest && steps_ <= kMaxSteps; ++length) {
            if (!matches(rest, text.substr(length))) continue;
            set(argument, std::string(text.substr(0, length)));
            return true;
        }
        return false;
    }
    [[nodiscard]] bool has(std::size_t argument) const { return argument < arguments.size() && !arguments[argument].empty(); }
    void set(std::size_t argument, std::string value) {
        arguments.resize(std::max(arguments.size(), argument + 1));
        arguments[argument] = std::move(value);
    }

    int steps_ = 0;
};

// A quick test that rules out most patterns.
bool hasLiteralsOf(std::string_view pattern, std::string_view text) {
    for (std::size_t at = 0; !pattern.empty();) {
        const PatternPiece piece = takePiece(pattern);
        if (piece.kind != PatternPiece::Kind::literal) continue;
        at = text.find(piece.text, at);
        if (at == std::string_view::npos) return false;
    }
    return true;
}

}  // namespace

const std::string* chineseOf(std::string_view pattern, std::string_view context) {
    const TranslationTable& table = chineseTable();
    const auto found = context.empty() ? table.find(pattern) : table.find((std::string(pattern) += '\0').append(context));
    return found == table.end() ? nullptr : &found->second;
}

std::vector<std::pair<std::string, std::string>> chineseOfContext(std::string_view context) {
    std::vector<std::pair<std::string, std::string>> entries;
    for (const auto& [key, chinese] : chineseTable())
        if (const std::size_t end = key.find('\0'); end != std::string::npos && key.compare(end + 1, key.size(), context) == 0)
            entries.emplace_back(key.substr(0, end), chinese);
    return entries;
}

bool canReadAs(std::string_view pattern, std::string_view english) {
    PatternMatcher matcher;
    matcher.allowsClauses = true;
    return hasLiteralsOf(pattern, english) && matcher.matches(pattern, english);
}

std::optional<PatternMatch> findPattern(std::string_view english) {
    std::optional<PatternMatch> best;
    std::size_t bestBytes = 0;
    for (const auto& [pattern, chinese] : chineseTable()) {
        if (pattern.size() <= bestBytes || !hasLiteralsOf(pattern, english)) continue;
        PatternMatcher matcher;
        if (!matcher.matches(pattern, english) || matcher.literalBytes <= bestBytes) continue;
        bestBytes = matcher.literalBytes;
        best = {pattern.c_str(), std::move(matcher.arguments)};
    }
    return best;
}

}  // namespace loom

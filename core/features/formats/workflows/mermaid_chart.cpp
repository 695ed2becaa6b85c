#include "core/features/formats/workflows/mermaid_chart.h"

#include <array>
#include <cctype>
#include <map>
#include <optional>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr std::size_t kMaxLinks = 2'000'000;
constexpr auto kNowhere = std::string_view::npos;

// The length of "flowchart LR" at the beginning of a line, or 0.
std::size_t headerLength(std::string_view line) {
    constexpr std::array<std::string_view, 11> kDirections{"", "TB", "TD", "BT", "RL", "LR", "BR", "<", ">", "^", "v"};
    const std::string_view head = trim(line.substr(0, std::min(line.find(';'), line.find("%%")))),
                           word = head.substr(0, head.find_first_of(" \t"));
    const std::string_view direction = trim(head.substr(word.size()));
    const bool isFlowchart = word == "flowchart" || word == "flowchart-elk" || (word == "graph" && !direction.empty());
    return isFlowchart && ranges::count(kDirections, direction) > 0 ? head.size() : 0;
}

// Each function takes what it reads from the front of the text, and fails without a message.
class ChartReader {
public:
    ChartReader(std::string_view content, std::string_view statements) : content_(content), rest_(statements) {}

    Result<MermaidChart> read() {
        for (skip(" \t\r\n;"); !rest_.empty(); skip(" \t\r\n;"))
            if (!statement())
                return failureAt(placeOf(content_, static_cast<std::size_t>(rest_.data() - content_.data())),
                                 chart_.links.size() > kMaxLinks
                                     ? Message("the flowchart has more than %1 links", {kMaxLinks})
                                     : Message("this is no node or link of a Mermaid flowchart: %1",
                                               {shown(rest_.substr(0, rest_.find_first_of("\r\n")))}));
        return std::move(chart_);
    }

private:
    std::string_view take(std::size_t count) {
        const std::string_view taken = rest_.substr(0, count);
        rest_.remove_prefix(taken.size());
        return taken;
    }
    std::string_view skip(std::string_view letters) { return take(rest_.find_first_not_of(letters)); }
    bool accept(std::string_view word) { return rest_.starts_with(word) && !take(word.size()).empty(); }
    [[nodiscard]] bool isAtEnd() const {
        return rest_.empty() || std::string_view("\r\n;").find(rest_[0]) != kNowhere || rest_.starts_with("%%");
    }

    // A hyphen belongs to a name unless a link begins with it.
    std::string_view name() {
        std::size_t size = 0;
        for (; size < rest_.size(); ++size) {
            const auto letter = static_cast<unsigned char>(rest_[size]);
            const bool isInside =
                size > 0 && size + 1 < rest_.size() && std::string_view("->.=: \r\n").find(rest_[size + 1]) == kNowhere;
            if (std::isalnum(letter) == 0 && letter < 0x80 && std::string_view("_./#$'*+!?").find(rest_[size]) == kNowhere &&
                !((letter == '-' || letter == ':') && isInside))
                break;
        }
        return take(size);
    }

    // Up to the bracket that closes the one at the front. Brackets within quotes do not count.
    std::optional<std::string_view> bracketed() {
        int depth = 0;
        bool isQuoted = false;
        for (std::size_t at = 0; at < rest_.size(); ++at) {
            isQuoted = isQuoted != (rest_[at] == '"');
            if (isQuoted) continue;
            depth += at == 0 || std::string_view("[({").find(rest_[at]) != kNowhere ? 1
                     : std::string_view("])}").find(rest_[at]) != kNowhere          ? -1
                                                                                    : 0;
            if (depth == 0) return take(at + 1);
        }
        return std::nullopt;
    }

    static std::string labelIn(std::string_view shape) {
        if (const std::size_t quote = shape.find('"'); quote != kNowhere && quote == shape.find_first_not_of("[({>/\\ "))
            return std::string(shape.substr(quote + 1, shape.rfind('"') - quote - 1));
        const std::size_t marks = std::min(shape.find_first_not_of("[({/\\", 1), shape.size() / 2);
        return std::string(shape.substr(marks, shape.size() - 2 * marks));
    }

    std::uint32_t numberOf(std::string_view id) {
        const auto [found, isNew] = numbers_.try_emplace(id, static_cast<std::uint32_t>(chart_.nodes.size()));
        if (isNew) {
            chart_.nodes.push_back({std::string(id)});
            isPlaced_.push_back(false);
        }
        if (!open_.empty() && !isPlaced_[found->second] && ranges::count(open_, found->second) == 0) {
            chart_.nodes[open_.back()].members.push_back(found->second);
            isPlaced_[found->second] = true;
        }
        return found->second;
    }

    bool node(std::vector<std::uint32_t>& group) {
        skip(" \t");
        const std::string_view id = name();
        if (id.empty()) return false;
        const bool hasData = accept("@");
        if (hasData && linkIds_.contains(id)) return bracketed().has_value();
        MermaidChart::Node& own = chart_.nodes[group.emplace_back(numberOf(id))];
        skip(" \t");
        if (!rest_.empty() && std::string_view("[({>").find(rest_[0]) != kNowhere) {
            const std::optional<std::string_view> shape = bracketed();
            if (!shape) return false;
            own.isStadium = shape->starts_with("([");
            own.isRectangle = shape->starts_with('[');
            if (!hasData) own.label = labelIn(*shape);
            if (const std::size_t key = shape->find("label:"); hasData && key != kNowhere) {
                const std::string_view value = trim(shape->substr(key + 6));
                own.label = value.starts_with('"') ? value.substr(1, value.find('"', 1) - 1)
                                                   : value.substr(0, value.find_first_of(",}\n"));
            }
        }
        if (accept(":::")) name();
        skip(" \t");
        return true;
    }

    bool nodes(std::vector<std::uint32_t>& group) {
        group.clear();
        while (node(group))
            if (!accept("&")) return true;
        return false;
    }

    struct Arrow {
        std::string_view label;
        bool isVisible = true, leadsBack = false, hasHead = false;
    };

    // "-->", "-. text .->", "==>|text|", and their kin.
    std::optional<Arrow> arrow() {
        if (const std::size_t mark = rest_.find_first_of("@ \t\n-=~"); mark != kNowhere && rest_[mark] == '@') {
            linkIds_.emplace(take(mark), 0);
            take(1);
        }
        Arrow found{.leadsBack = accept("<")};
        if (!found.leadsBack && !accept("o")) accept("x");
        const std::string_view line = skip("-=.~");
        if (line.size() < 2) return std::nullopt;
        found.isVisible = line[0] != '~';
        const auto head = [&] { return accept(">") || accept("o") || accept("x"); };
        found.hasHead = head();
        if (!found.hasHead && line.size() == 2) {
            const std::size_t end = rest_.find(line == "-." ? ".-" : line);
            if (end == kNowhere) return std::nullopt;
            found.label = trim(take(end));
            skip("-=.");
            found.hasHead = head();
        }
        skip(" \t");
        if (accept("|")) {
            found.label = trim(take(rest_.find('|')));
            if (!accept("|")) return std::nullopt;
        }
        skip(" \t\r\n");
        return found;
    }

    bool statement() {
        constexpr std::array<std::string_view, 6> kLooks{"style", "classDef", "class", "linkStyle", "click", "direction"};
        const std::string_view word = rest_.substr(0, rest_.find_first_of(" \t\r\n;:"));
        if (word == "accDescr" && trim(rest_.substr(word.size(), 4)).starts_with('{'))
            return !take(rest_.find('}')).empty() && accept("}");
        if (rest_.starts_with("%%") || word == "accTitle" || word == "accDescr") return !take(rest_.find('\n')).empty();
        if (ranges::count(kLooks, word) > 0) return !take(rest_.find_first_of(";\n")).empty();
        if (word == "end" && !open_.empty()) {
            open_.pop_back();
            return accept(word);
        }
        if (word == "subgraph") {
            const std::string_view title = trim(take(rest_.find_first_of(";\n")).substr(word.size()));
            open_.push_back(numberOf(title.starts_with('"') ? title : trim(title.substr(0, title.find('[')))));
            return chart_.nodes[open_.back()].isSubgraph = true;
        }
        std::vector<std::uint32_t> from, to;
        if (!nodes(from)) return false;
        for (; !isAtEnd(); from.swap(to)) {
            const std::optional<Arrow> link = arrow();
            if (!link || !nodes(to)) return false;
            for (const std::uint32_t source : from)
                for (const std::uint32_t target : to) {
                    if (link->isVisible) chart_.links.push_back({source, target, link->label, link->hasHead});
                    if (link->leadsBack) chart_.links.push_back({target, source, {}, true});
                    if (chart_.links.size() > kMaxLinks) return false;
                }
        }
        return true;
    }

    std::string_view content_, rest_;
    MermaidChart chart_;
    std::map<std::string_view, std::uint32_t> numbers_, linkIds_;
    std::vector<bool> isPlaced_;       // by node: it is a member of a subgraph
    std::vector<std::uint32_t> open_;  // subgraphs, the innermost last
};

}  // namespace

std::string_view mermaidStatements(std::string_view content) {
    Lines lines(content);
    bool mayBegin = true, isInFrontMatter = false, isInDirective = false;
    for (std::string_view line; lines.next(line);) {
        line = trim(line);
        if (line.starts_with("```mermaid") || (line.starts_with('<') && line.find("class=\"mermaid\"") != kNowhere)) {
            mayBegin = true;
        } else if (mayBegin && line == "---") {
            isInFrontMatter = !isInFrontMatter;
        } else if (isInDirective || line.starts_with("%%")) {
            isInDirective = (isInDirective || line.starts_with("%%{")) && !line.ends_with("%%");
        } else if (mayBegin && !isInFrontMatter && !line.empty()) {
            const std::size_t header = headerLength(line);
            const std::string_view rest = content.substr(static_cast<std::size_t>(line.data() - content.data()) + header);
            if (header > 0) return rest.substr(0, std::min({rest.find("```"), rest.find("</pre>"), rest.find("\n</div>")}));
            mayBegin = false;
        }
    }
    return {};
}

Result<MermaidChart> parseMermaid(std::string_view content) {
    const std::string_view statements = mermaidStatements(content);
    Result<MermaidChart> chart = ChartReader(content, statements).read();
    const std::string_view after =
        content.substr(static_cast<std::size_t>(statements.data() - content.data()) + statements.size());
    if (chart) chart->isFollowed = mermaidStatements(after).data() != nullptr;
    return chart;
}

}  // namespace loom

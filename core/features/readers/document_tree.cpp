#include "core/features/readers/document_tree.h"

#include <yaml.h>

#include <algorithm>
#include <map>
#include <memory>

#include <nlohmann/json.hpp>

#include "core/base/units.h"
#include "core/io/text/json_fault.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {

// Receives the events of the YAML or JSON parser. After an error every call returns false.
class TreeBuilder {
public:
    using Kind = DocumentTree::Kind;

    TreeBuilder(const ImportLimits& limits, std::size_t bytes)
        : depth_(limits.depth), most_(kTimesTheText * bytes + kLeastValues) {
        tree_.nodes_.push_back({.kind = Kind::list});
        open_.emplace_back();
    }

    void setLine(std::size_t line) { line_ = static_cast<std::uint32_t>(line); }
    bool refuse(Message cause) { return refuse(failureAt(line_ > 0 ? std::to_string(line_) : "", std::move(cause))); }
    bool refuse(Error error) {
        if (!error_) error_ = std::move(error);
        return false;
    }

    bool scalar(std::string_view text, Kind kind = Kind::text, std::string_view anchor = {}) {
        const DocumentTree::Node node{.first = static_cast<std::uint32_t>(tree_.texts_.size()),
                                      .size = static_cast<std::uint32_t>(text.size()),
                                      .kind = kind};
        tree_.texts_ += text;
        if (!anchor.empty()) anchors_[std::string(anchor)] = {node, 1 + text.size(), 0};
        return add(node, 1 + text.size());
    }
    bool begin(Kind kind, std::string_view anchor = {}) {
        if (open_.size() > depth_) return tooDeep();
        if (!add({.kind = kind}, 1)) return false;
        open_.push_back(
            {.node = static_cast<std::uint32_t>(tree_.nodes_.size() - 1), .before = values_, .anchor = std::string(anchor)});
        return true;
    }
    bool end() {
        const Open closed = std::move(open_.back());
        open_.pop_back();
        open_.back().height = std::max(open_.back().height, closed.height + 1);
        if (!closed.anchor.empty())
            anchors_[closed.anchor] = {tree_.nodes_[closed.node], values_ - closed.before + 1, closed.height + 1};
        return true;
    }
    // An anchor is defined only after its value has ended, so that no value can contain itself.
    bool alias(std::string_view anchor) {
        const auto found = anchors_.find(std::string(anchor));
        if (found == anchors_.end()) return refuse(Message("invalid YAML: no anchor before it is called %1", {shown(anchor)}));
        if (open_.size() + found->second.height > depth_ + 1) return tooDeep();
        open_.back().height = std::max(open_.back().height, found->second.height);
        return add(found->second.node, found->second.values);
    }

    Result<DocumentTree> finish() {
        if (error_) return *error_;
        return std::move(tree_);
    }

private:
    static constexpr std::uint64_t kTimesTheText = 50, kLeastValues = 1 << 20;
    struct Open {
        std::uint32_t node = 0, last = 0, height = 0;
        std::uint64_t before = 0;
        std::string anchor{};
        std::optional<DocumentTree::Node> key{};  // the key whose value comes next
    };
    struct Anchor {
        DocumentTree::Node node;
        std::uint64_t values = 0;
        std::uint32_t height = 0;
    };

    bool tooDeep() { return refuse(Message("nested more than %1 deep", {depth_})); }
    bool add(DocumentTree::Node node, std::uint64_t values) {
        if ((values_ += values) > most_)
            return refuse(Message("the aliases stand for more than %1 times the file", {kTimesTheText}));
        Open& parent = open_.back();
        if (tree_.nodes_[parent.node].kind == Kind::map && !parent.key) {
            if (node.kind == Kind::list || node.kind == Kind::map)
                return refuse(Message("a key is no text; put a value such as '{{item}}' in quotes"));
            parent.key = node;
            return true;
        }
        node.key = parent.key ? parent.key->first : 0;
        node.keySize = parent.key ? parent.key->size : 0;
        node.next = 0;
        node.line = line_;
        parent.key.reset();
        const auto number = static_cast<std::uint32_t>(tree_.nodes_.size());
        (parent.last == 0 ? tree_.nodes_[parent.node].first : tree_.nodes_[parent.last].next) = number;
        parent.last = number;
        tree_.nodes_.push_back(node);
        return true;
    }

    DocumentTree tree_;
    std::size_t depth_;
    std::uint64_t most_, values_ = 0;  // limit and count of values and characters, with aliases expanded
    std::uint32_t line_ = 0;
    std::vector<Open> open_;
    std::map<std::string, Anchor> anchors_;
    std::optional<Error> error_;
};

namespace {

constexpr std::size_t kLargestTreeText = 1 << 30;  // B; places in the tree have 32 bits

// The names are those of nlohmann::json's SAX interface.
struct JsonToTree {
    using Kind = TreeBuilder::Kind;
    TreeBuilder& builder;
    std::string_view text;

    bool null() { return builder.scalar({}, Kind::null); }
    bool boolean(bool value) { return builder.scalar(value ? "true" : "false"); }
    bool number_integer(std::int64_t value) { return builder.scalar(std::to_string(value)); }
    bool number_unsigned(std::uint64_t value) { return builder.scalar(std::to_string(value)); }
    bool number_float(double value, const std::string&) { return builder.scalar(exactNumber(value)); }
    bool string(const std::string& value) { return builder.scalar(value); }
    bool binary(const nlohmann::json::binary_t&) { return null(); }
    bool key(const std::string& name) { return builder.scalar(name); }
    bool start_object(std::size_t) { return builder.begin(Kind::map); }
    bool end_object() { return builder.end(); }
    bool start_array(std::size_t) { return builder.begin(Kind::list); }
    bool end_array() { return builder.end(); }
    bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception& error) {
        return builder.refuse(jsonFault(text, position, error.what()));
    }
};

bool takeYamlEvent(const yaml_event_t& event, TreeBuilder& builder) {
    using Kind = TreeBuilder::Kind;
    const auto name = [](const yaml_char_t* text) {
        return text == nullptr ? std::string_view() : reinterpret_cast<const char*>(text);
    };
    builder.setLine(event.start_mark.line + 1);
    switch (event.type) {
        case YAML_SCALAR_EVENT: {
            const std::string_view text(reinterpret_cast<const char*>(event.data.scalar.value), event.data.scalar.length);
            const bool null =
                event.data.scalar.style == YAML_PLAIN_SCALAR_STYLE && (text.empty() || text == "~" || text == "null");
            return builder.scalar(text, null ? Kind::null : Kind::text, name(event.data.scalar.anchor));
        }
        case YAML_ALIAS_EVENT:
            return builder.alias(name(event.data.alias.anchor));
        case YAML_SEQUENCE_START_EVENT:
            return builder.begin(Kind::list, name(event.data.sequence_start.anchor));
        case YAML_MAPPING_START_EVENT:
            return builder.begin(Kind::map, name(event.data.mapping_start.anchor));
        case YAML_SEQUENCE_END_EVENT:
        case YAML_MAPPING_END_EVENT:
            return builder.end();
        default:
            return event.type != YAML_STREAM_END_EVENT;
    }
}

void readYamlInto(std::string_view text, TreeBuilder& builder) {
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) return static_cast<void>(builder.refuse(Message("out of memory")));
    const std::unique_ptr<yaml_parser_t, decltype(&yaml_parser_delete)> owner(&parser, &yaml_parser_delete);
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.empty() ? "" : text.data()), text.size());
    for (bool more = true; more;) {
        yaml_event_t event;
        if (yaml_parser_parse(&parser, &event) == 0) {
            const std::string place = parser.error == YAML_READER_ERROR ? placeOf(text, parser.problem_offset)
                                                                        : std::to_string(parser.problem_mark.line + 1) + ":" +
                                                                              std::to_string(parser.problem_mark.column + 1);
            builder.refuse(failureAt(place, "invalid YAML: %1",
                                     {parser.problem == nullptr ? Message("out of memory") : Message::verbatim(parser.problem)}));
            return;
        }
        more = takeYamlEvent(event, builder);
        yaml_event_delete(&event);
    }
}

}  // namespace

Result<DocumentTree> DocumentTree::read(std::string_view text, const ImportLimits& limits) {
    if (text.size() > kLargestTreeText) return failure("the file is larger than 1 GiB");
    TreeBuilder builder(limits, text.size());
    if (withoutLeadingBlanks(text).substr(0, 1).find_first_of("{[") == 0) {
        if (const Status blanks = checkBlanks(text); !blanks) return blanks.error();
        JsonToTree events{builder, text};
        nlohmann::json::sax_parse(text, &events);
    } else {
        readYamlInto(text, builder);
    }
    return builder.finish();
}

TreeValue::operator bool() const { return tree_ != nullptr && tree_->nodes_[at_].kind != DocumentTree::Kind::null; }
bool TreeValue::isList() const { return tree_ != nullptr && tree_->nodes_[at_].kind == DocumentTree::Kind::list; }
bool TreeValue::isMap() const { return tree_ != nullptr && tree_->nodes_[at_].kind == DocumentTree::Kind::map; }

TreeValue TreeValue::operator[](std::string_view key) const {
    if (!isMap()) return {};
    TreeValue merged;
    for (std::uint32_t at = tree_->nodes_[at_].first; at != 0; at = tree_->nodes_[at].next) {
        const TreeValue member(*tree_, at);
        if (member.key() == key) return member;
        if (member.key() == "<<") merged = member;
    }
    if (!merged.isList()) return merged[key];
    for (const TreeValue& map : merged.items())
        if (const TreeValue member = map[key]) return member;
    return {};
}

std::vector<TreeValue> TreeValue::items() const {
    std::vector<TreeValue> items;
    if (isList() || isMap())
        for (std::uint32_t at = tree_->nodes_[at_].first; at != 0; at = tree_->nodes_[at].next) items.emplace_back(*tree_, at);
    return items;
}

std::string_view TreeValue::key() const {
    return tree_ == nullptr ? std::string_view()
                            : std::string_view(tree_->texts_).substr(tree_->nodes_[at_].key, tree_->nodes_[at_].keySize);
}

std::string_view TreeValue::text() const {
    if (tree_ == nullptr || tree_->nodes_[at_].kind != DocumentTree::Kind::text) return {};
    return std::string_view(tree_->texts_).substr(tree_->nodes_[at_].first, tree_->nodes_[at_].size);
}

std::optional<double> TreeValue::number() const { return finiteNumber(text()); }

Error TreeValue::wrong(Message cause) const {
    const std::uint32_t line = tree_ == nullptr ? 0 : tree_->nodes_[at_].line;
    return failureAt(line > 0 ? std::to_string(line) : "", std::move(cause));
}

bool hasKeyAtTop(std::string_view text, std::string_view key) {
    if (withoutLeadingBlanks(text).starts_with('{')) return !firstTopLevelKey(text, {key}).empty();
    const std::string line = "\n" + std::string(key) + ":";
    return text.starts_with(std::string_view(line).substr(1)) || text.find(line) != std::string_view::npos;
}

}  // namespace loom

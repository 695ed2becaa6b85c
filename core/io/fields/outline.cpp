#include "core/io/fields/outline.h"

#include <cassert>

#include "core/io/fields/number_walk.h"

namespace loom {

namespace {

// Outlines one definition.
class FieldOutliner final : public Fields {
public:
    // `outer` is the field whose value the object is.
    FieldOutliner(FormatOutline& outline, const char* definition, const FieldOptions& outer)
        : Fields(Role::outline), outline_(outline), keys_(outline.keys[definition]), outer_(outer) {}

    void parameterRegistry(const char* parameter, RegistryFunction table) override { outline_.forms[parameter].registry = table; }

private:
    void open(FieldOptions& field) override {
        keys_.push_back({std::string(field.key)});
        outline_.forms[keys_.back().name].isKey = true;
    }
    void openAlias(FieldOptions&, std::string_view alias) override { keys_.back().alias = alias; }

    // Records the options of the last key, or of its elements. Returns false, because no value is assigned.
    bool add(const FieldOptions& field, std::optional<NumberRange> range = {}) {
        KeyOutline& key = keys_.back();
        const bool standsForObject = outer_.isShortForText && key.name == outer_.shortMember;
        if (field.registry != nullptr)
            outline_.forms[standsForObject ? std::string(outer_.key) : key.name].registry = field.registry;
        if (nesting_ > 0) return false;
        key.savedFormat = field.savedFormat;
        key.referent = field.referent;
        key.ifDeleted = field.ifDeleted;
        if (range.has_value()) key.range = range;
        key.impliedText = field.defaultSpec != nullptr ? field.defaultSpec->text() : field.impliedText;
        if (field.replacedKey == nullptr) return false;
        outline_.forms[key.name].replacedKey = field.replacedKey;
        outline_.forms[field.replacedKey].replacedKey = key.name;
        return false;
    }

    void visitText(const FieldOptions& field, std::string&) override { add(field); }
    void visitFlag(const FieldOptions& field, bool&) override { add(field); }
    void visitSpec(const FieldOptions& field, Spec&) override { add(field); }
    bool visitChoice(const FieldOptions& field, std::size_t&, const std::vector<std::string>&) override { return add(field); }
    void visitCustom(const FieldOptions& field, FunctionRef<Json()>) override { add(field); }
    bool visitNumber(const FieldOptions& field, std::optional<double>&) override {
        return add(field, sliderRangeOf(field, field.dimension, false));
    }
    bool visitNumber(const FieldOptions& field, std::optional<std::uint64_t>&) override {
        NumberRange range = sliderRangeOf(field, Dimension::number, true);
        range.low = field.low;  // a 0 that a file states is a value, and does not mean "not set"
        return add(field, range);
    }
    bool visitNumber(const FieldOptions& field, std::optional<Time>&) override {
        return add(field, sliderRangeOf(field, Dimension::time, false));
    }

    void visitObject(const FieldOptions& field, const char* name, DescribeFields describe) override {
        if (!outline_.keys.contains(name)) {
            FieldOutliner inner(outline_, name, field);
            describe(inner);
        }
        add(field);
        keys_.back().definitions.emplace_back(name);
        keys_.back().nesting = nesting_;
        if (nesting_ > 0) return;
        KeyForm& form = outline_.forms[keys_.back().name];
        form.takesFlag = form.takesFlag || field.takesFlag;
        if (field.shortMember == nullptr) return;
        form.shortMember = field.shortMember;
        form.definition = name;
        form.isReplacedWhole = field.isReplacedWhole;
    }

    void addContainer(const FieldOptions& field, FieldDef item, FunctionRef<void(FieldDef&)> declare) {
        ++nesting_;
        declare(item);
        --nesting_;
        add(field);
        KeyForm& form = outline_.forms[keys_.back().name];
        if (field.unnamedStem != nullptr) form.unnamedStem = field.unnamedStem;
        if (field.parameterMember == nullptr) return;
        form.parameterMember = field.parameterMember;
        form.definition = keys_.back().definitions.at(0);
    }
    void visitList(const FieldOptions& field, const FieldList& list) override { addContainer(field, element(0), list.declare); }
    void visitMap(const FieldOptions& field, const FieldMap& map) override { addContainer(field, entry("name"), map.declareNew); }

    FormatOutline& outline_;
    std::vector<KeyOutline>& keys_;
    const FieldOptions& outer_;
    std::size_t nesting_ = 0;  // the lists and maps around the value that is being declared
};

}  // namespace

const KeyForm& FormatOutline::formOf(std::string_view key) const {
    static const KeyForm none;
    const auto found = forms.find(key);
    return found == forms.end() ? none : found->second;
}

const KeyOutline* FormatOutline::find(std::string_view definition, std::string_view key) const {
    const auto found = keys.find(definition);
    assert(found != keys.end());
    for (const KeyOutline& each : found->second)
        if (each.name == key || (!key.empty() && each.alias == key)) return &each;
    return nullptr;
}

const KeyOutline* FormatOutline::follow(std::span<std::string> path) const {
    const KeyOutline* key = path.empty() ? nullptr : find("", path.front());
    for (std::size_t i = 0; key != nullptr;) {
        path[i] = key->name;
        if (i + 1 == path.size()) break;
        i += 1 + key->nesting;
        const KeyOutline* inner = nullptr;
        for (const std::string& definition : key->definitions)
            if (inner == nullptr && i < path.size()) inner = find(definition, path[i]);
        key = inner;
    }
    return key;
}

FormatOutline outlineFormat(DescribeFields describe) {
    FormatOutline outline;
    const FieldOptions root;
    FieldOutliner outliner(outline, "", root);
    describe(outliner);
    return outline;
}

}  // namespace loom

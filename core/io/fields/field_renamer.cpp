#include "core/io/fields/field_renamer.h"

#include <cassert>
#include <nlohmann/json.hpp>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

// Leaves a value alone that has lost its target, and then returns false.
bool followNameChange(const NameChange& change, Referent kind, std::string& value) {
    if (kind == Referent::none || value.empty()) return true;
    std::string changed = value;
    if (!change.follow(kind, changed)) return false;
    value = std::move(changed);
    return true;
}

// Renames in one object.
class FieldRenamer final : public Fields {
public:
    FieldRenamer(const NameChange& change, Status& status) : Fields(Role::renamer), change_(change), status_(status) {}

    [[nodiscard]] const NameChange* nameChange() const override { return &change_; }
    [[nodiscard]] bool lostTarget() const override { return isLost_; }
    void dropEntry() override { isDropped_ = true; }
    void refuseChange(const Message& cause) override {
        if (status_) status_ = failure(cause);
    }

private:
    // Several keys may share a member, and declaring an absent object would create its optional members.
    static bool isPresent(const FieldOptions& field) { return field.isWritten.value_or(true) && field.writtenText.empty(); }

    void open(FieldOptions&) override { isLost_ = false; }

    void finish(const FieldOptions& field, bool isLost) {
        isLost_ = isLost;
        if (isLost && field.ifDeleted == IfDeleted::dropEntry) isDropped_ = true;
    }

    void visitText(const FieldOptions& field, std::string& value) override {
        const bool isElement = field.place == FieldOptions::Place::element;
        finish(field, isPresent(field) && !followNameChange(change_, isElement ? elementKind_ : field.referent, value));
        if (isLost_ && !isElement && field.ifDeleted != IfDeleted::keep) value.clear();
    }

    void visitSpec(const FieldOptions& field, Spec& value) override {
        if (field.registry == nullptr || value.arguments.empty()) return;
        const std::vector<RegistryEntry>& rows = field.registry();
        const auto row = ranges::find_if(rows, [&](const RegistryEntry& each) { return sameWord(each.name, value.name); });
        if (row == rows.end()) return;
        keepIf(value.arguments, [&](std::pair<std::string, std::string>& argument) {
            for (const ParamDef& param : row->params) {
                if (!sameParameter(param.name, argument.first) || followNameChange(change_, param.referent, argument.second))
                    continue;
                if (param.ifDeleted == IfDeleted::dropEntry) finish(field, true);
                return param.ifDeleted == IfDeleted::keep;
            }
            return true;
        });
    }

    void visitObject(const FieldOptions& field, const char*, DescribeFields describe) override {
        FieldRenamer inner(change_, status_);
        if (isPresent(field)) describe(inner);
        finish(field, inner.isDropped_);
    }

    void visitList(const FieldOptions& field, const FieldList& list) override {
        if (!isPresent(field) || list.size == 0) return;
        if (field.place != FieldOptions::Place::element) elementKind_ = field.referent;
        std::vector<std::size_t> kept;
        for (std::size_t index = 0; index < list.size; ++index) {
            FieldDef each = element(index);
            isLost_ = false;
            list.declare(each);
            if (!isLost_) kept.push_back(index);
        }
        finish(field, kept.empty());
        if (isLost_ && field.ifDeleted == IfDeleted::keep) return;
        assert(kept.size() == list.size || list.keepOnly);
        if (kept.size() < list.size) list.keepOnly(kept);
    }

    void visitMap(const FieldOptions& field, const FieldMap& map) override {
        if (map.size > 0 && isPresent(field)) map.declareAll([&](std::string_view name) { return entry(name); });
        isLost_ = false;
    }

    void visitFlag(const FieldOptions&, bool&) override {}
    bool visitNumber(const FieldOptions&, std::optional<double>&) override { return false; }
    bool visitNumber(const FieldOptions&, std::optional<std::uint64_t>&) override { return false; }
    bool visitNumber(const FieldOptions&, std::optional<Time>&) override { return false; }
    bool visitChoice(const FieldOptions&, std::size_t&, const std::vector<std::string>&) override { return false; }
    void visitCustom(const FieldOptions&, FunctionRef<Json()>) override {}

    const NameChange& change_;
    Status& status_;
    Referent elementKind_ = Referent::none;  // that of the outermost list being declared
    bool isLost_ = false, isDropped_ = false;
};

// Returns false if the value has lost its target.
bool renameInJsonValue(Json& value, const FormatOutline& outline, const KeyOutline& key, const NameChange& change) {
    assert(key.referent == Referent::none || key.ifDeleted != IfDeleted::reset);
    if (value.is_string())
        return followNameChange(change, key.referent, value.get_ref<std::string&>()) || key.ifDeleted == IfDeleted::keep;
    if (value.is_object()) return key.definitions.empty() || renameInJson(value, outline, key.definitions.front(), change);
    if (!value.is_array() || value.empty()) return true;
    keepIf(value.get_ref<Json::array_t&>(), [&](Json& each) { return renameInJsonValue(each, outline, key, change); });
    return !value.empty();
}

}  // namespace

Status renameInFields(DescribeFields describe, const NameChange& change) {
    Status status = Done{};
    FieldRenamer renamer(change, status);
    describe(renamer);
    return status;
}

bool renameInJson(Json& object, const FormatOutline& outline, std::string_view definition, const NameChange& change) {
    assert(object.is_object());
    for (auto member = object.begin(); member != object.end(); ++member) {
        const KeyOutline* key = outline.find(definition, member.key());
        if (key != nullptr && !renameInJsonValue(*member, outline, *key, change) && key->ifDeleted == IfDeleted::dropEntry)
            return false;
    }
    return true;
}

}  // namespace loom

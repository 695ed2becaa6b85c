#include "tests/core/io/fields/schema_writer.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/io/fields/json_values.h"

namespace loom {

namespace {

struct QuantityDefinition {
    Dimension dimension;
    const char *name, *unit, *example;  // a plain number has no unit
};

constexpr QuantityDefinition kQuantityDefinitions[]{
    {Dimension::time, "time", "seconds", "20 ms"},        {Dimension::bytes, "bytes", "bytes", "1.5 GB"},
    {Dimension::memory, "bytes", "bytes", "1.5 GB"},      {Dimension::bandwidth, "bandwidth", "bytes a second", "10 Gbps"},
    {Dimension::speed, "speed", "flop a second", "3 Gf"}, {Dimension::work, "work", "flop", "5 Gflop"},
    {Dimension::number, "number", nullptr, "2"}};

Json schemaReference(const std::string& name) { return {{"$ref", "#/$defs/" + name}}; }

Json schemaOfType(const char* type) { return {{"type", type}}; }

Json schemaBound(double value) { return value == std::floor(value) ? Json(std::llround(value)) : Json(value); }

Json schemaOfRange(const char* type, const FieldOptions& field) {
    Json schema = schemaOfType(type);
    if (field.low > -FieldOptions::kNoLimit) schema["minimum"] = schemaBound(field.low);
    if (field.high < FieldOptions::kNoLimit) schema["maximum"] = schemaBound(field.high);
    return schema;
}

// Adds the forms of `form` to those that `schema` accepts, which are none where it is null.
void addSchemaForm(Json& schema, const Json& form) {
    if (form.size() == 1 && form.contains("anyOf")) {
        for (const Json& each : form["anyOf"]) addSchemaForm(schema, each);
    } else if (schema.is_null()) {
        schema = form;
    } else if (schema != form) {
        if (schema.size() != 1 || !schema.contains("anyOf")) schema = Json{{"anyOf", Json::array({schema})}};
        Json& forms = schema["anyOf"];
        if (std::find(forms.begin(), forms.end(), form) == forms.end()) forms.push_back(form);
    }
}

// Writes the schema of one object.
class SchemaWriter final : public Fields {
public:
    explicit SchemaWriter(Json& definitions) : Fields(Role::outline), definitions_(definitions) {}

    Json schemaOf(DescribeFields describe) {
        describe(*this);
        Json schema = Json::object(), properties = Json::object();
        if (about_ != nullptr) schema["description"] = about_;
        schema["type"] = "object";
        schema["additionalProperties"] = false;
        for (const Property& each : properties_) {
            assert(!each.schema.is_null() && !properties.contains(each.key));  // every key has a type, and is declared once
            Json& property = properties[each.alias.empty() ? each.key : each.alias] = each.schema;
            if (!each.usual.is_null()) property["default"] = each.usual;
            if (*each.help != '\0') property["description"] = each.help;
            if (each.whyNoEffect != nullptr) property["$comment"] = std::string("may have no effect: ") + each.whyNoEffect;
            if (each.alias.empty()) {
                if (each.isRequired) schema["required"].push_back(each.key);
                continue;
            }
            assert(!properties.contains(each.key));
            properties[each.key] = each.schema;
            properties[each.key]["description"] = "another name of `" + each.alias + "`, which saved files use";
            if (each.isRequired) schemaNeedsOneOf({each.alias.c_str(), each.key.c_str()});
        }
        schema["properties"] = std::move(properties);
        schema.merge_patch(patch_);
        return schema;
    }

    void about(const char* text) override { about_ = text; }
    void schemaPatch(const char* json) override { patch_.update(Json::parse(json)); }
    void schemaNeedsOneOf(std::initializer_list<const char*> names) override {
        for (const char* name : names) patch_["oneOf"].push_back({{"required", Json::array({name})}});
    }

private:
    struct Property {
        std::string key;
        const char* help = "";
        bool isRequired = false;
        Json schema = {}, usual = {};
        std::string alias = {};
        const char* whyNoEffect = nullptr;
    };

    void open(FieldOptions& field) override { properties_.push_back({std::string(field.key), field.help}); }
    void openAlias(FieldOptions&, std::string_view alias) override { properties_.back().alias = alias; }

    // Takes one form of the last key, or of the elements of its list. `usual` is its default, or null.
    void add(const FieldOptions& field, Json type, Json usual = {}) {
        if (field.schema != nullptr) type = Json::parse(field.schema);
        if (field.schemaName != nullptr) definitions_[field.schemaName] = std::exchange(type, schemaReference(field.schemaName));
        if (field.schemaPatch != nullptr) type.merge_patch(Json::parse(field.schemaPatch));
        Property& property = properties_.back();
        Json& schema = items_ != nullptr ? *items_ : property.schema;
        addSchemaForm(schema, type);
        if (field.takesFlag) addSchemaForm(schema, schemaOfType("boolean"));
        for (const char* word : field.words)
            if (word != nullptr) addSchemaForm(schema, {{"const", word}});
        if (items_ != nullptr) return;
        if (field.whyNoEffect != nullptr) property.whyNoEffect = field.whyNoEffect;
        property.isRequired = field.isRequired;
        if (!field.isRequired) property.usual = std::move(usual);
    }

    // The writer would leave out a zero that the reader takes for the member's initial value.
    static void assertDefaultIsDeclared([[maybe_unused]] const FieldOptions& field, [[maybe_unused]] bool isZero) {
        assert(isZero || field.isRequired || field.isWritten.has_value() || field.defaultNumber.has_value() ||
               !field.defaultText.empty());
    }

    static Json quantitySchema(Dimension dimension) {
        return schemaReference(std::ranges::find(kQuantityDefinitions, dimension, &QuantityDefinition::dimension)->name);
    }

    // A default outside the reader's range means that the value is not set.
    static Json usualQuantity(const FieldOptions& field, Dimension dimension) {
        const double usual = field.defaultNumber.value_or(0);
        return usual > 0 && usual <= field.high ? quantityJson(usual, dimension) : Json();
    }

    void visitText(const FieldOptions& field, std::string& value) override {
        assertDefaultIsDeclared(field, value.empty());
        Json type = schemaOfType("string");
        if (field.numerals != FieldOptions::Numerals::none)
            type["type"] = Json::array({"string", field.numerals == FieldOptions::Numerals::any ? "number" : "integer"});
        if (!field.mayBeEmpty) type["minLength"] = 1;
        add(field, type, field.defaultText.empty() ? Json() : Json(std::string(field.defaultText)));
    }

    void visitFlag(const FieldOptions& field, bool& value) override {
        assertDefaultIsDeclared(field, !value);
        add(field, schemaOfType("boolean"), field.isOptional ? Json() : Json(value));
    }

    bool visitNumber(const FieldOptions& field, std::optional<double>& value) override {
        assertDefaultIsDeclared(field, value.value_or(0) == 0);
        add(field, field.isQuantity ? quantitySchema(field.dimension) : schemaOfRange("number", field),
            usualQuantity(field, field.dimension));
        return false;
    }

    bool visitNumber(const FieldOptions& field, std::optional<std::uint64_t>& value) override {
        assertDefaultIsDeclared(field, value.value_or(0) == 0);
        add(field, schemaOfRange("integer", field), usualQuantity(field, Dimension::number));
        return false;
    }

    bool visitNumber(const FieldOptions& field, std::optional<Time>& value) override {
        assertDefaultIsDeclared(field, value.value_or(Time::zero()) == Time::zero());
        add(field, quantitySchema(Dimension::time), usualQuantity(field, Dimension::time));
        return false;
    }

    void visitSpec(const FieldOptions& field, Spec&) override {
        add(field, schemaReference("spec"), field.defaultSpec != nullptr ? Json(field.defaultSpec->text()) : Json());
    }

    bool visitChoice(const FieldOptions& field, std::size_t& index, const std::vector<std::string>& words) override {
        assertDefaultIsDeclared(field, index == 0);
        add(field, {{"enum", words}},
            field.isWritten == false ? Json() : Json(words[static_cast<std::size_t>(field.defaultNumber.value_or(0))]));
        return false;
    }

    void visitCustom(const FieldOptions& field, FunctionRef<Json()>) override { add(field, {}); }

    void visitObject(const FieldOptions& field, const char* name, DescribeFields describe) override {
        if (!definitions_.contains(name)) {
            definitions_[name] = nullptr;  // an object may hold others of its kind
            Json schema = SchemaWriter(definitions_).schemaOf(describe);
            definitions_[name] = std::move(schema);
        }
        Json type;
        if (field.shortMember != nullptr) {
            type = definitions_[name]["properties"][field.shortMember];
            for (const char* annotation : {"description", "default"}) type.erase(annotation);
        }
        addSchemaForm(type, schemaReference(name));
        add(field, type);
    }

    Json itemSchema(FieldDef item, FunctionRef<void(FieldDef&)> declare) {
        Json schema;
        Json* outer = std::exchange(items_, &schema);
        declare(item);
        items_ = outer;
        return schema;
    }

    void visitList(const FieldOptions& field, const FieldList& list) override {
        const Json items = itemSchema(element(0), list.declare);
        Json array = schemaOfType("array"), type = field.takesOne ? items : Json();
        array["items"] = items;
        if (!field.mayBeEmpty) array["minItems"] = 1;
        if (field.high < FieldOptions::kNoLimit) array["maxItems"] = schemaBound(field.high);
        addSchemaForm(type, array);
        add(field, type);
    }

    void visitMap(const FieldOptions& field, const FieldMap& map) override {
        Json type = schemaOfType("object");
        type["additionalProperties"] = itemSchema(entry("name"), map.declareNew);
        if (!field.mayBeEmpty) type["minProperties"] = 1;
        add(field, type);
    }

    Json& definitions_;
    std::vector<Property> properties_;
    Json* items_ = nullptr;  // the schema of the elements that are being declared
    const char* about_ = nullptr;
    Json patch_ = Json::object();
};

}  // namespace

Json formatSchema(const char* title, DescribeFields describe) {
    constexpr std::size_t kUsualDefinitions = 256;  // an object that grows copies all its members
    Json definitions = Json::object();
    definitions.get_ref<Json::object_t&>().reserve(kUsualDefinitions);
    for (const QuantityDefinition& each : kQuantityDefinitions) {
        Json& definition = definitions[each.name] = Json::object();
        const std::string forms = each.unit != nullptr ? std::string(each.unit) + ": a number, or text with a unit"
                                                       : "a number, which may be written as text";
        definition["description"] = forms + " such as \"" + each.example + "\"";
        definition["anyOf"] = Json::parse(R"([{"type": "number", "minimum": 0}, {"type": "string", "pattern": "^\\s*[0-9.]"}])");
    }
    definitions["spec"] = Json::parse(R"({"description": "a name with optional parameters: name or name[key=value,...]",
                        "type": "string", "minLength": 1})");
    Json schema{{"$schema", "https://json-schema.org/draft/2020-12/schema"}, {"title", title}};
    schema.update(SchemaWriter(definitions).schemaOf(describe));
    schema["$defs"] = std::move(definitions);
    return schema;
}

}  // namespace loom

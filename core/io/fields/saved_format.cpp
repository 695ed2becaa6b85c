#include "core/io/fields/saved_format.h"

#include <algorithm>

#include "core/base/typed_text.h"

namespace loom {

namespace {

class SavedFormatFinder final : public Fields {
public:
    SavedFormatFinder() : Fields(Role::writer) {}

    [[nodiscard]] std::uint32_t format() const { return format_; }

private:
    // Declaring what the writer leaves out would create its optional members.
    static bool isSaved(const FieldOptions& field) { return field.isWritten.value_or(true) && field.writtenText.empty(); }

    // A script has no row.
    void add(const Spec& spec, const std::vector<RegistryEntry>& registry) {
        for (const RegistryEntry& row : registry) {
            if (!sameWord(row.name, spec.name)) continue;
            format_ = std::max(format_, row.savedFormat);
            for (const ParamDef& param : row.params)
                if (spec.find(param.name) != nullptr) format_ = std::max(format_, param.savedFormat);
        }
    }

    void visitSpec(const FieldOptions& field, Spec& value) override {
        if (field.registry != nullptr && field.isWritten.value_or(true)) add(value, field.registry());
        last_ = value;
    }

    void parameterRegistry(const char* parameter, RegistryFunction table) override {
        if (const std::string* text = last_.find(parameter))
            if (const Result<Spec> inner = parseSpec(*text)) add(*inner, table());
    }

    void visitObject(const FieldOptions& field, const char*, DescribeFields describe) override {
        if (isSaved(field)) describe(*this);
    }

    void visitList(const FieldOptions& field, const FieldList& list) override {
        if (!isSaved(field)) return;
        for (std::size_t index = 0; index < list.size; ++index) {
            FieldDef each = element(index);
            list.declare(each);
        }
    }

    void visitMap(const FieldOptions& field, const FieldMap& map) override {
        if (map.size > 0 && isSaved(field)) map.declareAll([&](std::string_view name) { return entry(name); });
    }

    void visitText(const FieldOptions&, std::string&) override {}
    void visitFlag(const FieldOptions&, bool&) override {}
    bool visitNumber(const FieldOptions&, std::optional<double>&) override { return false; }
    bool visitNumber(const FieldOptions&, std::optional<std::uint64_t>&) override { return false; }
    bool visitNumber(const FieldOptions&, std::optional<Time>&) override { return false; }
    bool visitChoice(const FieldOptions&, std::size_t&, const std::vector<std::string>&) override { return false; }
    void visitCustom(const FieldOptions&, FunctionRef<Json()>) override {}

    std::uint32_t format_ = 0;
    Spec last_;  // the text to which a call of parameterRegistry() refers
};

}  // namespace

std::uint32_t savedFormatOfSpecs(DescribeFields describe) {
    SavedFormatFinder finder;
    describe(finder);
    return finder.format();
}

}  // namespace loom

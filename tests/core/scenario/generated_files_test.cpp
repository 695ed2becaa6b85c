// The JSON schema and the pages of keys and formulas are made from the declarations, and the canonical text of the examples is
// pinned. LOOM_UPDATE_KEYS=1 writes the first three anew. The last goes into saved runs, so only a new or changed example may
// change it: LOOM_UPDATE_EXAMPLES=1.
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "app/features/lessons/course/play/lesson_laws.h"
#include "core/base/join.h"
#include "core/base/typed_text.h"
#include "core/io/fields/json_values.h"
#include "core/model/laws/catalog.h"
#include "core/scenario/scenario_fields.h"
#include "tests/core/io/fields/schema_writer.h"
#include "tests/support/paths.h"
#include "tests/support/run_command.h"

namespace loom::generated_files_test {

void expectFileHolds(const std::string& relative, const std::string& text, const char* variable) {
    const std::string path = test::sourcePath(relative);
    if (std::getenv(variable) != nullptr) std::ofstream(path, std::ios::binary) << text;
    EXPECT_EQ(test::readFile(path), text) << "if this was meant, " << variable << "=1 writes " << relative << " anew";
}

Json scenarioSchema() {
    ScenarioFile filled;
    return formatSchema("Clusterloom scenario", [&](Fields& f) { describeScenarioFile(f, filled); });
}

std::string plainValue(const Json& value) { return value.is_string() ? value.get<std::string>() : value.dump(); }

// A double cannot hold the largest seed, so the bounds of an integer are printed as they are.
std::string boundText(const Json& schema, const char* bound) {
    return plainValue(schema.value("type", Json())) == "integer" ? schema[bound].dump()
                                                                 : formatNumber(schema[bound].get<double>());
}

// What a schema accepts, in a few words of Markdown.
std::string valuesOf(const Json& schema) {
    if (schema.contains("$ref")) {
        const std::string name = plainValue(schema["$ref"]).substr(std::string("#/$defs/").size());
        return "[" + name + "](#" + lowerCase(name) + ")";
    }
    if (schema.contains("const")) return "`" + plainValue(schema["const"]) + "`";
    std::vector<std::string> forms;
    for (const Json& each : schema.value("anyOf", Json::array())) forms.push_back(valuesOf(each));
    for (const Json& each : schema.value("enum", Json::array())) forms.push_back("`" + plainValue(each) + "`");
    for (const Json& type : schema.value("type", Json())) forms.push_back(plainValue(type));
    if (schema.contains("items")) {
        const std::string items = valuesOf(schema["items"]);
        return "list of " + (schema["items"].contains("anyOf") ? "(" + items + ")" : items);
    }
    if (schema.contains("additionalProperties")) return "names, each with " + valuesOf(schema["additionalProperties"]);
    std::string text = joinTexts(forms, " or ");
    if (schema.contains("minimum")) text += " from " + boundText(schema, "minimum");
    if (schema.contains("maximum")) text += " to " + boundText(schema, "maximum");
    return text;
}

std::string markdownOf(const std::string& text) {
    std::string escaped;
    for (const char c : text)
        escaped += std::string_view("|*[]<").find(c) != std::string_view::npos ? std::string{'\\', c} : std::string{c};
    return escaped;
}

std::string sectionOf(const std::string& name, const Json& definition) {
    std::string text = "\n## " + name + "\n\n";
    if (definition.contains("description")) text += markdownOf(plainValue(definition["description"])) + "\n\n";
    if (!definition.contains("properties")) return text + "Values: " + valuesOf(definition) + "\n";
    const auto required = definition.value("required", std::set<std::string>());
    text += "| key | value | default | meaning |\n| --- | --- | --- | --- |\n";
    for (const auto& [key, schema] : definition["properties"].items()) {
        EXPECT_TRUE(schema.contains("description")) << name << "." << key << " has no meaning; give it to Fields::key()";
        const std::string usual = required.contains(key)       ? "required"
                                  : schema.contains("default") ? "`" + plainValue(schema["default"]) + "`"
                                                               : "";
        text += "| `" + key + "` | " + valuesOf(schema) + " | " + usual + " | " + markdownOf(schema.value("description", "")) +
                " |\n";
    }
    return text;
}

TEST(GeneratedFiles, TheSchemaIsThatOfTheDeclarations) {
    expectFileHolds("resources/schema/scenario.schema.json", formatJson(scenarioSchema()), "LOOM_UPDATE_KEYS");
}

TEST(GeneratedFiles, TheReferencePageIsThatOfTheDeclarations) {
    const Json schema = scenarioSchema();
    std::string page =
        "# The keys of a scenario file\n\nThis page is generated from the declarations of the keys. "
        "Each section is one kind of object or value.\n" +
        sectionOf("scenario", schema);
    for (const auto& [name, definition] : schema["$defs"].items()) page += sectionOf(name, definition);
    expectFileHolds("resources/manual/reference/scenario-keys.md", page, "LOOM_UPDATE_KEYS");
}

TEST(GeneratedFiles, ThePageOfFormulasIsThatOfTheCatalogue) {
    std::string page =
        "# Formulas\n\nThis page is generated. Evaluate a formula with `clusterloom formulas mm1 0.95 1`, or in a lesson with "
        "`law(\"mm1\", 0.95, 1)`.\nArguments in brackets are optional. The command also prints the assumptions.\n\n"
        "| name | title | arguments | result |\n| --- | --- | --- | --- |\n";
    for (const LessonLaw& law : lessonLaws()) {
        const LawInfo* info = findLaw(law.id);
        ASSERT_NE(info, nullptr) << law.id;
        page +=
            std::string("| `") + law.id + "` | " + std::string(info->title) + " | " + law.arguments + " | " + law.gives + " |\n";
    }
    expectFileHolds("resources/manual/reference/formulas.md", page, "LOOM_UPDATE_KEYS");
}

TEST(GeneratedFiles, TheCanonicalTextOfTheExamplesIsPinned) {
    std::set<std::filesystem::path> files;
    for (const char* folder : {"examples", "tests/compat/files"})
        for (const auto& entry : std::filesystem::recursive_directory_iterator(test::sourcePath(folder)))
            if (entry.path().extension() == ".json") files.insert(entry.path());
    std::string texts;
    for (const std::filesystem::path& path : files)
        if (const Result<ScenarioFile> file = parseScenario(test::readFile(path), ""))
            texts += "# " + std::filesystem::relative(path, test::sourcePath()).generic_string() + "\n" + formatScenario(*file);
    expectFileHolds("tests/core/scenario/canonical_texts.txt", texts, "LOOM_UPDATE_EXAMPLES");
}

}  // namespace loom::generated_files_test

// The row written here is read at the top of resources/player/lab.js.
#include "app/features/programs/cli/lab_page.h"

#include <algorithm>
#include <filesystem>

#include "app/common/markdown/markdown.h"
#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/features/formats/export/player/player_data.h"
#include "core/features/formats/export/player/player_files.h"
#include "core/features/programs/scenario/protocol_scenario.h"

namespace loom::cli {

std::vector<std::string> handoutsOfAssignment(const std::string& name, const ScenarioFile& file) {
    const std::string& skeleton = file.programs.front().run.name;
    std::vector<std::string> named{name + ".json", skeleton, std::filesystem::path(skeleton).replace_extension(".py")}, handouts;
    for (const ProgramSpec& program : file.programs) named.insert(named.end(), {program.run.name, program.invariants});
    for (const std::string& each : named)
        if (!embeddedText(assignmentFiles(), each).empty() && ranges::count(handouts, each) == 0) handouts.push_back(each);
    return handouts;
}

std::string labTasks(const std::string& skeleton, const std::string& name) {
    struct Tasks {
        const char *beginning, *page, *example;    // the last is the assignment that the page's commands name
        std::string_view from = "# ", until = {};  // the headings that bound what concerns the skeleton
    };
    constexpr Tasks kTasks[]{{"raft-", "build-raft.md", "raft-1"},
                             {"primary-backup", "build-a-primary-backup-store.md", "primary-backup"},
                             {"sharded-store", "build-a-sharded-store.md", "sharded-store"},
                             {"glomers-", "solve-gossip-glomers.md", "glomers-3a", "## In Lua", "## Differences"}};
    const auto* tasks = std::ranges::find_if(kTasks, [&](const Tasks& each) { return skeleton.starts_with(each.beginning); });
    if (tasks == std::end(kTasks) || embeddedText(assignmentFiles(), skeleton).empty()) return {};
    std::string text(embeddedText(labManualFiles(), tasks->page));
    if (!tasks->until.empty()) text.erase(text.find(tasks->until));
    text.erase(0, text.find(tasks->from));
    if (name == tasks->example || !name.starts_with(tasks->beginning) || embeddedText(assignmentFiles(), name + ".json").empty())
        return markdownHtml(text);
    // Tables quote the names of all parts, and only commands have one behind a space or a slash.
    const std::string_view example = tasks->example;
    for (std::size_t at = text.find(example); at != std::string::npos; at = text.find(example, at + 1))
        if (text[at - 1] == ' ' || text[at - 1] == '/') text.replace(at, example.size(), name);
    // The output that the page shows is that of its example.
    if (const std::size_t at = text.find("```output"); at != std::string::npos) text.erase(at, text.find("\n```", at) + 4 - at);
    return markdownHtml(text);
}

std::string labReference() {
    return markdownHtml(embeddedText(labManualFiles(), "node-programs.md")) +
           markdownHtml(embeddedText(labManualFiles(), "clients-and-checks.md"));
}

Result<LivePage> labPage(const GradedAssignment& assignment, const std::string& path, const std::string& language,
                         const std::string& sharedEngine) {
    constexpr const char* kScripts[]{"dom.js",    "words.js",    "live_words.js", "outer_page.js",
                                     "engine.js", "live_run.js", "lab.js"};
    const Result<std::string> editor = engineFile("editor.js");
    if (!editor) return editor.error();
    ScenarioFile file = assignment.scenario->file;
    file.programs = programsWithSources(*assignment.scenario);
    const ProgramSpec& skeleton = file.programs[assignment.skeleton];
    Hasher identity;  // the parts of a sequence share their skeleton, and so the student's work
    identity.add(skeleton.source);
    PlayerList sources, all;
    for (const ProgramSpec& program : file.programs) {
        if (&program != &skeleton && !program.source.empty()) sources.addRow(program.run.name, program.source);
        if (!program.invariantSource.empty()) sources.addRow(program.invariants, program.invariantSource);
    }
    const Language spoken = language == "zh" ? Language::chinese : Language::english;
    const ScenarioWords words = wordsIn(file, language);
    all.add(words.description, std::filesystem::path(skeleton.run.name).filename().replace_extension(".lua").string(),
            skeleton.source, hex64(identity.value()), kTestTimeLimit, sources,
            labTasks(skeleton.run.name, std::filesystem::path(path).stem()), labReference(), *editor, playerPage({}, spoken, {}));
    const std::string opening =
        pageOpening(words.name, spoken, {"style.css", "prose.css", "lesson.css", "lab.css"}).append(playerFile("lab.html"));
    const std::string closing = pageClosing("lab", playerValue(all), kScripts);
    EngineInput input{path, formatScenario(file), {assignment.scenario}, {}, sharedEngine};
    for (const GradedAssignment::Test& test : assignment.tests) input.scenarios.push_back(test.scenario);
    return livePage(std::move(input), opening, closing);
}

}  // namespace loom::cli

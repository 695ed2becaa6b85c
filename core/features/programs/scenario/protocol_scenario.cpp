#include "core/features/programs/scenario/protocol_scenario.h"

#include <algorithm>
#include <filesystem>

#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/programs/protocols/registry.h"
#include "core/features/programs/scenario/search_settings.h"
#include "core/io/archive/input_file.h"
#include "core/io/text/plain_text.h"
#include "core/io/text/text_escape.h"
#include "core/schedule/own_schedulers.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

Result<std::shared_ptr<const Program>> scriptedProgramOf(const ProgramSpec& spec, const std::string& baseFolder) {
    const Result<std::string> source = readLuaSource(baseFolder, namesProgramFile(spec) ? spec.run.name : "", spec.source);
    if (!source) return source.error();
    Result<std::shared_ptr<const Program>> loaded = loadLuaProgram(spec.run.name, *source);
    if (!loaded) return loaded;
    if (const Status known = checkFaultKinds((*loaded)->tolerates.value_or(std::vector<std::string>())); !known)
        return Error{(*loaded)->entry.name + ".lua", "program.faults", known.error().cause};
    if (!namesOwnScheduler(spec.run)) return loaded;
    return std::make_shared<const Program>(absentProgram(
        **loaded, Message("the code of '%1' is not in the scenario; run it from the Python or C++ program that defines it",
                          {(*loaded)->entry.name})));
}

// Takes the arguments that describe the scenario out of `run`.
Result<Params> takeProtocolSettings(Spec& run, const Program& program, std::uint32_t nodes) {
    const RegistryEntry settings{
        program.entry.name,
        {},
        {},
        {{"nodes", ParamType::integer, std::to_string(nodes > 0 ? nodes : program.defaults.nodes), {}, 1, 1e6, {}},
         {"workload", ParamType::text, program.defaults.workload, {}, 0, 0, {}},
         {"duration", ParamType::quantity, {}, {}, 1e-9, 1e9, {}, Dimension::time}}};
    RegistryEntry all = program.entry;
    const Spec whole = run;
    Spec taken;
    for (const ParamDef& setting : settings.params) {
        if (ranges::count(program.entry.params, setting.name, &ParamDef::name) > 0) continue;
        all.params.push_back(setting);
        if (const std::string* value = run.find(setting.name)) taken.set(setting.name, *value);
        ranges::erase_if(run.arguments, [&](const auto& argument) { return sameParameter(argument.first, setting.name); });
    }
    if (const Result<Params> checked = checkParams(whole, all); !checked) return checked.error();
    return checkParams(taken, settings);
}

// A program may depend on the arguments of its own workload, such as cas=0, so those that `text` does not set are kept.
Result<Spec> workloadOfProtocol(const std::string& text, const Program& program) {
    Result<Spec> given = parseSpec(text);
    const Result<Spec> declared = parseSpec(program.defaults.workload);
    if (!given || !declared || !sameWord(given->name, declared->name)) return given;
    for (const auto& [name, value] : declared->arguments)
        if (given->find(name) == nullptr) given->set(name, value);
    return given;
}

}  // namespace

Result<std::string> readLuaSource(const std::string& baseFolder, const std::string& name, const std::string& inlineSource) {
    constexpr std::uint64_t kMaxBytes = 1U << 20U;
    Result<std::string> text = name.empty() ? inlineSource : readInputFile(besideFile(baseFolder, name), kMaxBytes);
    if (text) text = plainText(std::move(*text));
    if (!text) return text.error().in(name);
    return validUtf8(*text) + (text->ends_with('\n') ? "" : "\n");
}

Result<std::shared_ptr<const Program>> programOf(const ProgramSpec& spec, const std::string& baseFolder) {
    if (spec.own != nullptr) return spec.own;
    if (!spec.source.empty() || !namesBuiltInScheduler(spec.run)) return scriptedProgramOf(spec, baseFolder);
    const Program* program = findProgram(spec.run.name);
    if (program == nullptr) {
        const Result<const RegistryEntry*> entry = findEntry(programEntries(), spec.run.name, Message("program"));
        if (!entry) return entry.error();
        program = findProgram((*entry)->name);
    }
    return std::shared_ptr<const Program>(std::shared_ptr<const Program>(), program);  // the registry owns it
}

std::vector<ProgramSpec> programsWithSources(const Scenario& scenario) {
    std::vector<ProgramSpec> programs = scenario.file.programs;
    for (std::size_t i = 0; i < programs.size(); ++i) {
        const ProgramInstance& instance = scenario.population->programs[i];
        if (programs[i].source.empty()) programs[i].source = luaSourceOf(*instance.program);
        programs[i].invariantSource = instance.invariantSource;
    }
    return programs;
}

void addService(ScenarioFile& file, const std::string& service) {
    const bool isTaken = ranges::count(file.programs, service, &ProgramSpec::name) > 0;
    file.programs.push_back({isTaken ? service + "-service" : service, {service, {}}, {}, {}});
}

bool namesProtocol(std::string_view text) {
    const std::string name = lowerCase(std::string(text.substr(0, text.find('['))));
    if (name.ends_with(".lua")) return name.size() < text.size();
    return !findEntry(workloadRegistry(), name, Message("workload")) && findProgram(name) != nullptr;
}

Result<ScenarioFile> protocolScenario(ProgramSpec spec, std::uint32_t nodes) {
    const Result<std::shared_ptr<const Program>> found = programOf(spec, {});
    if (!found) return found.error();
    const Program& program = **found;
    const Result<Params> settings = takeProtocolSettings(spec.run, program, nodes);
    if (!settings) return settings.error();
    ScenarioFile file;
    if (namesProgramFile(spec)) {
        file.baseFolder = folderOf(spec.run.name);
        spec.run.name = std::filesystem::path(spec.run.name).filename().string();
    }
    if (spec.name.empty()) spec.name = program.entry.name.substr(program.entry.name.find(':') + 1);
    std::ranges::replace(spec.name, '.', '-');
    file.name = spec.run.text();
    file.workload = InlineWorkload{};
    file.platform = Spec{"star", {{"nodes", std::to_string(settings->integer("nodes"))}, {"latency", "5ms"}}};
    file.programs.push_back(std::move(spec));
    if (const std::string& workload = settings->text("workload"); !workload.empty() && workload != "none") {
        Result<Spec> clients = workloadOfProtocol(workload, program);
        if (!clients) return failureAt("workload", clients.error().cause);
        clients->arguments.insert(clients->arguments.begin(), {"workload", clients->name});
        clients->name = "clients";
        file.programs.push_back({"clients", std::move(*clients), {}, {}});
    } else if (!program.ends) {
        file.until = program.defaults.duration > Time::zero() ? program.defaults.duration : Time::fromSeconds(10);
    }
    for (const std::string& service : program.defaults.services) addService(file, service);
    if (settings->has("duration")) file.until = Time::fromSeconds(settings->number("duration"));
    return file;
}

Result<ScenarioFile> protocolScenario(std::string_view text) {
    Result<Spec> run = parseSpec(text);
    if (!run) return run.error();
    return protocolScenario(ProgramSpec{{}, std::move(*run), {}, {}});
}

}  // namespace loom

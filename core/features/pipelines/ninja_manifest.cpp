#include "core/features/pipelines/ninja_manifest.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "core/base/file.h"
#include "core/base/trim.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

using NinjaScope = std::map<std::string, std::string, std::less<>>;

// One statement, with the lines that continue it.
class NinjaStatement {
public:
    NinjaStatement(std::string_view text, const NinjaScope& scope) : rest_(text), scope_(scope) {}

    // Takes the first statement off the text. A comment ends with its line.
    static std::string_view takeFrom(std::string_view& text) {
        const bool isComment = trim(text.substr(0, text.find('\n'))).starts_with('#');
        std::size_t end = 0;
        while ((end = text.find_first_of(isComment ? "\n" : "$\n", end)) < text.size() && text[end] == '$')
            end += text.substr(end + 1).starts_with("\r\n") ? 3 : 2;
        const std::string_view statement = text.substr(0, end);
        text.remove_prefix(std::min(statement.size() + 1, text.size()));
        return isComment ? std::string_view() : statement;
    }

    // Empty before a separator and at the end.
    std::string word() { return expandUntil("$ :|\r"); }
    std::string name() { return expandUntil("$ =\r"); }
    std::string value() { return expandUntil("$\r"); }
    bool take(std::string_view separator) {
        skipBlanks();
        if (!rest_.starts_with(separator)) return false;
        rest_.remove_prefix(separator.size());
        return true;
    }

private:
    void skipBlanks() {
        while (rest_.starts_with(' ') || rest_.starts_with("$\n") || rest_.starts_with("$\r\n"))
            rest_.remove_prefix(rest_[0] == ' ' ? 1 : rest_.find('\n') + 1);
    }

    std::string expandUntil(std::string_view ends) {
        constexpr std::size_t kLongest = 1 << 16;  // no path is longer, and variables may double each other
        skipBlanks();
        std::string text;
        for (;;) {
            const std::size_t plain = std::min(rest_.find_first_of(ends), rest_.size());
            text += rest_.substr(0, plain);
            rest_.remove_prefix(plain);
            if (!rest_.starts_with('$') || rest_.size() < 2) return text;
            const std::string_view escaped = takeEscape();
            if (text.size() < kLongest) text += escaped;
        }
    }

    std::string_view takeEscape() {
        constexpr std::string_view kOfName = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
        if (rest_[1] == '\n' || rest_.starts_with("$\r\n")) {
            skipBlanks();
            return {};
        }
        const bool isBraced = rest_[1] == '{';
        const std::size_t end = std::min(isBraced ? rest_.find('}') : rest_.find_first_not_of(kOfName, 1), rest_.size());
        const std::string_view name = isBraced ? rest_.substr(2, end - 2) : rest_.substr(1, std::max<std::size_t>(end - 1, 1));
        rest_.remove_prefix(std::min(isBraced ? end + 1 : name.size() + 1, rest_.size()));
        if (end == 1) return name;
        const auto found = scope_.find(name);
        return found != scope_.end() ? std::string_view(found->second) : std::string_view();
    }

    std::string_view rest_;
    const NinjaScope& scope_;
};

class NinjaManifestReader {
public:
    NinjaManifestReader(const std::string& name, WorkloadDraft& draft) : folder_(folderOf(name)), draft_(draft) {}

    Status read(const std::string& name, NinjaScope& scope, std::uint32_t depth) {
        constexpr std::size_t kMaxFiles = 200'000;
        const std::string path = draft_.beside->pathOf(name);
        if (depth > draft_.limits().depth || ++files_ > kMaxFiles)
            return failure("the build files include each other without end").in(path);
        const Result<std::string> content = draft_.readFile(name);
        if (!content) return content.error();
        std::string block, blockName;  // the statement to which indented variables belong
        for (std::string_view rest = *content; !rest.empty();) {
            const std::string_view text = NinjaStatement::takeFrom(rest);
            NinjaStatement statement(text, scope);
            const std::string first = statement.name();
            if (first.empty()) continue;
            Status done = Done{};
            if (statement.take("=")) {
                if (text.starts_with(' '))
                    bind(block, blockName, first, statement);
                else
                    scope[first] = statement.value();
            } else if (block = first; first == "build") {
                done = addBuild(statement);
            } else if (first == "default") {
                addPaths(statement, manifest.defaults);
            } else if (first == "include" || first == "subninja") {
                NinjaScope own = first == "subninja" ? scope : NinjaScope();
                const std::string included = (folder_ / canonicalNinjaPath(statement.word())).string();
                manifest.isPartial = manifest.isPartial || !draft_.beside->hasFile(included);
                if (draft_.beside->hasFile(included))
                    done = read(included, first == "include" ? scope : own, depth + 1);
                else
                    draft_.tellDropped(
                        Message("the included file '%1' is missing, so its commands and pools are not known", {included}));
            } else if (first == "rule" || first == "pool") {
                blockName = statement.word();
            } else {
                done = failure("%1 is no statement of Ninja", {shown(first)});
            }
            if (!done) return done.error().file.empty() ? Lines(*content).wrong(text, done.error().cause).in(path) : done.error();
        }
        return Done{};
    }

    // The build has written these files, which add inputs and outputs to its statements, such as the modules of C++ or Fortran.
    Status readDynamicDependencies() {
        CaseTally missing;
        for (const std::string& name : std::exchange(dynamicFiles_, {})) {
            NinjaScope scope;
            if (!draft_.beside->hasFile((folder_ / name).string()))
                missing.add(name);
            else if (Status done = read((folder_ / name).string(), scope, 1); !done)
                return done;
        }
        draft_.tellDropped(missing, Text("%1 dyndep %plural{file is|files are}1 missing, so some commands may start too early"));
        return Done{};
    }

    NinjaManifest manifest;

private:
    void bind(const std::string& block, const std::string& name, const std::string& key, NinjaStatement& value) {
        if (block == "build" && key == "pool" && !manifest.builds.empty()) manifest.builds.back().pool = value.value();
        if (key == "dyndep") dynamicFiles_.insert(canonicalNinjaPath(value.value()));
        if (block == "rule" && key == "pool") poolOfRule_[name] = value.value();
        if (block == "pool" && key == "depth") manifest.poolDepths[name] = wholeNumber(trim(value.value())).value_or(0);
    }

    void addPaths(NinjaStatement& statement, StepGraph::Steps& steps) {
        for (std::string path; !(path = statement.word()).empty();)
            steps.push_back(manifest.files.step(canonicalNinjaPath(path)));
    }

    Status addBuild(NinjaStatement& statement) {
        NinjaManifest::Build build;
        addPaths(statement, build.outputs);
        if (statement.take("|")) addPaths(statement, build.outputs);
        if (build.outputs.empty() || !statement.take(":")) return failure("expected 'build OUTPUTS: RULE INPUTS'");
        build.rule = statement.word();
        if (const auto pool = poolOfRule_.find(build.rule); pool != poolOfRule_.end()) build.pool = pool->second;
        StepGraph::Steps inputs;
        for (bool validates = false, goesOn = true; goesOn; goesOn = validates || statement.take("||") || statement.take("|")) {
            addPaths(statement, validates ? build.validations : inputs);
            validates = statement.take("|@");
        }
        for (const std::uint32_t input : inputs) manifest.files.addParent(build.outputs.front(), input);
        for (const std::uint32_t other : std::span(build.outputs).subspan(1))
            manifest.files.addParent(other, build.outputs.front());
        if (build.rule != "dyndep") manifest.builds.push_back(std::move(build));
        return Done{};
    }

    std::filesystem::path folder_;
    WorkloadDraft& draft_;
    std::map<std::string, std::string> poolOfRule_;
    std::set<std::string> dynamicFiles_;
    std::size_t files_ = 0;
};

}  // namespace

std::vector<bool> NinjaManifest::neededByDefault() const {
    std::vector<bool> isNeeded(files.size(), defaults.empty());
    std::map<std::uint32_t, const Build*> validated;
    for (const Build& build : builds)
        if (!build.validations.empty()) validated[build.outputs.front()] = &build;
    for (StepGraph::Steps open = defaults; !open.empty();) {
        const std::uint32_t file = open.back();
        open.pop_back();
        if (isNeeded[file]) continue;
        isNeeded[file] = true;
        open.insert(open.end(), files.parentsOf(file).begin(), files.parentsOf(file).end());
        if (const auto build = validated.find(file); build != validated.end())
            open.insert(open.end(), build->second->validations.begin(), build->second->validations.end());
    }
    return isNeeded;
}

Result<NinjaManifest> readNinjaManifest(const std::string& name, WorkloadDraft& draft) {
    NinjaManifestReader reader(name, draft);
    NinjaScope scope;
    if (const Status read = reader.read(name, scope, 0); !read) return read.error();
    if (const Status read = reader.readDynamicDependencies(); !read) return read.error();
    return std::move(reader.manifest);
}

std::string ninjaBuildFolder(std::string_view content) {
    NinjaScope scope;
    while (!content.empty() && !scope.contains("builddir")) {
        const std::string_view text = NinjaStatement::takeFrom(content);
        NinjaStatement statement(text, scope);
        if (const std::string name = statement.name(); !text.starts_with(' ') && statement.take("="))
            scope[name] = statement.value();
    }
    return canonicalNinjaPath(scope["builddir"]);
}

std::string canonicalNinjaPath(std::string_view path) {
    std::string plain(path);
    std::ranges::replace(plain, '\\', '/');
    const bool hasDetour = plain.find("./") != std::string::npos || plain.find("//") != std::string::npos;
    if (hasDetour) plain = std::filesystem::path(plain).lexically_normal().generic_string();
    if (plain.size() > 1 && plain.ends_with('/')) plain.pop_back();
    return plain;
}

}  // namespace loom

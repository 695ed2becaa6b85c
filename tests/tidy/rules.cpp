#include "tests/tidy/rules.h"

#include <regex.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <sstream>
#include <utility>

namespace loom::test {

namespace {

constexpr std::size_t kLongestFile = 400;

struct Line {
    std::size_t number;
    std::string text;
};

std::vector<Line> numberedLines(const std::string& text) {
    std::vector<Line> lines;
    std::istringstream stream(text);
    for (std::string line; std::getline(stream, line);) lines.push_back(Line{lines.size() + 1, line});
    return lines;
}

bool startsWith(const std::string& text, const std::string& prefix) { return text.rfind(prefix, 0) == 0; }

// In a prefix, * stands for the name of any feature.
bool startsWithAny(const std::string& text, const std::vector<std::string>& prefixes) {
    return std::any_of(prefixes.begin(), prefixes.end(), [&](std::string prefix) {
        if (const std::size_t star = prefix.find('*'); star != std::string::npos) prefix.replace(star, 1, featureOf(text));
        return startsWith(text, prefix);
    });
}

std::string finding(const std::string& path, std::size_t line, const std::string& what) {
    return path + ":" + std::to_string(line) + ": " + what;
}

// Which headers a place may include. The first rule whose `header` matches decides; `places` are path prefixes.
struct IncludeRule {
    std::string header;                // prefix of the included name
    std::vector<std::string> places;   // prefixes of paths that may include it
    std::vector<std::string> except = {};  // prefixes within those places that may not
};

const std::vector<IncludeRule>& includeRules() {
    static const std::vector<std::string> withoutQt{"app/features/*/course/", "app/features/*/cli/"};
    static const std::vector<IncludeRule> rules{
        {"core/include/", {"core/api/", "sim/api/", "app/python/", "tests/"}},
        {"core/base/os/thread_clock.h", {"core/base/os/", "sim/", "app/", "tests/"}},
        {"core/", {"core/", "sim/", "app/", "tests/"}, {"core/include/"}},
        {"sim/", {"sim/", "app/session/", "app/features/", "app/cli/", "tests/"},
         {"app/features/editor/", "app/features/lessons/course/format/", "app/features/lessons/course/catalogue/"}},
        {"app/common/", {"app/", "tests/"}},
        {"app/features/*/course/", {"app/", "tests/"}},
        {"app/features/*/cli/", {"app/features/*/cli/", "tests/"}},
        {"app/cli/", {"app/cli/", "app/features/*/cli/", "tests/"}},
        {"app/window/", {"app/window/", "app/features/", "tests/"}, withoutQt},
        {"app/pages/", {"app/pages/", "app/features/", "app/window/", "tests/"}, withoutQt},
        {"app/views/", {"app/views/", "app/pages/", "app/features/", "app/window/", "tests/"}, withoutQt},
        {"app/", {"app/", "tests/"}, {"app/features/*/course/", "app/common/"}},
        {"tests/", {"tests/"}},
        {"boost/", {"core/model/graph/", "app/python/", "tests/"}},
        {"pybind11/", {"app/python/"}},
        {"nlohmann/", {"core/io/fields/", "core/workloads/", "core/import/", "core/files/runfile/", "core/scenario/", "core/features/*/workload/",
                       "core/features/*/scenario/", "core/features/*/import/", "core/features/readers/", "core/features/formats/workflows/", "core/features/editor/",
                       "core/features/studies/", "core/features/alerts/results/recorded_series", "core/features/jobs/schedule/batch_file",
                       "core/features/scaling/autoscaling_file", "core/features/streams/stream_fields",
                       "core/features/programs/protocols/script/script_fields", "core/features/lua/script_params",
                       "core/features/schedulers/scheduler_declaration", "core/features/python/packed_run", "sim/api/", "tests/"}},
        {"pugixml", {"core/features/readers/", "core/base/catalogue.cpp"}},
        {"lz4", {"core/import/"}},
        {"xxhash", {"core/import/"}},
        {"zip.h", {"core/features/readers/"}},
        {"re2/", {"core/features/alerts/promql/"}},
        {"yaml", {"core/features/readers/"}},
        {"sqlite3", {"core/io/archive/", "tests/core/files/runfile/"}},
        {"zlib", {"core/import/", "app/features/lessons/course/pages/", "app/features/programs/cli/autograder.cpp", "tests/"}},
        {"zstd", {"core/io/archive/", "core/import/", "tests/"}},
        {"lua", {"core/features/lua/", "sim/features/schedulers/"}},
        {"otf2/", {"core/features/ranks/model/", "tests/core/features/ranks/model/"}},
        {"md4c", {"app/common/markdown/"}},
        {"onnxruntime", {"sim/real/"}},
        {"opencv2/", {"sim/real/"}},
        {"tiffio.h", {"sim/real/"}},
        {"webp/", {"sim/real/"}},
        {"stb_", {"sim/real/", "tests/sim/real/"}},
        {"qcustomplot", {"app/views/charts/", "app/features/studies/climb_chart", "app/features/panels/", "tests/app/"}},
        {"CLI/", {"app/cli/", "app/features/*/cli/"}},
        {"gtest/", {"tests/"}},
        {"gmock/", {"tests/"}},
        {"rapidcheck", {"tests/"}},
        {"benchmark/", {"tests/bench/"}},
    };
    return rules;
}

// The public library stands above the features.
bool isFeatureInGeneralCode(const std::string& path, const std::string& name) {
    return !featureOf(name).empty() && featureOf(path).empty() && !startsWithAny(path, {"core/api/", "sim/api/", "tests/"});
}

// Headers that cost seconds of compile time wherever they spread. The named one is included by two or three files.
bool isHeavyInHeader(const std::string& path, const std::string& name) {
    if (path == "tests/core/model/laws/law_vectors.h") return false;
    return startsWithAny(name, {"boost/", "nlohmann/json.hpp", "opencv2/", "qcustomplot", "pugixml"});
}

// An extended regular expression of the C library, which is much faster than std::regex where that is not optimised.
class Pattern {
public:
    explicit Pattern(const std::string& text) : compiled_(new regex_t, [](regex_t* old) { regfree(old), delete old; }) {
        if (regcomp(compiled_.get(), text.c_str(), REG_EXTENDED | REG_NEWLINE) != 0) std::abort();
    }
    [[nodiscard]] bool isIn(const std::string& line) const { return regexec(compiled_.get(), line.c_str(), 0, nullptr, 0) == 0; }
    // What the last pair of brackets holds in each match that it takes part in. The pattern must not match an empty text.
    [[nodiscard]] std::vector<std::string> captures(const std::string& text) const {
        std::vector<std::string> found;
        std::vector<regmatch_t> groups(compiled_->re_nsub + 1);
        const char* rest = text.c_str();
        while (regexec(compiled_.get(), rest, groups.size(), groups.data(), rest == text.c_str() ? 0 : REG_NOTBOL) == 0) {
            if (groups.back().rm_so >= 0) found.emplace_back(rest + groups.back().rm_so, rest + groups.back().rm_eo);
            rest += groups.front().rm_eo;
        }
        return found;
    }

private:
    std::shared_ptr<regex_t> compiled_;
};

struct Ban {
    Pattern pattern;
    std::string what;
    std::vector<std::string> exceptions;  // path prefixes where it is allowed
};

// What core and sim must not contain. Clocks are read by system calls, in one header, by the real world and by its ranks.
const std::vector<Ban>& coreBans() {
    static const std::vector<Ban> bans{
        {Pattern("(system|steady|high_resolution)_clock|\\bgettimeofday\\b|\\bclock_gettime\\b|\\btime\\((NULL|nullptr|0|&)"),
         "a wall clock", {"core/base/os/thread_clock.cpp", "core/base/os/folder_lock.cpp", "sim/loop/clocks.h", "sim/real/", "sim/features/*/real/", "sim/parallel/processes/"}},
        {Pattern("\\bs?rand\\(|random_device|mt19937|minstd_rand"), "a random source other than RandomStream", {}},
        {Pattern("std::[a-z_]+_distribution"), "a standard distribution (results differ between libraries)", {}},
        {Pattern("#include *<Q|\\bQ(String|Object|Widget)\\b"), "Qt", {}},
    };
    return bans;
}

const std::vector<Ban>& generalBans() {
    static const std::vector<Ban> bans{
        {Pattern("\\b(TODO|FIXME|XXX)\\b"), "unfinished business", {"tests/tidy/"}},
        {Pattern("#include *<(sys/|linux/|netinet/|arpa/|(unistd|fcntl|poll|dlfcn|termios|pthread|dirent|malloc|sched|spawn)\\.h)"),
         "a system call; it belongs in core/base/os", {"core/base/os/", "resources/cmake/huge_pages.cpp", "tests/"}},
        {Pattern("using namespace std\\b"), "using namespace std", {"tests/tidy/"}},
        {Pattern("/(work|root|tmp|home)/[a-z]"), "a path of some machine", {"tests/tidy/"}},
        {Pattern("std::function<"), "std::function, which compiles slowly; use Function",
         {"core/base/function.h", "core/include/", "sim/api/", "tests/"}},
        // The exceptions of the following rules may only shrink.
        {Pattern("_cast<(const )?(Crowd|Dask|DataParallel|Gang|MapReduce|Megatron|Mpi|Pregel|Ray|Spark)Plan\\b"),
         "a cast to the plan of one system; ask the traits of SystemPlan", {"core/features/", "sim/features/", "tests/"}},
        {Pattern("\\b(ofRanks|isOfRanks|privacyRemark)\\b|of<EdgeDeviceSpecs>|(family|FamilyOf\\(.*\\)) [=!]= \""),
         "shared code asks which feature it has; use a trait or a hook",
         {"core/features/", "sim/features/", "app/features/edge/", "app/features/ranks/", "tests/"}},
        {Pattern("Message::stored\\("), "finished English that is parsed again; keep the Message",
         {"core/base/", "core/files/", "core/scenario/editing/pseudonyms", "core/io/report/report.",
          "core/features/studies/tournament_file", "sim/features/studies/farm/results_file",
          "sim/features/studies/sweep/tournament_run", "app/text/system_text", "tests/"}},
        // The first bytes of U+4000 to U+9FFF in UTF-8, within quotes and outside comments. The exceptions read what users write, and name the language.
        {Pattern("^([^/]|/[^/])*\"[^\"]*[\xE4-\xE9][^\"]*\""), "Chinese text; it belongs in resources/translations",
         {"core/io/text/due_time", "core/base/unit_words", "core/features/pregel/model/edge_list", "core/import/",
          "core/features/jobs/", "core/features/readers/", "core/features/sentences/", "core/features/serving/workload/request_heading", "core/scenario/failures/",
          "core/features/crowd/workload/",
          "core/scenario/operations/money_amount", "app/features/lessons/course/format/lesson_units", "app/features/lessons/course/pages/", "app/features/lessons/session/prepared_stop", "app/text/language", "resources/", "tests/"}},
    };
    return bans;
}

}  // namespace

std::string featureOf(const std::string& path) {
    const std::string folder = "/features/";
    const std::size_t layerEnd = path.find('/');
    if (layerEnd == std::string::npos || path.compare(layerEnd, folder.size(), folder) != 0) return {};
    const std::size_t begin = layerEnd + folder.size();
    return path.substr(begin, path.find('/', begin) - begin);
}

Findings checkIncludes(const std::string& path, const std::string& text) {
    static const Pattern include("^\\s*#\\s*include\\s*[<\"]([^>\"]+)[>\"]");
    Findings out;
    for (const Line& line : numberedLines(text)) {
        const std::vector<std::string> names = include.captures(line.text);
        if (names.empty()) continue;
        const std::string& name = names.front();
        if (path.ends_with(".h") && isHeavyInHeader(path, name)) out.push_back(finding(path, line.number, name + " belongs in a .cpp file"));
        if (isFeatureInGeneralCode(path, name)) out.push_back(finding(path, line.number, name + " belongs to a feature; ask its row"));
        for (const IncludeRule& rule : includeRules()) {
            if (!startsWithAny(name, {rule.header})) continue;
            if (!startsWithAny(path, rule.places) || startsWithAny(path, rule.except))
                out.push_back(finding(path, line.number, "may not include " + name));
            break;
        }
    }
    return out;
}

Findings checkLength(const std::string& path, const std::string& text) {
    // Lines that hold only a comment do not count, so that the limit is never a reason to shorten an explanation.
    static const Pattern commentOfCpp("^ *//"), commentOfScript("^ *#");
    const Pattern& comment = path.ends_with(".py") || path.ends_with(".sh") ? commentOfScript : commentOfCpp;
    const std::vector<Line> lines = numberedLines(text);
    const auto counted = std::ranges::count_if(lines, [&](const Line& line) { return !comment.isIn(line.text); });
    if (std::cmp_less_equal(counted, kLongestFile)) return {};
    return {finding(path, lines.size(),
                    "the file has " + std::to_string(counted) + " lines besides comments; at most " + std::to_string(kLongestFile))};
}

Findings checkBans(const std::string& path, const std::string& text) {
    Findings out;
    const bool pure = startsWithAny(path, {"core/", "sim/", "app/common/", "app/features/*/course/"});
    for (const Line& line : numberedLines(text)) {
        const auto report = [&](const std::vector<Ban>& bans) {
            for (const Ban& ban : bans)
                if (ban.pattern.isIn(line.text) && !startsWithAny(path, ban.exceptions))
                    out.push_back(finding(path, line.number, ban.what));
        };
        report(generalBans());
        if (pure && line.text.find("//") != line.text.find_first_not_of(' ')) report(coreBans());
    }
    return out;
}

Findings checkUnorderedIteration(const std::string& path, const std::string& text) {
    if (!startsWithAny(path, {"core/", "sim/", "app/common/course/", "app/features/*/course/"}) || text.find("unordered_") == std::string::npos) return {};
    static const Pattern declaration("unordered_(map|set|multimap|multiset)<.*>\\s*&?\\s*([A-Za-z_]+)\\s*[;={(,)]");
    Findings out;
    for (const std::string& name : declaration.captures(text)) {
        const Pattern iteration("for \\(.*: *" + name + "\\)|\\b" + name + "\\.begin\\(");
        for (const Line& line : numberedLines(text))
            if (iteration.isIn(line.text)) out.push_back(finding(path, line.number, "iteration over the unordered container " + name));
    }
    return out;
}

Findings checkWording(const std::string& path, const std::string& text) {
    // For each file, the one function that may. The list may only shrink.
    static const std::map<std::string, std::string> exempt{
        {"sim/features/lessons/lua_expression.cpp", "expressionFault"},  // Lua's own errors have nothing but their text
        {"core/features/ranks/model/rank_lua.cpp", "rankFunction"},         // the same
        {"sim/features/studies/sweep/tournament_run.cpp", "failedTournamentRun"},     // removes the user's folders, wherever they stand
        {"sim/features/programs/search/trials.cpp", "originOfFailure"},   // the place before the colon, also in a program's own error
        {"app/cli/common/output.cpp", "reportError"},                // the name of an option at the beginning
        {"app/features/editor/script/json_places.cpp", "spanOfError"},     // the user's own word in quotes
        {"app/models/decision_model.cpp", "reason"},                 // the full stop, which a script's sentence may have
    };
    static const std::string finished = R"((english\(\)|pattern\(\)\.english|error(\(\))?(\.|->)text\(\)|)"
                                        R"(\b(messageText|errorText|render)\(([^()]|\([^()]*\))*\)))";
    static const std::string inspected =
        R"(\)?(\.(r?find\w*|starts_with|ends_with|contains|compare|startsWith|endsWith|indexOf|lastIndexOf)\(| [=!]= "))";
    static const Pattern rendering(finished), variable(R"((string|string_view|QString|auto)&? (\w+) = )");
    static const Pattern direct(finished + inspected + R"(|(\.match|strto\w+|strstr)\([^,;]*)" + finished +
                                R"(|(\.|->)(cause|failure|scoreName) [=!]= "|[=!]= (Message\(|Text\()+")");
    if (startsWithAny(path, {"tests/", "core/base/message.cpp"})) return {};
    const auto exemption = exempt.find(path);
    Findings out;
    std::vector<Pattern> uses{direct};
    bool isExempt = false;
    for (const Line& line : numberedLines(text)) {
        if (!line.text.empty() && line.text.front() != ' ') {  // a function begins or ends
            uses = {direct};
            isExempt = exemption != exempt.end() && line.text.find(exemption->second + "(") != std::string::npos;
        }
        if (rendering.isIn(line.text))
            for (const std::string& name : variable.captures(line.text)) uses.emplace_back("[ (!]" + name + inspected);
        if (!isExempt && std::ranges::any_of(uses, [&](const Pattern& use) { return use.isIn(line.text); }))
            out.push_back(finding(path, line.number, "the wording of a message steers the program; use Message::is or data"));
    }
    return out;
}

void addRoomUses(const std::string& path, const std::string& text, RoomUses& uses) {
    const std::string directive = "#include \"";
    if (startsWith(path, "tests/")) return;
    for (const Line& line : numberedLines(text)) {
        if (!startsWith(line.text, directive)) continue;
        const std::string name = line.text.substr(directive.size(), line.text.find('"', directive.size()) - directive.size());
        const auto common = static_cast<std::size_t>(std::ranges::mismatch(path, name).in1 - path.begin());
        const std::size_t from = path.find('/', common), to = name.find('/', common);
        if (from != std::string::npos && to != std::string::npos) uses[path.substr(0, from)].insert(name.substr(0, to));
    }
}

Findings checkRoomOrder(const RoomUses& uses) {
    RoomUses reached = uses;  // becomes the transitive closure (Warshall)
    for (const auto& [via, beyond] : reached)
        for (auto& [room, others] : reached)
            if (room != via && others.contains(via)) others.insert(beyond.begin(), beyond.end());
    Findings out;
    for (const auto& [room, used] : uses)
        for (const std::string& other : used)
            if (reached[other].contains(room)) out.push_back(room + " includes " + other + ", which leads back to it");
    return out;
}

std::vector<std::string> typesDefined(const std::string& header) {
    static const Pattern space(R"(^namespace ([[:alnum:]_:]+) \{)");
    static const Pattern type(R"(^(class|struct|enum class|enum|union) (\w+) )");  // those of the namespace begin a line
    std::string within;
    std::vector<std::string> names;
    for (const Line& line : numberedLines(header)) {
        for (const std::string& name : space.captures(line.text)) within = name + "::";
        if (line.text.ends_with(';') && line.text.find('{') == std::string::npos) continue;  // "enum class E : int;" only declares
        for (const std::string& name : type.captures(line.text + " ")) names.push_back(within + name);
    }
    return names;
}

std::vector<std::string> classesImplemented(const std::string& source) {
    static const Pattern member(R"(^([[:alpha:]][^(=]*[ &*])?([A-Z]\w+)::~?\w+\()");
    std::vector<std::string> names;
    for (const Line& line : numberedLines(source))
        if (const std::vector<std::string> found = member.captures(line.text); !found.empty()) names.push_back(found.front());
    return names;
}

std::vector<std::string> linkedPaths(const std::string& page) {
    static const Pattern codeOrLink(R"(`[^`]*`|\]\(([^)#:]+)[)#])");
    std::vector<std::string> paths;
    for (const Line& line : numberedLines(page)) {
        if (startsWith(line.text, "    ")) continue;
        for (const std::string& path : codeOrLink.captures(line.text)) paths.push_back(path);
    }
    return paths;
}

std::vector<std::string> ownNames(const std::string& source) {
    static const Pattern constant(R"(^(constexpr|const) [^=({[]*\b(k[A-Z]\w*) *[=({[;])");
    static const Pattern type(R"(^(class|struct|enum class) (\w+) )");
    std::vector<std::string> names;
    for (const Line& line : numberedLines(source)) {
        for (const Pattern* pattern : {&constant, &type})
            for (const std::string& name : pattern->captures(line.text + " ")) names.push_back(name);
    }
    return names;
}

Findings checkFile(const std::string& path, const std::string& text) {
    Findings all;
    for (const auto& check : {checkIncludes, checkLength, checkBans, checkUnorderedIteration, checkWording}) {
        const Findings found = check(path, text);
        all.insert(all.end(), found.begin(), found.end());
    }
    return all;
}

}  // namespace loom::test

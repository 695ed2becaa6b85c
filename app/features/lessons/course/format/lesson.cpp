#include "app/features/lessons/course/format/lesson.h"

#include <filesystem>
#include <set>
#include <system_error>
#include <tuple>
#include <utility>

#include "app/features/pictures/course/picture_kinds.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/io/text/plain_text.h"
#include "core/io/text/text_escape.h"

namespace loom {

std::vector<LessonExpression> AskBlock::expressions() const {
    std::vector<LessonExpression> all;
    all.reserve(choices.size());
    for (const AskChoice& choice : choices) all.push_back(choice.condition);
    if (!number) return all;
    all.push_back(number->value);
    for (const TemptingAnswer& tempting : number->tempting) all.push_back(tempting.value);
    return all;
}

std::vector<const AskBlock*> Lesson::asks() const {
    std::vector<const AskBlock*> all;
    for (const LessonPart& part : parts)
        if (const auto* ask = std::get_if<AskBlock>(&part)) all.push_back(ask);
    return all;
}

picture::Aliases Lesson::aliasesOf(const std::string& run) const {
    picture::Aliases aliases;
    std::string_view wanted = run;
    for (auto block = runs.rbegin(); block != runs.rend(); ++block) {  // a run stands below the one that it starts from
        if (block->name != wanted) continue;
        for (const StoryName& name : block->names) aliases.names.emplace_back(name.raw, name.words);
        wanted = block->recipe.base;
        if (ranges::count(scenarios, wanted, &ScenarioBlock::name) > 0) break;
    }
    for (const StoryName& name : names) aliases.names.emplace_back(name.raw, name.words);
    return aliases;
}

Error Lesson::faultAt(int line, const Message& cause) const {
    const std::string english = cause.english(), valid = validUtf8(english);  // a quotation may be cut inside a character
    return Error{file, std::to_string(line), valid == english ? cause : Message::verbatim(valid)};
}

Lesson lessonNamed(const std::string& path) {
    Lesson lesson;
    lesson.file = path;
    const std::filesystem::path stem = std::filesystem::path(path).stem();
    const std::string tag = lowerCase(stem.extension().string());  // ".en", ".zh_cn"
    const auto letter = [&](std::size_t at) { return at < tag.size() && tag[at] >= 'a' && tag[at] <= 'z'; };
    const bool tagged = letter(1) && letter(2) && (tag.size() == 3 || tag[3] == '_' || tag[3] == '-');
    lesson.id = (tagged ? stem.stem() : stem).string();
    if (tagged) lesson.language = tag.substr(1, 2);
    return lesson;
}

std::vector<std::string> lessonFilesIn(const std::string& folder, const std::string& id) {
    std::vector<std::string> files;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(folder, failed), end; !failed && entry != end; entry.increment(failed)) {
        const std::string path = entry->path().string();
        if (!lowerCase(path).ends_with(".md") || entry->path().filename().string().starts_with('.')) continue;
        if (!id.empty() && lessonNamed(path).id != id) continue;
        Result<std::string> text = readWholeFile(path, kMaxLessonBytes);
        if (text) text = plainText(std::move(*text));
        if (!text || trim(*text).starts_with("---") || text->find("\n```ask ") != std::string::npos) files.push_back(path);
    }
    stableSort(files);
    return files;
}

void sortFaults(std::vector<Error>& faults) {
    std::set<std::string> seen;
    ranges::erase_if(faults, [&](const Error& fault) { return !seen.insert(fault.text()).second; });
    stableSort(faults, [](const Error& a, const Error& b) {
        return std::forward_as_tuple(a.file, a.place.size(), a.place) < std::forward_as_tuple(b.file, b.place.size(), b.place);
    });
}

const std::vector<std::string>& lessonViews() {
    static const std::vector<std::string> views = [] {
        std::vector<std::string> keys{"timeline",     "graph",          "cluster",    "network",  "programs",
                                      "charts",       "compare",        "inspector",  "tables",   "log",
                                      "what-if",      "runs",           "summary",    "laws",     "system",
                                      "frontier",     "stream",         "breakdown",  "loss",     "crowd",
                                      "crowd-people", "crowd-frontier", "crowd-dial", "replicas", "regions"};
        for (const picture::PictureKind& kind : pictureKinds()) keys.emplace_back(kind.name);
        return keys;
    }();
    return views;
}

LOOM_DEFINE_SPECIAL_MEMBERS(Lesson);

}  // namespace loom

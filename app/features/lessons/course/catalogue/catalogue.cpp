#include "app/features/lessons/course/catalogue/catalogue.h"

#include <filesystem>
#include <iterator>
#include <map>

#include "app/features/lessons/course/format/lesson.h"
#include "core/base/file.h"
#include "core/base/nearest.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

int numberInCourse(std::string_view word) { return word.size() > 4 ? 0 : static_cast<int>(wholeNumber(word).value_or(0)); }

std::string shippedPath(const EmbeddedFile& file) { return std::string(kShippedLessonFolder).append(file.name); }

std::map<int, CourseEntry> writtenLessons(std::string_view language, std::span<const EmbeddedFile> files) {
    std::map<int, CourseEntry> entries;
    for (const char* ending : {language.starts_with("zh") ? ".zh.md" : ".en.md", ".md"})
        for (const EmbeddedFile& file : files) {
            const int number = numberInCourse(file.name.substr(0, file.name.find('-')));
            if (file.name.ends_with(ending)) entries.emplace(number, CourseEntry{number, shippedPath(file)});
        }
    return entries;
}

}  // namespace

std::vector<std::string> shippedLessons() {
    std::vector<std::string> paths;
    for (const EmbeddedFile& file : courseFiles())
        if (file.name.ends_with(".md")) paths.push_back(shippedPath(file));
    return paths;
}

Result<std::string> findLesson(const std::string& word, std::string_view language) {
    std::error_code ignored;
    if (word.find('/') != std::string::npos || std::filesystem::is_regular_file(word, ignored)) return word;
    std::string_view wanted = word;
    if (wanted.ends_with(".md")) wanted.remove_suffix(3);
    if (wanted.ends_with(".en") || wanted.ends_with(".zh")) {
        language = wanted.substr(wanted.size() - 2);
        wanted.remove_suffix(3);
    }
    std::vector<std::string> names;
    for (const CourseUnit& unit : coursePlan(language))
        for (const CourseEntry& entry : unit.entries) {
            if (entry.number == numberInCourse(wanted)) {
                if (entry.path.empty()) return failure("lesson %1, '%2', is still to come", {wanted, entry.toCome});
                return entry.path;
            }
            if (entry.path.empty()) continue;
            const std::string stem = std::filesystem::path(entry.path).stem().stem().string();
            names.push_back(stem.substr(stem.find('-') + 1));
            if (wanted == stem || wanted == names.back()) return entry.path;
        }
    const std::string near = nearestWord(wanted, names);
    return Error{word,
                 {},
                 Message("no such file, and no lesson of the course%1",
                         {near.empty() ? Message() : Message("; did you mean '%1'?", {near})})};
}

Result<std::string> lessonBytes(const std::string& path) {
    if (!isShippedLesson(path)) return readWholeFile(path, kMaxLessonBytes);
    const std::string_view text = embeddedText(courseFiles(), std::string_view(path).substr(kShippedLessonFolder.size()));
    if (text.empty()) return Error{path, {}, Message("the course has no such lesson")};
    return std::string(text);
}

Result<Lesson> readLesson(const std::string& path) {
    Result<std::string> bytes = lessonBytes(path);
    if (!bytes) return bytes.error();
    return parseLesson(std::move(*bytes), path);
}

std::vector<CourseUnit> coursePlan(std::string_view language, std::span<const EmbeddedFile> files) {
    std::map<int, CourseEntry> entries = writtenLessons(language, files);
    std::map<int, CourseUnit> units{{0, {}}};  // keyed by the number of their first lesson
    Lines lines(embeddedText(files, "course.txt"));
    std::vector<std::string_view> fields;
    for (std::string_view line; lines.next(line);) {
        splitFields(line, '|', fields);
        if (fields.size() < 4) continue;
        const int number = numberInCourse(fields[1]);
        const std::string words(fields[fields.size() - (language.starts_with("zh") ? 1 : 2)]);
        if (fields[0] == "unit") units[number] = {std::string(fields[2]), words};
        if (fields[0] == "lesson") entries.emplace(number, CourseEntry{number, {}, words});
        if (fields[0] == "part" && entries.contains(number)) entries[number].toCome = words;
    }
    for (const auto& [number, entry] : entries) std::prev(units.upper_bound(number))->second.entries.push_back(entry);
    std::vector<CourseUnit> plan;
    for (const auto& [first, unit] : units)
        if (!unit.entries.empty()) plan.push_back(unit);
    return plan;
}

}  // namespace loom

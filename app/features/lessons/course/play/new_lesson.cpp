#include "app/features/lessons/course/play/new_lesson.h"

#include <string_view>

#include "app/features/lessons/course/play/fill_lesson.h"
#include "core/base/embedded_file.h"

namespace loom {

std::span<const EmbeddedFile> lessonStarterFiles();

std::string newLesson(const std::string& title, Language language) {
    constexpr std::string_view kTitle = "TITLE";
    const char* name = language == Language::chinese ? "starter.zh_CN.md" : "starter.md";
    std::string text = fillLesson(std::string(embeddedText(lessonStarterFiles(), name)), "").bytes;
    text.replace(text.rfind(kTitle), kTitle.size(), title);
    return text.replace(text.find(kTitle), kTitle.size(), title);
}

}  // namespace loom

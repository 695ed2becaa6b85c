#include "course/format/lesson.h"

namespace loom {

std::vector<const AskBlock*> Lesson::asks() const {
    std::vector<const AskBlock*> all;
    for (const LessonPart& part : parts)
        if (const auto* ask = std::get_if<AskBlock>(&part)) all.push_back(ask);
    return all;
}

const std::vector<std::string>& lessonViews() {
    static const std::vector<std::string> views{"timeline",  "graph",  "cluster", "network", "programs", "charts",  "compare",
                                                "inspector", "tables", "log",     "what-if", "runs",     "summary", "laws"};
    return views;
}

}  // namespace loom

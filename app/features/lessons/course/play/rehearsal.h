// A lesson played as far as its faults allow, for checking and filling. Inside app/features/lessons/course/play only.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "app/features/lessons/course/format/text_figures.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "core/base/message.h"

namespace loom {

struct StaleFigure {
    TextFigure figure{};
    std::string now{};
};

class LessonRehearsal {
public:
    // Makes the simulated runs. `cache` may be null.
    LessonRehearsal(LessonDraft draft, RunLimit limit, RealRunCache* cache);
    // Does nothing unless the name is that of a real run that is not made yet.
    void makeRealRun(const std::string& name);

    [[nodiscard]] const PlayedLesson& played() const { return played_; }
    std::vector<Error>& faults() { return faults_; }
    void fault(int line, const Message& cause);

    // Whether the code uses a scenario or run whose error is already reported, or the limit on errors is reached.
    [[nodiscard]] bool skips(const std::string& code) const;
    // Finds the numbers in the text that differ from the runs' results, making real runs where needed. A number that cannot be
    // computed is reported as an error.
    std::vector<StaleFigure> staleFigures();

private:
    RealRunCache* cache_;
    std::vector<Error> faults_;
    PlayedLesson played_;
    std::set<std::string> missing_;
    std::vector<std::string> misnamed_;  // missing runs whose names are not single Lua identifiers
};

}  // namespace loom

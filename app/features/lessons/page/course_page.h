// All lessons by weeks: how far the student is, what each builds on, and what is still to come.
#pragma once

#include <set>
#include <vector>

#include "app/features/lessons/page/lesson_cards.h"
#include "app/frame/page.h"

class QScrollArea;

namespace loom {

class CoursePage : public Page {
    Q_OBJECT

public:
    explicit CoursePage(Studio* studio, std::vector<CourseUnit> course = shownCourse());

protected:
    void showEvent(QShowEvent* event) override;

private:
    void showProgress();
    QWidget* makeUnit(const CourseUnit& unit);
    QWidget* makeLesson(const CourseEntry& entry);

    std::vector<CourseUnit> course_;
    std::set<int> done_;  // the numbers of the finished lessons
    QScrollArea* area_;
    QAction* next_ = nullptr;  // its data is the lesson's path
};

}  // namespace loom

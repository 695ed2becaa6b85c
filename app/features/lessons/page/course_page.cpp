#include "app/features/lessons/page/course_page.h"

#include <utility>

#include <QAction>
#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>
#include <QShowEvent>

#include "app/features/lessons/session/lesson_player.h"
#include "app/frame/controls.h"
#include "app/pages/start/tile.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"

namespace loom {

CoursePage::CoursePage(Studio* studio, std::vector<CourseUnit> course)
    : Page(studio), course_(std::move(course)), area_(squeezable(new QWidget)) {
    area_->setAccessibleName(tr("Lessons"));
    setBody(area_);
    addSentenceAction("startPage", tr("‹ Start page"), [this] { emit viewRequested("start"); });
    addSentenceAction("ownLesson", tr("Open a lesson file…"), [this] { emit commandRequested("openLesson"); });
    next_ = addSentenceAction("nextLesson", {}, [this] { emit openRequested({next_->data().toString()}); });
    setPrimary(next_);
}

void CoursePage::showEvent(QShowEvent* event) {
    if (event->spontaneous()) return;
    showProgress();
    auto* units = new QWidget;
    auto* column = new QVBoxLayout(units);
    column->setContentsMargins(20, 12, 20, 14);
    column->setSpacing(16);
    for (const CourseUnit& unit : course_) column->addWidget(makeUnit(unit));
    column->addStretch();
    area_->setWidget(units);
}

void CoursePage::showProgress() {
    const LessonProgress& progress = studio().part<LessonPlayer>().progress();
    const std::vector<CourseEntry> written = suggestedLessons(course_, progress);
    done_.clear();
    for (const CourseEntry& entry : written)
        if (progress.standing(toQString(entry.path)) == LessonStanding::done) done_.insert(entry.number);
    setSentence({done_.empty() ? tr("A one-term course in %1 lessons.").arg(written.size())
                               : tr("You have done %1 of %2 lessons.").arg(done_.size()).arg(written.size()),
                 tr("Guess first, then watch what happens. You may take them in any order.")});
    next_->setVisible(done_.size() < written.size());
    if (!next_->isVisible()) return;
    const QString path = toQString(written.front().path);
    next_->setData(path);
    next_->setText((progress.standing(path) == LessonStanding::begun ? tr("Continue lesson %1") : tr("Begin lesson %1"))
                       .arg(written.front().number));
}

QWidget* CoursePage::makeUnit(const CourseUnit& unit) {
    constexpr int kColumns = 4;
    auto* made = new QWidget;
    auto* grid = new QGridLayout(made);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(8);
    const QString weeks = toQString(unit.weeks);
    grid->addWidget(
        headingLabel((weeks.toInt() > 0 ? tr("Week %1 · %2") : tr("Weeks %1 · %2")).arg(weeks, toQString(unit.topic)), 1.25), 0,
        0, 1, kColumns);
    for (int index = 0; const CourseEntry& entry : unit.entries) {
        grid->addWidget(makeLesson(entry), 1 + index / kColumns, index % kColumns);
        ++index;
    }
    for (int column = 0; column < kColumns; ++column) grid->setColumnStretch(column, 1);
    return made;
}

QWidget* CoursePage::makeLesson(const CourseEntry& entry) {
    if (entry.path.empty()) {
        QLabel* label =
            mutedLabel(QStringLiteral("%1. %2\n").arg(entry.number).arg(toQString(entry.toCome)) + tr("Still to come"));
        label->setFrameShape(QFrame::StyledPanel);
        label->setMargin(9);
        label->setAlignment(Qt::AlignTop);
        return label;
    }
    const LessonCard lesson(entry, studio().part<LessonPlayer>().progress());
    QStringList before, notes;
    for (const int number : lesson.needs) before << QString::number(number) + (done_.contains(number) ? " ✓" : "");
    if (!entry.toCome.empty()) notes << tr("Still to come: %1").arg(toQString(entry.toCome));
    if (!before.isEmpty()) notes << tr("Builds on: %1").arg(before.join(QStringLiteral(" · ")));
    notes << lesson.facts;

    auto* tile = new Tile(lesson.title);
    tile->setObjectName(QStringLiteral("lesson/%1").arg(entry.number));
    tile->setAccessibleDescription(lesson.sentence + '\n' + notes.join('\n'));
    auto* column = new QVBoxLayout(tile);
    column->setSpacing(3);
    column->addWidget(headingLabel(lesson.title, 1.1));
    if (!lesson.conceptName.isEmpty()) column->addWidget(mutedLabel(lesson.conceptName));
    column->addWidget(plainLabel(lesson.sentence));
    column->addStretch();
    column->addLayout(tileFoot(mutedLabel(notes.join('\n')), lesson.action));
    connect(tile, &Tile::clicked, this, [this, path = lesson.path] { emit openRequested({path}); });
    return tile;
}

}  // namespace loom

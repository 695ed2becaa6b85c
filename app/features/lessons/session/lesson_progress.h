// How far a student is in each lesson, with every guess. It is written after each change, so it survives a crash.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <QObject>
#include <QThreadPool>

#include "app/features/lessons/course/format/answer_sheet.h"
#include "app/features/lessons/session/student_guess.h"

namespace loom {

enum class LessonStanding { notBegun, begun, done };  // with a base type, lupdate 6.8 misses the class below

// A student's changes to the scenario of a request.
struct StudentEdit {
    QString start{};     // hash of the original scenario; the edit is dropped if that changes
    QString scenario{};  // JSON
};

struct LessonRecord {
    int step = 0, furthest = 0;
    bool finished = false;
    int seconds = 0;
    std::map<std::string, StudentGuess> guesses{};  // by the name of the question
    std::set<QString> requestsDone{};
    std::map<int, StudentEdit> edits{};  // keyed by the index of the stop

    // An empty guess if the question is null or unanswered.
    [[nodiscard]] const StudentGuess& guessOf(const AskBlock* ask) const;
    [[nodiscard]] AnswerSheet answers(const Lesson& lesson, const QString& student) const;
};

// GUI thread. Lessons are named by their path; the languages of one lesson share a record.
class LessonProgress : public QObject {
    Q_OBJECT

public:
    LessonProgress();

    // From now on records are read from and written to the user's state folder.
    void persist();
    [[nodiscard]] LessonStanding standing(const QString& path) const;
    [[nodiscard]] LessonRecord record(const QString& path) const;
    void store(const QString& path, const LessonRecord& record);
    // Blocks until everything is on the disk.
    void flush() { writer_.waitForDone(); }

signals:
    // Emitted only for the first write that fails.
    void failed(const QString& sentence);

private:
    QString folder_;
    std::map<QString, LessonRecord> records_;  // those stored by this window
    bool warned_ = false;                      // accessed only by the writer thread
    QThreadPool writer_;
};

}  // namespace loom

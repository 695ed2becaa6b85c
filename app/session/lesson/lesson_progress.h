// How far a student is in each lesson, with every guess. It is written after each change, so it survives a crash.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <QObject>
#include <QThreadPool>

namespace loom {

enum class LessonStanding : std::uint8_t { notBegun, begun, done };

// Values are the number of a choice, from 1, or a number in the question's unit.
struct StudentGuess {
    std::optional<double> value{};
    std::optional<double> first{};  // set once a guess is committed; it never changes
    int sure = 0;                   // 1 to 3; 0: not said yet
    int tries = 0;
    std::vector<double> hands{};  // of a class, in the order they were counted
    QString form{};               // the question's conditions; a guess does not outlive them
};

// What a student has made of a request's scenario.
struct StudentEdit {
    QString start{};     // hash of the scenario before; an edit does not outlive it
    QString scenario{};  // JSON
};

struct LessonRecord {
    int step = 0, furthest = 0;
    bool finished = false;
    int seconds = 0;
    std::map<std::string, StudentGuess> guesses{};  // by the name of the question
    std::set<QString> requestsDone{};
    std::map<int, StudentEdit> edits{};  // by stop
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
    // For the first write that fails.
    void failed(const QString& sentence);

private:
    QString folder_;
    std::map<QString, LessonRecord> records_;  // those stored by this window
    bool warned_ = false;                      // the writer's
    QThreadPool writer_;
};

}  // namespace loom

#include "app/features/lessons/session/lesson_progress.h"

#include <algorithm>
#include <utility>

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include "app/session/studio/recovery.h"
#include "app/text/text.h"
#include "core/base/file.h"

namespace loom {

namespace {

constexpr std::uint64_t kLargestRecord = 4 << 20;  // bytes

// Only the last folder counts, so that a course keeps its progress when it is moved or installed anew.
QString recordFileName(const QString& path) {
    static const QRegularExpression ending("(\\.[a-z]{2}([_-][a-z]+)?)?\\.md$", QRegularExpression::CaseInsensitiveOption);
    const QFileInfo file(path);
    const QString stem = file.fileName().remove(ending), key = file.absoluteDir().dirName() + '/' + stem;
    const QByteArray hash = QCryptographicHash::hash(key.toUtf8(), QCryptographicHash::Sha256).toHex();
    return stem.left(40) + '-' + QString::fromLatin1(hash.left(12)) + ".json";
}

QJsonObject recordAsJson(const LessonRecord& record) {
    QJsonObject guesses;
    for (const auto& [name, guess] : record.guesses) {
        QJsonArray hands;
        for (const double hand : guess.hands) hands << hand;
        QJsonObject entry{{"sure", guess.sure}, {"tries", guess.tries}, {"hands", hands}, {"form", guess.form}};
        if (guess.value) entry["value"] = *guess.value;
        if (guess.first) entry["first"] = *guess.first;
        guesses[toQString(name)] = entry;
    }
    QJsonArray done;
    for (const QString& request : record.requestsDone) done << request;
    QJsonArray edits;
    for (const auto& [stop, edit] : record.edits)  // large scenarios must not make the guesses unreadable
        if (std::cmp_less(edit.scenario.size(), kLargestRecord / 4 / record.edits.size()))
            edits << QJsonObject{{"stop", stop}, {"start", edit.start}, {"scenario", edit.scenario}};
    return {{"step", record.step},
            {"furthest", record.furthest},
            {"finished", record.finished},
            {"seconds", record.seconds},
            {"guesses", guesses},
            {"done", done},
            {"edits", edits}};
}

LessonRecord recordOfJson(const QJsonObject& json) {
    const auto count = [](const QJsonValue& value, int most = 100'000'000) { return std::clamp(value.toInt(), 0, most); };
    const auto number = [](const QJsonValue& value) { return value.isDouble() ? std::optional(value.toDouble()) : std::nullopt; };
    LessonRecord record{count(json["step"]), count(json["furthest"]), json["finished"].toBool(), count(json["seconds"])};
    const QJsonObject guesses = json["guesses"].toObject();
    for (const QString& name : guesses.keys()) {
        const QJsonValue entry = guesses[name];
        StudentGuess guess{number(entry["value"]), number(entry["first"]), count(entry["sure"], 3), count(entry["tries"])};
        for (const auto hand : entry["hands"].toArray()) guess.hands.push_back(hand.toDouble());
        guess.form = entry["form"].toString();
        record.guesses[name.toStdString()] = std::move(guess);
    }
    for (const auto request : json["done"].toArray()) record.requestsDone.insert(request.toString());
    for (const auto entry : json["edits"].toArray()) {
        const QJsonObject edit = entry.toObject();
        record.edits[count(edit["stop"])] = {edit["start"].toString(), edit["scenario"].toString()};
    }
    return record;
}

}  // namespace

const StudentGuess& LessonRecord::guessOf(const AskBlock* ask) const {
    static const StudentGuess none;
    const auto found = ask != nullptr ? guesses.find(ask->name) : guesses.end();
    return found == guesses.end() ? none : found->second;
}

AnswerSheet LessonRecord::answers(const Lesson& lesson, const QString& student) const {
    AnswerSheet sheet{lesson.id, lesson.revision, student.trimmed().toStdString(), std::max(1.0, std::round(seconds / 60.0))};
    for (const AskBlock* ask : lesson.asks())
        if (const StudentGuess& given = guessOf(ask); given.first)
            sheet.answers.push_back({ask->name, *given.first, given.sure, given.tries});
    return sheet;
}

LessonProgress::LessonProgress() { writer_.setMaxThreadCount(1); }

void LessonProgress::persist() { folder_ = QFileInfo(Recovery::root()).path() + "/lessons/"; }

LessonStanding LessonProgress::standing(const QString& path) const {
    const LessonRecord found = record(path);
    if (found.finished) return LessonStanding::done;
    const bool begun = found.furthest > 0 || !found.guesses.empty() || !found.requestsDone.empty();
    return begun ? LessonStanding::begun : LessonStanding::notBegun;
}

LessonRecord LessonProgress::record(const QString& path) const {
    const QString name = recordFileName(path);
    if (const auto known = records_.find(name); known != records_.end()) return known->second;
    if (folder_.isEmpty()) return {};
    const Result<std::string> text = readWholeFile((folder_ + name).toStdString(), kLargestRecord);
    return text ? recordOfJson(QJsonDocument::fromJson(QByteArray::fromStdString(*text)).object()) : LessonRecord{};
}

void LessonProgress::store(const QString& path, const LessonRecord& record) {
    const QString name = recordFileName(path);
    records_[name] = record;
    if (folder_.isEmpty()) return;
    writer_.start([this, folder = folder_, name, record] {
        QDir().mkpath(folder);
        const Status written =
            writeFileAtomically((folder + name).toStdString(), QJsonDocument(recordAsJson(record)).toJson().toStdString());
        if (!written && !std::exchange(warned_, true))
            emit failed(tr("Your progress cannot be saved: %1").arg(errorText(written.error())));
    });
}

}  // namespace loom

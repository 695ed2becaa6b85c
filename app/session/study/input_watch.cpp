#include "app/session/study/input_watch.h"

#include <utility>

#include <QFileInfo>

#include "app/session/document/file_place.h"
#include "app/session/studio/studio.h"
#include "app/session/study/variant.h"
#include "app/text/import_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/scenario/workload/named_files.h"

namespace loom {

namespace {

constexpr const char* kUnread = "unread";  // differs from the mark of any file

// Folders and large files have no mark of their content: they would be hashed whenever the window gets the focus.
QByteArray inputMark(const QString& path) {
    constexpr qint64 kLargestHashed = 4 << 20;  // B
    const QFileInfo file(path);
    QByteArray mark = file.size() <= kLargestHashed ? contentMark(path) : QByteArray();
    if (!mark.isEmpty() || !file.exists()) return mark;
    return QByteArray::number(file.size()) + ' ' + QByteArray::number(file.lastModified().toMSecsSinceEpoch());
}

// False for a pipe, which cannot be read twice, and for a time in the future, which comes from another machine's clock.
bool isWrittenSince(const QString& path, const QDateTime& time) {
    const QFileInfo file(path);
    const QDateTime written = file.metadataChangeTime();  // a copy or a move can keep an old modification time
    return (file.isFile() || file.isDir()) && time < written && written <= QDateTime::currentDateTimeUtc();
}

}  // namespace

InputWatch::InputWatch(Studio* studio) : studio_(studio) {
    connect(studio, &Studio::opened, this, [this](const QString& path) {
        marks_.clear();
        request_ = 0;
        readAt_ = {};
        if (path.isEmpty()) look();  // a file comes from the engine, whose signal is handled below
    });
    connect(&studio->engine(), &Engine::busyChanged, this, [this] {
        if (!studio_->engine().loading() && std::exchange(lookAfterLoad_, false)) look();
    });
    connect(&studio->engine(), &Engine::cancelled, this, [this] { request_ = 0; });
    // The studio connected first, so it has already adopted the files or declined them.
    connect(&studio->engine(), &Engine::opened, this, [this](quint64, const OpenedFilesPtr& files) {
        if (studio_->document().empty() || files->file != ownFile()) return resumeCheck();
        readAt_ = files->began;
        look();
    });
    connect(&studio->engine(), &Engine::checked, this, [this](quint64 request, const ScenarioPtr& resolved) {
        request == request_ ? adoptChange(*resolved) : resumeCheck();
    });
    connect(&studio->engine(), &Engine::failed, this, [this](quint64 request, const Error& error) {
        if (request != request_) return resumeCheck();
        request_ = 0;
        emit studio_->notice(
            tr("%1 has changed and cannot be used, so the results are out of date: %2").arg(changed_, errorText(error)));
    });
}

// Another request has ended. It may have replaced the check of a change, and the engine never answers a replaced request.
void InputWatch::resumeCheck() {
    if (request_ != 0) look();
}

// The user's own scenario, even while a study's variant of it is displayed.
FilePtr InputWatch::ownFile() const { return showsVariant(*studio_) ? studio_->original() : studio_->document().model().file; }

void InputWatch::look() {
    if (studio_->document().empty() || studio_->document().locked()) return;
    const ScenarioPtr resolved = showsVariant(*studio_) ? nullptr : studio_->scenario();  // it knows the files that its job reads
    job_.start([this, file = ownFile(), resolved, readAt = readAt_](Progress&, const BackgroundJob::Post& post) {
        Marks marks;
        QStringList rewritten;
        for (const NamedFile& named : resolved && resolved->job ? namedFiles(*resolved) : namedFiles(*file)) {
            if (named.role == FileRole::images || named.role == FileRole::kernel) continue;  // no simulation reads them
            const QString path = QFileInfo(toQString(named.path)).absoluteFilePath();
            marks[path] = inputMark(path);
            if (readAt.isValid() && isWrittenSince(path, readAt)) rewritten << path;
        }
        post([this, file, marks, rewritten] {
            !studio_->document().empty() && file == ownFile() ? compare(marks, rewritten) : look();
        });
    });
}

void InputWatch::compare(Marks marks, const QStringList& rewritten) {
    // The editor runs what it has saved itself.
    for (const ScriptFile* script : {&studio_->script(), &studio_->programScript()})
        if (script->state().mark == marks.value(script->path())) marks_.remove(script->path());
    // The first hashes are taken after the load, so they cannot show a change during it.
    for (const QString& path : rewritten) marks_[path] = kUnread;
    readAt_ = {};
    QStringList names;
    for (auto each = marks.cbegin(); each != marks.cend(); ++each) {
        if (marks_.value(each.key(), each.value()) == each.value()) continue;
        names << QFileInfo(each.key()).fileName();
        marks_[each.key()] = kUnread;  // so that restoring the old content also counts as a change
    }
    if (names.isEmpty()) {
        marks_ = std::move(marks);
        return;
    }
    if (studio_->engine().loading()) {  // a check would cancel the load
        // The load may have read a file before it changed, unless it is the check of these very contents.
        lookAfterLoad_ = request_ == 0 || marks != found_;
        return;
    }
    found_ = std::move(marks);
    changed_ = listed(names);
    leaveVariant(*studio_);
    before_ = ownFile();
    // Runs and answers are cached by object identity, so an equal copy makes them be computed again.
    after_ = std::make_shared<const ScenarioFile>(*before_);
    request_ = studio_->engine().check(after_);
}

void InputWatch::adoptChange(const Scenario& resolved) {
    request_ = 0;
    if (studio_->document().model().file != before_) return look();
    marks_ = found_;
    const QString warnings = importWarningsText(resolved);
    studio_->document().renewFiles(after_);
    const QString said = tr("%1 has changed and was read again.").arg(changed_);
    emit studio_->notice(warnings.isEmpty() ? said : said + QStringLiteral(" · ") + warnings);
}

}  // namespace loom

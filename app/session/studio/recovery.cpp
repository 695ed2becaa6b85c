#include "app/session/studio/recovery.h"

#include <algorithm>
#include <filesystem>

#include <QDir>
#include <QFileInfo>
#include <QSysInfo>
#include <QTextDocument>
#include <QUuid>

#include "app/session/engine/memory_watch.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr int kPause = 700;        // ms between an edit and its write; edits in between are written together
constexpr int kRenewal = 120'000;  // ms
constexpr int kTries = 3;          // attempts to create a folder, which another window may lock first

// A partly removed folder must not look like a workspace.
void removeWorkspace(const QString& folder) {
    QFile::remove(folder + QStringLiteral("/sitting.json"));
    QDir(folder).removeRecursively();
}

// `elsewhere` gets the host name of another machine that holds the lock.
Result<FolderLock> lockWorkspace(const QString& folder, QString* elsewhere = nullptr) {
    // Neither host names nor the ids of cloned machines are unique, so both are used.
    const QByteArray machine = QSysInfo::machineUniqueId() + ' ' + QSysInfo::machineHostName().toUtf8();
    std::string holder;
    Result<FolderLock> lock = FolderLock::take(QFile::encodeName(folder).toStdString(), machine.toStdString(), &holder);
    if (elsewhere != nullptr) *elsewhere = toQString(holder.substr(holder.find(' ') + 1));
    return lock;
}

}  // namespace

Recovery::Recovery(Studio* studio, QObject* parent) : QObject(parent), studio_(studio) {
    pool_.setMaxThreadCount(1);
    pause_.setSingleShot(true);
    pause_.setInterval(kPause);
    renewal_.setInterval(kRenewal);
    connect(&pause_, &QTimer::timeout, this, &Recovery::keep);
    connect(&renewal_, &QTimer::timeout, this, &Recovery::renew);
    const Document* document = &studio->document();
    connect(document, &Document::modelChanged, this, &Recovery::changed);
    connect(document, &Document::modifiedChanged, this, &Recovery::changed);
    connect(document, &Document::slidersChanged, this, &Recovery::changed);
    connect(&studio->view(), &ViewState::bookmarksChanged, this, &Recovery::changed);
    connect(&studio->runs(), &RunList::changed, this, &Recovery::changed);
    for (const ScriptFile* script : {&studio->script(), &studio->programScript()}) {
        connect(script->text(), &QTextDocument::contentsChanged, this, &Recovery::changed);
        connect(script, &ScriptFile::modifiedChanged, this, &Recovery::changed);
    }
    renewal_.start();
}

Recovery::~Recovery() {
    writing_ = false;
    if (pause_.isActive() && !over_) keep();
    pool_.waitForDone();
}

QString Recovery::root() {
    const QString given = qEnvironmentVariable("XDG_STATE_HOME");
    const QString state = QDir::isAbsolutePath(given) ? given : QDir::homePath() + QStringLiteral("/.local/state");
    return state + QStringLiteral("/clusterloom/unsaved");
}

std::shared_ptr<Recovery::Kept> Recovery::own(const QString& folder, Result<FolderLock> lock) {
    return lock ? std::make_shared<Kept>(Kept{folder, std::move(*lock), WorkspaceWriter(folder)}) : nullptr;
}

Status Recovery::begin() {
    if (kept_ && kept_->lock.holds()) return Done{};
    kept_.reset();
    Status made = Done{};
    for (int i = 0; i < kTries && !kept_; ++i) {
        const QString folder = root() + QLatin1Char('/') + QUuid::createUuid().toString(QUuid::WithoutBraces);
        std::error_code error;
        std::filesystem::create_directories(folder.toStdString(), error);
        if (error) return failure("cannot be written: %1", {error.message()});
        Result<FolderLock> lock = lockWorkspace(folder);
        if (lock)
            kept_ = own(folder, std::move(lock));
        else
            made = failure(lock.error().cause);
        if (!kept_) QDir().rmdir(folder);
    }
    return kept_ ? Done{} : made;
}

void Recovery::tell(const QString& cause) {
    behind_ = true;
    if (std::exchange(told_, true)) return;
    emit failed(tr("Unsaved changes cannot be kept for the next start: %1").arg(root() + QStringLiteral(": ") + cause));
}

void Recovery::renew() {
    if (kept_ && !behind_ && kept_->lock.holds())
        kept_->lock.renew();
    else
        changed();
    const std::size_t before = found_.size();
    for (const QString& folder : std::exchange(elsewhere_, {})) lookInto(folder);
    if (found_.size() > before) emit foundMore();
}

void Recovery::changed() {
    if (!pause_.isActive() && !over_) pause_.start();
}

void Recovery::keep() {
    pause_.stop();
    if (writing_) return pause_.start();
    Workspace workspace = studio_->workspace();
    if (studio_->document().empty() || !workspace.unsaved()) return remove();
    if (const Status begun = begin(); !begun) return tell(messageText(begun.error().cause));
    writing_ = true;
    behind_ = false;
    pool_.start([this, kept = kept_, workspace = std::move(workspace)] {
        const Status written = MemoryWatch::attempt([&] { return kept->writer.write(workspace); });
        const QString cause = written ? QString() : messageText(written.error().cause);
        QMetaObject::invokeMethod(
            this,
            [this, cause] {
                writing_ = false;
                if (!cause.isEmpty()) tell(cause);
            },
            Qt::QueuedConnection);
    });
}

void Recovery::remove() {
    behind_ = false;
    if (!kept_) return;
    pool_.start([kept = std::exchange(kept_, nullptr)] {
        if (kept->lock.holds()) removeWorkspace(kept->folder);
    });
}

void Recovery::forget() {
    over_ = true;
    pause_.stop();
    remove();
    pool_.waitForDone();
}

QString Recovery::handOver(QString* error) {
    pool_.waitForDone();
    if (const Status begun = begin(); !begun) {
        *error = root() + QStringLiteral(": ") + messageText(begun.error().cause);
        return {};
    }
    if (const Status written = kept_->writer.write(studio_->workspace()); !written) {
        *error = errorText(written.error());
        return {};
    }
    pause_.stop();
    over_ = true;
    QString folder = kept_->folder;
    kept_.reset();
    return folder;
}

void Recovery::takeBack(const QString& folder) {
    over_ = false;
    kept_ = own(folder, lockWorkspace(folder));
    changed();
}

void Recovery::look() {
    found_.clear();
    elsewhere_.clear();
    passedOver_.clear();
    for (const QFileInfo& each : QDir(root()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) lookInto(each.absoluteFilePath());
}

void Recovery::lookInto(const QString& folder) {
    QString machine;
    Result<FolderLock> lock = lockWorkspace(folder, &machine);
    if (!machine.isEmpty()) {
        elsewhere_ << folder;
        passedOver_ =
            tr("Unsaved work may still be open on %1. If that window is gone, it is offered here within a quarter of an "
               "hour.")
                .arg(machine);
    }
    if (!lock) return;
    // A folder with only a lock was left by a window that ended before its first write.
    if (QDir(folder).entryList(QDir::Files) == QStringList{QStringLiteral("lock")}) return removeWorkspace(folder);
    Result<WorkspaceNote> note = readWorkspaceNote(folder);
    if (!note) {
        passedOver_ = errorText(note.error());
        return;
    }
    const auto later = [&](const Found& each) { return each.note.when <= note->when; };
    found_.insert(ranges::find_if(found_, later), {folder, *note, std::move(*lock)});
}

void Recovery::take(const QString& folder) {
    const auto known = ranges::find_if(found_, [&](const Found& each) { return each.folder == folder; });
    const int runs = known != found_.end() ? known->note.runs : 0;
    std::shared_ptr<Kept> next =
        own(folder, known != found_.end() ? Result<FolderLock>(std::move(known->lock)) : lockWorkspace(folder));
    if (known != found_.end()) found_.erase(known);
    if (!next) {
        emit failed(tr("The unsaved work is open in another window or no longer exists."));
        return;
    }
    pool_.start([this, next, runs] {
        const auto workspace =
            std::make_shared<Result<Workspace>>(MemoryWatch::attempt([&] { return readWorkspace(next->folder); }));
        QMetaObject::invokeMethod(
            this,
            [this, next, workspace, runs] {
                if (!*workspace) return emit failed(errorText(workspace->error()));
                remove();
                kept_ = next;
                studio_->restore(**workspace);
                emit restored(std::max(0, runs - static_cast<int>((*workspace)->runs.size())));
            },
            Qt::QueuedConnection);
    });
}

void Recovery::discard(const QString& folder) {
    const auto known = ranges::find_if(found_, [&](const Found& each) { return each.folder == folder; });
    if (known == found_.end()) return;
    removeWorkspace(folder);
    found_.erase(known);
}

}  // namespace loom

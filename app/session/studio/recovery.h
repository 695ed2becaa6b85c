// Crash recovery: keeps a window's unsaved work in the user's state folder, and finds what crashed windows left there.
#pragma once

#include <memory>
#include <vector>

#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include "app/session/workspace/workspace_file.h"
#include "core/base/os/folder_lock.h"

namespace loom {

class Studio;

// GUI thread only; reading and writing happen on a thread of its own. `studio` outlives it.
class Recovery : public QObject {
    Q_OBJECT

public:
    explicit Recovery(Studio* studio, QObject* parent = nullptr);
    // Unsaved work stays on disk unless forget() was called.
    ~Recovery() override;

    // $XDG_STATE_HOME/clusterloom/unsaved, a folder a window (XDG Base Directory Specification 0.8: relative values are ignored).
    [[nodiscard]] static QString root();

    // Deletes this window's recovery data and stops writing it. Waits for a write in progress.
    void forget();
    // Writes the whole workspace and unlocks its folder, which it returns for another process to take. On failure it returns an
    // empty path and sets `error`, and this window continues as before.
    QString handOver(QString* error);
    // Resumes using a folder that was handed over but not taken.
    void takeBack(const QString& folder);

    struct Found {
        QString folder;
        WorkspaceNote note;
        FolderLock lock;  // no other window offers it meanwhile
    };
    // Searches for abandoned work, newest first. Folders that are damaged or may be open on another computer are left alone.
    void look();
    [[nodiscard]] const std::vector<Found>& found() const { return found_; }
    // A sentence about what look() has passed over; empty if there is none.
    [[nodiscard]] const QString& passedOver() const { return passedOver_; }
    // Runs every few minutes: renews the lock, retries failed writes, and finds work that another computer has abandoned.
    void renew();
    void letGo() { found_.clear(); }
    // Restores the folder's workspace, then emits `restored` or `failed`. On success this window owns the folder.
    void take(const QString& folder);
    void discard(const QString& folder);

signals:
    void foundMore();
    // `missing` runs could not be read.
    void restored(int missing);
    void failed(const QString& sentence);

private:
    // A folder with its lock and its writer. Its jobs run one after another on the pool's only thread.
    struct Kept {
        QString folder;
        FolderLock lock;
        WorkspaceWriter writer;
    };
    static std::shared_ptr<Kept> own(const QString& folder, Result<FolderLock> lock);
    Status begin();  // makes the folder of this window if there is none
    void lookInto(const QString& folder);
    void changed();
    void keep();
    void remove();
    void tell(const QString& cause);

    Studio* studio_;
    QTimer pause_, renewal_;
    QThreadPool pool_;
    std::shared_ptr<Kept> kept_;  // null while everything is saved
    std::vector<Found> found_;
    QStringList elsewhere_;  // folders that may be in use on other machines
    QString passedOver_;
    bool writing_ = false;
    bool behind_ = false;  // the folder is out of date
    bool over_ = false;    // the window is closing and has nothing to keep
    bool told_ = false;    // a write failure has been reported
};

}  // namespace loom

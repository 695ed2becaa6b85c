// Notices that another program has written a file that the document names, and has the document read it again.
#pragma once

#include <QByteArray>
#include <QDateTime>
#include <QMap>
#include <QObject>
#include <QStringList>

#include "app/session/document/document.h"
#include "app/session/engine/background_job.h"

namespace loom {

class Studio;

// GUI thread only.
class InputWatch : public QObject {
    Q_OBJECT

public:
    explicit InputWatch(Studio* studio);

    // Compares the files with what they held at the look before, in the background. A change makes new runs and a notice.
    void look();
    [[nodiscard]] bool looking() const { return job_.busy(); }

private:
    using Marks = QMap<QString, QByteArray>;  // content hashes by path

    void resumeCheck();
    void compare(Marks marks, const QStringList& rewritten);
    void adoptChange(const Scenario& resolved);
    [[nodiscard]] FilePtr ownFile() const;

    Studio* studio_;
    Marks marks_, found_;  // the hashes behind the current results, and those being checked
    QString changed_;      // the names of the changed files, for messages
    FilePtr before_, after_;
    quint64 request_ = 0;
    bool lookAfterLoad_ = false;  // a change was found while the engine was loading
    QDateTime readAt_;            // when the load of the opened document began; invalid once its files have hashes
    BackgroundJob job_;
};

}  // namespace loom

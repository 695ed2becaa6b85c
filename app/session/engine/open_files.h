// What people open: told from the content, read whole and checked, before anything that is open is touched.
#pragma once

#include <memory>

#include <QDateTime>
#include <QString>
#include <QStringList>

#include "app/session/engine/digest.h"
#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

class Studio;

using FilePtr = std::shared_ptr<const ScenarioFile>;

// One of three: a scenario or a workload (`file` and `scenario`), a saved run (`run` and `digest` as well), or a platform alone
// (`platform`), which is not built yet: what it is put into decides whether it fits.
struct OpenedFiles {
    QString path;          // of the scenario, workload or run; empty: a platform alone
    FilePtr file;          // of a run: with what it named by file inline
    ScenarioPtr scenario;  // `file` resolved; null for a scenario that cannot run yet
    bool workload = false;  // `file` was made around a workload's file
    RunPtr run;
    DigestPtr digest;
    QString platform;     // alone, or the one the workload was put on
    QByteArray mark = {};  // contentMark() of `path` as it was read; empty for a workload, which is never saved over
    QStringList ignored;  // files that have no place beside the others
    Function<void(Studio&)> show{};  // in place of all three: shows a feature's own file, on the GUI thread
    QStringList outside{};  // files that a scenario reads outside its own folder
    bool isImageJob = false;  // `file` was made of the model `path` and a folder of images
    Messages remarks{};  // on the further runs that were opened with a recorded one
    QDateTime began{};      // taken before the first file was read
};
using OpenedFilesPtr = std::shared_ptr<const OpenedFiles>;

// For a workload that names none: the default one, with the cores of the widest task.
PlatformSource assumedPlatform(const TaskGraph& tasks);

// From now on, a workload gets the scheduler and the nodes of 'clusterloom run', instead of fifo and assumedPlatform().
void openWorkloadsAsRunDoes();

bool isOnnxFile(const QString& path);
// Whether the path, which could not be opened, is a folder of files on which a command could run.
bool mayBeFolderOfInputs(const QString& path, const Error& error);

// Any thread; at least one path. A model is opened with a folder of images, and perhaps a file of labels.
// The first file that is no platform is opened; a platform beside it is taken when it is a
// workload, which has none of its own. Further runs of a recorded job are joined with it. One of these that cannot be read refuses everything.
Result<OpenedFiles> openFiles(const QStringList& paths);

}  // namespace loom

#include "app/session/studio/file_loader.h"

#include <cassert>
#include <memory>
#include <utility>
#include <variant>

#include <QFileInfo>

#include "core/scenario/cluster/default_network.h"

namespace loom {

FileLoader::FileLoader(Document& document, Engine& engine) : document_(document), engine_(engine) {
    connect(&engine_, &Engine::checked, this, &FileLoader::checked);
}

void FileLoader::load(const QStringList& paths) {
    assert(!paths.isEmpty());
    path_ = paths.first();
    purpose_ = Purpose::open;
    request_ = engine_.load(paths);
}

bool FileLoader::handleFailure(quint64 request, const Error& error) {
    if (!isNewest(request)) return false;
    request_ = 0;
    edit_ = {};
    emit failed(path_, error);
    return true;
}

void FileLoader::usePlatform(const QString& platformPath) {
    const QFileInfo info(platformPath);
    path_ = info.absoluteFilePath();
    const auto change = [reference = FileReference{path_.toStdString()}](ScenarioFile& file) {
        loom::usePlatform(file, reference);
    };
    edit_ = {tr("platform %1").arg(info.fileName()), change, true};
    check();
}

void FileLoader::assume(const QString& workloadPath, const Assumptions& assumptions) {
    path_ = workloadPath;
    const auto change = [assumptions](ScenarioFile& file) {
        if (auto* reference = std::get_if<FileReference>(&file.workload)) reference->assume = assumptions;
    };
    edit_ = {tr("assumptions about %1").arg(QFileInfo(workloadPath).fileName()), change};
    check();
}

// Applies the pending edit to a copy of the document as it stands, and has the engine resolve that.
void FileLoader::check() {
    assert(!document_.empty() && edit_.change);
    edit_.before = document_.model();
    auto file = std::make_shared<ScenarioFile>(*edit_.before.file);
    edit_.change(*file);
    WhatIf sliders = edit_.before.whatIf;
    // The slider's value belongs to the previous platform.
    if (file->platform != edit_.before.file->platform) sliders.nodes.reset();
    edit_.after = {std::move(file), sliders};
    request_ = engine_.check(Document::effectiveOf(edit_.after));
}

void FileLoader::checked(quint64 request, const ScenarioPtr& scenario) {
    if (!isNewest(request)) return;
    assert(edit_.after.file);
    // The document was edited during the check, so the check is repeated.
    if (document_.model() != edit_.before) return check();
    request_ = 0;
    const PendingEdit edit = std::exchange(edit_, {});
    const QString editedPath = path_;  // a slot connected to the edit may open another file
    document_.edit(edit.after, edit.what);
    if (edit.isPlatform) emit platformOpened(editedPath, scenario);
}

}  // namespace loom

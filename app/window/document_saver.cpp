#include "app/window/document_saver.h"

#include <cassert>

#include <QFileInfo>
#include <QMessageBox>

#include "app/session/document/examples.h"
#include "app/session/document/file_place.h"
#include "app/session/studio/recent_files.h"
#include "app/session/study/variant.h"
#include "app/views/save/save_dialog.h"
#include "app/window/window_extension.h"

namespace loom {

bool DocumentSaver::save() {
    if (!navigator_.pages().applyEdits()) return false;
    const bool showedVariant = showsVariant(studio_);
    leaveVariant(studio_);  // a study's variant must not overwrite the scenario that it was derived from
    const QString path = studio_.document().path();
    if (!studio_.document().canSaveInPlace() || cameWithTheProgram(path)) return saveAs();
    // A write-protected file is kept, even though the folder's permissions would allow replacing it.
    if (QFileInfo::exists(path) && !QFileInfo(path).isWritable()) {
        navigator_.say(tr("%1 is write-protected.").arg(path));
        return saveAs();
    }
    if (studio_.document().changedOutside()) {
        const ChangedOutside wanted = askAboutChange(path, navigator_.window());
        if (wanted == ChangedOutside::saveElsewhere) return saveAs();
        if (wanted == ChangedOutside::cancel) return false;
    }
    if (!saveTo(path)) return false;
    if (showedVariant)
        navigator_.say(
            tr("Your scenario was saved without the changes that the study made. To keep those, choose Redo and then Save "
               "scenario as."));
    return true;
}

bool DocumentSaver::saveTo(const QString& path) {
    assert(!path.isEmpty());
    QString error;
    if (!studio_.document().save(path, &error)) {
        navigator_.say(error);
        return false;
    }
    navigator_.messages().hide();
    studio_.recent().add(path);
    return true;
}

// The suggested path for a scenario without a file: an unused name beside its source.
QString DocumentSaver::proposedPlace() {
    const Document& document = studio_.document();
    QString source = document.source().isEmpty() ? document.path() : document.source();
    const QString ending = QStringLiteral("json");
    if (cameWithTheProgram(source))
        return freePlace({}, isExample(source) ? exampleName(source) : suggestedName(document.title()), ending);
    if (document.canSaveInPlace()) return source;
    QString stem = QFileInfo(source).fileName().section(QLatin1Char('.'), 0, 0);
    if (source.isEmpty() || stem.isEmpty()) stem = suggestedName(document.title());
    return freePlace(source.isEmpty() ? QString() : QFileInfo(source).absolutePath(), stem, ending);
}

bool DocumentSaver::saveAs() {
    if (studio_.document().empty() || !navigator_.pages().applyEdits()) return false;
    const QString own = studio_.document().canSaveInPlace() ? studio_.document().path() : QString();
    const QString path =
        askWhereToSave(studio_, {tr("Save scenario"), proposedPlace(), tr("Scenario (*.json)"), {QStringLiteral("json")}, own},
                       navigator_.window());
    return !path.isEmpty() && saveTo(path);
}

bool DocumentSaver::mayDiscard() {
    for (WindowExtension* extension : navigator_.extensions())
        if (!extension->mayReplaceDocument()) return false;
    if (navigator_.pages().applyEdits() && !studio_.document().modified()) return true;
    QString question = tr("%1 has changes that are not saved. Save them?").arg(studio_.document().title());
    if (showsVariant(studio_))
        question +=
            "\n\n" + tr("Save leaves out the changes that the study made. To keep those, cancel and choose Save scenario as.");
    const auto button = QMessageBox::question(navigator_.window(), tr("Unsaved changes"), question,
                                              QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
    if (button == QMessageBox::Save) return save();
    return button == QMessageBox::Discard;
}

}  // namespace loom

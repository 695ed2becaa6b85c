// Saving the document, and what happens to it when something else takes its place.
#include <QCloseEvent>
#include <QFileInfo>
#include <QMessageBox>

#include "app/session/document/examples.h"
#include "app/session/document/file_place.h"
#include "app/session/studio/recent_files.h"
#include "app/session/study/variant.h"
#include "app/views/export/export_items.h"
#include "app/views/save/save_dialog.h"
#include "app/views/script/script_panel.h"
#include "app/window/main_window.h"

namespace loom {

bool MainWindow::save() {
    if (!rooms_->applyEdits()) return false;
    leaveVariant(studio_);  // a night of a plan or a cell of a tournament must not replace the scenario it was made of
    const QString path = studio_.document().path();
    if (!studio_.document().canSaveInPlace() || cameWithTheProgram(path)) return saveAs();
    // Write protection is a wish to keep the file, even where the folder would allow another to take its place.
    if (QFileInfo::exists(path) && !QFileInfo(path).isWritable()) {
        showMessage(tr("%1 is write-protected.").arg(path));
        return saveAs();
    }
    if (studio_.document().changedOutside()) {
        const ChangedOutside wanted = askAboutChange(path, this);
        if (wanted == ChangedOutside::saveElsewhere) return saveAs();
        if (wanted == ChangedOutside::cancel) return false;
    }
    return saveTo(path);
}

bool MainWindow::saveTo(const QString& path) {
    QString error;
    if (!studio_.document().save(path, &error)) {
        showMessage(error);
        return false;
    }
    messageBar_->hide();
    studio_.recent().add(path);
    return true;
}

// Where a scenario that has no place of its own is proposed to go: beside what it was made of, under a name that is free.
QString MainWindow::proposedPlace() {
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

bool MainWindow::saveAs() {
    if (studio_.document().empty() || !rooms_->applyEdits()) return false;
    const QString own = studio_.document().canSaveInPlace() ? studio_.document().path() : QString();
    const QString path = askWhereToSave(
        studio_, {tr("Save scenario"), proposedPlace(), tr("Scenario (*.json)"), {QStringLiteral("json")}, own}, this);
    return !path.isEmpty() && saveTo(path);
}

bool MainWindow::mayDiscard() {
    if (rooms_->applyEdits() && !studio_.document().modified()) return true;
    const auto button = QMessageBox::question(this, tr("Unsaved changes"),
                                              tr("%1 has changes that are not saved. Save them?").arg(studio_.document().title()),
                                              QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
    if (button == QMessageBox::Save) return save();
    return button == QMessageBox::Discard;
}

void MainWindow::closeEvent(QCloseEvent* event) {
    // Tests and pictures are never asked; what another process goes on with is not lost.
    if (recovery_ && !handedOver_) {
        if (!mayDiscard() || (studio_.script().modified() && !scriptPanel().mayDiscard())) return event->ignore();
        recovery_->forget();
    }
    storeRemembered();
    studio_.playback().setPlaying(false);
    studio_.engine().cancel();
    event->accept();
}

}  // namespace loom

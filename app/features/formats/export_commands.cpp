#include "app/features/formats/export_commands.h"

#include <algorithm>

#include <QFileInfo>
#include <QPushButton>
#include <QSettings>

#include "app/features/formats/export_hooks.h"
#include "app/features/formats/export_jobs.h"
#include "app/features/formats/import_dialog.h"
#include "app/features/formats/record_figure.h"
#include "app/frame/feature.h"
#include "app/session/document/examples.h"
#include "app/text/text.h"
#include "app/window/file_opener.h"
#include "app/window/window_menus.h"

namespace loom {

namespace {

const QString kExports = QStringLiteral("export");

ExportChoices remembered() {
    QSettings settings;
    settings.beginGroup(kExports);
    ExportChoices choices;
    choices.folder = settings.value(QStringLiteral("folder")).toString();
    choices.item = settings.value(QStringLiteral("item")).toString();
    choices.picture = settings.value(QStringLiteral("picture"), choices.picture).toString();
    choices.table = settings.value(QStringLiteral("table"), choices.table).toString();
    choices.scale = settings.value(QStringLiteral("scale"), choices.scale).toDouble();
    FigureStyle& figure = choices.figure;
    if (const Result<FigureLength> width = parseFigureLength(settings.value("width").toString())) figure.width = *width;
    figure.dpi = std::clamp(settings.value("dpi", figure.dpi).toInt(), FigureStyle::kLeastDpi, FigureStyle::kMaxDpi);
    figure.textSize = settings.value("textSize").toDouble();
    figure.dark = settings.value("dark").toBool();
    figure.showsCommand = settings.value("command").toBool();
    if (!settings.value("caption", true).toBool()) figure.caption = QString();
    return choices;
}

void remember(const ExportChoices& choices) {
    QSettings settings;
    settings.beginGroup(kExports);
    settings.setValue(QStringLiteral("folder"), choices.folder);
    settings.setValue(QStringLiteral("item"), choices.item);
    settings.setValue(QStringLiteral("picture"), choices.picture);
    settings.setValue(QStringLiteral("table"), choices.table);
    settings.setValue(QStringLiteral("scale"), choices.scale);
    settings.setValue("width", choices.figure.width.text());
    settings.setValue("dpi", choices.figure.dpi);
    settings.setValue("textSize", choices.figure.textSize);
    settings.setValue("dark", choices.figure.dark);
    settings.setValue("command", choices.figure.showsCommand);
    settings.setValue("caption", choices.figure.caption != QString());
}

}  // namespace

ExportCommands::ExportCommands(const Navigator& navigator, Remember remember) : WindowExtension(navigator), remember_(remember) {
    connect(&studio_, &Studio::imported, this, [this] { offerImportReport(); });
}

void ExportCommands::addActions(MenuSection section, WindowMenus& menus, QMenu* menu) {
    const auto add = [&](const char* name, const QString& text, const char* keys, const Function<void()>& action) {
        menus.tieToDocument(menus.add(menu, name, text, {QKeySequence(keys)}, action));
    };
    if (section == MenuSection::imports) {
        add("importReport", WindowMenus::tr("&Import report…"), "Ctrl+I", [this] { showImportReport(); });
    } else if (section == MenuSection::exports) {
        add("export", WindowMenus::tr("&Export…"), "Ctrl+E", [this] { showDialog(); });
        add("copyFigure", WindowMenus::tr("Copy the &figure"), "Ctrl+Shift+C", [this] { copyFigure(); });
    }
}

void ExportCommands::offerImportReport() {
    auto* button = new QPushButton(FileOpener::tr("Import report…"));
    button->setObjectName(QStringLiteral("messageImportReport"));
    navigator_.messages().addButton(button);
    connect(button, &QPushButton::clicked, this, &ExportCommands::showImportReport);
    connect(&studio_.document(), &Document::pathChanged, button, &QObject::deleteLater);
}

void ExportCommands::showImportReport() {
    auto* dialog = navigator_.window()->findChild<ImportDialog*>();
    if (dialog == nullptr) {
        dialog = new ImportDialog(&studio_, navigator_.window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
    }
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

void ExportCommands::copyFigure() {
    if (remember_ == Remember::yes) choices_ = remembered();
    const ViewInfo* figure = figureAtHand(navigator_.pages());
    if (figure == nullptr) return navigator_.say(tr("No figure is visible."));
    Result<FigurePage> sheet = recordFigure(navigator_.page(), {.key = figure->key, .style = choices_.figure});
    if (!sheet) return navigator_.say(errorText(sheet.error()));
    copying_ = std::make_unique<Exports>();
    Exports* copying = copying_.get();
    QObject::connect(copying, &Exports::written, copying,
                     [this, figure] { navigator_.say(tr("Copied the figure “%1”.").arg(figure->title())); });
    QObject::connect(copying, &Exports::failed, copying,
                     [this](const QString&, const Error& error) { navigator_.say(errorText(error)); });
    copying->write({}, figureCopyJob(std::move(*sheet)));
}

void ExportCommands::showDialog() {
    if (remember_ == Remember::yes) choices_ = remembered();
    const QString& path = studio_.document().path();
    if (choices_.folder.isEmpty()) choices_.folder = askFeatures(&ExportHooks::suggestFolder, studio_);
    if (choices_.folder.isEmpty() && !path.isEmpty() && !cameWithTheProgram(path))
        choices_.folder = QFileInfo(path).absolutePath();
    auto* dialog = new ExportDialog(&studio_, &navigator_.pages(), &choices_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(dialog, &ExportDialog::written, dialog, [this] {
        if (remember_ == Remember::yes) remember(choices_);
    });
    dialog->show();
}

}  // namespace loom

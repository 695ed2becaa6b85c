#include "app/features/programs/program_editor.h"

#include <QApplication>
#include <QFileDialog>
#include <QMenu>

#include "app/features/programs/external_dialog.h"
#include "app/features/programs/program_code.h"
#include "app/text/text.h"
#include "app/views/script/code_edit.h"
#include "core/base/ranges.h"
#include "core/domains/programs/script/lua_program.h"

namespace loom {

ProgramEditor::ProgramEditor(Studio* studio) : ScriptPanel(studio, &studio->programScript(), QStringLiteral("program")) {
    edit().setLineWrapMode(QPlainTextEdit::WidgetWidth);
    edit().setAccessibleName(tr("The program of the nodes"));
    edit().setPlaceholderText(tr("Every node runs this Lua program. New starts from a classic protocol; Ctrl+S saves and runs."));
    connect(&studio->programScript(), &ScriptFile::mistakeChanged, this, [this, studio] {
        if (const auto& mistake = studio->programScript().mistake(); mistake && mistake->line > 0) edit().goToLine(mistake->line);
    });
}

void ProgramEditor::saveAndRun() { studio().programScript().path().isEmpty() ? run() : ScriptPanel::saveAndRun(); }

void ProgramEditor::run() { studio().part<ProgramCode>().run(); }

void ProgramEditor::fillTemplates(QMenu* menu) {
    if (menu->isEmpty()) fillProtocols(*menu, studio());
}

void ProgramEditor::chooseProgram(Studio& studio) {
    const QString path = QFileDialog::getOpenFileName(QApplication::activeWindow(), tr("Open a node program"),
                                                      studio.programScript().path(), tr("Lua scripts (*.lua)"));
    if (!path.isEmpty()) studio.part<ProgramCode>().openFile(path);
}

void ProgramEditor::fillProtocols(QMenu& menu, Studio& studio) {
    const auto add = [&](QMenu& to, const QString& text, const Spec& run, const std::string& source = {}) {
        ProgramSpec spec;
        spec.run = run;
        spec.source = source;
        return to.addAction(text, &studio, [&studio, spec] { studio.part<ProgramCode>().open(spec); });
    };
    add(menu, tr("New protocol"), {"my-protocol.lua", {}}, findProgram("echo")->script->source);
    menu.addAction(tr("Open a node program…"), &studio, [&studio] { chooseProgram(studio); });
    menu.addAction(tr("Run an external program…"), &studio, [&studio, &menu] {
        QWidget* window = &menu;
        while (window->parentWidget() != nullptr) window = window->parentWidget();
        ExternalDialog::ask(studio, window);
    });
    menu.addSeparator();
    menu.setToolTipsVisible(true);
    for (const RegistryEntry& entry : programEntries()) {
        if (!findProgram(entry.name)->script) continue;
        const QString name = toQString(entry.name), description = registryText(entry.description);
        const auto bugs = ranges::find(entry.params, "bug", &ParamDef::name);
        QMenu& versions = bugs == entry.params.end() ? menu : *menu.addMenu(name);
        QAction* correct = add(versions, &versions == &menu ? name : tr("Correct version"), {entry.name, {}});
        correct->setObjectName(description);  // Ctrl+K searches it
        menu.actions().constLast()->setToolTip(description);
        for (std::size_t i = 1; &versions != &menu && i < bugs->choices.size(); ++i)
            add(versions, tr("With the bug %1").arg(toQString(bugs->choices[i])), {entry.name, {{"bug", bugs->choices[i]}}});
    }
}

bool ProgramEditor::openIfProgram(Studio& studio, const QString& path) {
    QFile file(path);
    if (!path.endsWith(QLatin1String(".lua")) || !file.open(QIODevice::ReadOnly)) return false;
    if (!looksLikeNodeProgram(file.read(ScriptFile::kMostBytes).toStdString())) return false;
    studio.part<ProgramCode>().openFile(path);
    return true;
}

}  // namespace loom

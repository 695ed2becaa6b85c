#include "app/features/editor/drawing/scenario_name_form.h"

#include <QGridLayout>
#include <QInputDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/text/text.h"
#include "app/views/form/field_edit.h"

namespace loom {

ScenarioNameForm::ScenarioNameForm(const Document* document) : document_(document) {
    auto* name = new FieldEdit;
    name->setObjectName("scenarioName");
    name->setAccessibleName(tr("Scenario name"));
    QPushButton* describe = linkButton(tr("Description…"));
    describe->setObjectName("scenarioDescription");
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(2);
    grid->addWidget(new QLabel(name->accessibleName()), 0, 0);
    grid->addWidget(describe, 0, 1, Qt::AlignRight);
    grid->addWidget(name, 1, 0, 1, 2);

    const auto follow = [this, name] { name->setShown(toQString(words().name)); };
    follow();
    connect(document, &Document::modelChanged, this, follow);
    connect(describe, &QPushButton::clicked, this, &ScenarioNameForm::askForDescription);
    connect(name, &FieldEdit::committed, this, [this](const QString& text) {
        emit edited(tr("rename the scenario"), [text](ScenarioFile& file) {
            file.name = text.trimmed().toStdString();
            for (auto& entry : file.translations) entry.second.name.clear();
        });
    });
}

ScenarioWords ScenarioNameForm::words() const {
    return document_->empty() ? ScenarioWords() : wordsIn(*document_->effective(), QLocale().name().toStdString());
}

void ScenarioNameForm::askForDescription() {
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setOption(QInputDialog::UsePlainTextEditForTextInput);
    dialog->setLabelText(tr("Description"));
    dialog->setTextValue(toQString(words().description));
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString& text) {
        if (text == toQString(words().description)) return;
        emit edited(tr("describe the scenario"), [text](ScenarioFile& file) {
            file.description = text.trimmed().toStdString();
            for (auto& entry : file.translations) entry.second.description.clear();
        });
    });
    dialog->open();
    dialog->findChild<QPlainTextEdit*>()->setLineWrapMode(QPlainTextEdit::WidgetWidth);
}

}  // namespace loom

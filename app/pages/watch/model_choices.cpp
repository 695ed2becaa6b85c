#include "app/pages/watch/model_choices.h"

#include <QAbstractItemView>
#include <algorithm>

#include <QFileDialog>
#include <QFocusEvent>
#include <QLineEdit>
#include <QRegularExpression>

#include "app/frame/view_table.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/scheduler_names.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {
constexpr int kSuggestedChoiceRole = Qt::UserRole + 1;
}  // namespace

SchedulerCombo::SchedulerCombo(Studio* studio, QWidget* parent) : QComboBox(parent), studio_(studio) {
    setObjectName("schedulerCombo");
    setEditable(true);
    setInsertPolicy(NoInsert);
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(10);
    if (findView("compare") != nullptr) addItem(tr("Rank all that suit…"), "compare");
    addSchedulerNames(this);
    addSystemNames(this);
    insertSeparator(count());
    addItem(tr("A script …"));
    connect(this, &QComboBox::activated, this, [this](int index) {
        if (const QVariant choice = itemData(index, kSuggestedChoiceRole); choice.isValid()) {
            setEditText(choice.toString());
            return takeText();
        }
        if (itemData(index) != "compare") return index == count() - 1 ? chooseScript() : takeText();
        showDocument();
        emit studio_->viewWanted("compare");
    });
    connect(lineEdit(), &QLineEdit::returnPressed, this, &SchedulerCombo::takeText);
    connect(&studio->document(), &Document::modelChanged, this, [this] {
        while (itemData(0, kSuggestedChoiceRole).isValid()) removeItem(0);
        showDocument();
    });
    showDocument();
}

void SchedulerCombo::suggest(const QString& choice, const QString& text) {
    int row = findData(choice, kSuggestedChoiceRole);
    if (row < 0) insertItem(row = findData("compare"), {});
    setItemData(row, choice, kSuggestedChoiceRole);
    setItemText(row, text);
}

void SchedulerCombo::showPopup() {
    if (!itemData(0, kSuggestedChoiceRole).isValid()) emit suggestionsWanted();
    QComboBox::showPopup();
    if (itemData(0, kSuggestedChoiceRole).isValid()) view()->setCurrentIndex(model()->index(0, 0));
}

QString SchedulerCombo::inDocument() const {
    return studio_->document().empty() ? QString() : withSchedulerTitles(schedulersText(*studio_->document().model().file));
}

QString SchedulerCombo::withoutKeys() const {
    if (const ScenarioPtr& scenario = studio_->scenario();
        scenario && scenario->report.isOfOneRun() &&
        schedulersText(*studio_->document().model().file) == scenario->report.replay->scheduler().text())
        return tr("recorded order");
    return inDocument().replace(QRegularExpression(R"(\[[^\]]*=[^\]]*\])"), QStringLiteral(" …"));
}

void SchedulerCombo::focusInEvent(QFocusEvent* event) {
    if (currentText() == withoutKeys()) setEditText(inDocument());
    QComboBox::focusInEvent(event);
}

void SchedulerCombo::focusOutEvent(QFocusEvent* event) {
    QComboBox::focusOutEvent(event);
    if (currentText() == inDocument() && event->reason() != Qt::PopupFocusReason) showDocument();
}

void SchedulerCombo::takeText() {
    const QString text = withSchedulerTitles(currentText().trimmed().toStdString());
    QString error;
    if (text == inDocument() || studio_->setScheduler(text, &error)) return;
    emit message(error);
    showDocument();
}

void SchedulerCombo::chooseScript() {
    showDocument();
    const QString folder = toQString(studio_->document().model().file->baseFolder);
    const QString path = QFileDialog::getOpenFileName(this, tr("Open a scheduler script"), folder, tr("Scripts (*.lua *.py)"));
    if (QString error; !path.isEmpty() && !studio_->runScript(path, &error)) emit message(error);
}

void SchedulerCombo::showDocument() {
    const QString text = inDocument();
    // A long scheduler name widens the box; buttons that no longer fit move to the overflow menu.
    setMinimumWidth(
        std::clamp(fontMetrics().horizontalAdvance(text) + 40, sizeHint().width(), std::max(sizeHint().width(), 280)));
    setEnabled(!studio_->document().empty());
    setCurrentIndex(findText(text));
    setEditText(hasFocus() ? text : withoutKeys());
    lineEdit()->setCursorPosition(0);
    setToolTip(plainTip(text));
}

QComboBox* makeNetworkCombo(Studio* studio) {
    auto* combo = new QComboBox;
    combo->setObjectName("networkCombo");
    combo->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    combo->addItems({"unshared", "fair-share", "max-min", "max-min[tcp=cm02]", "max-min[tcp=lv08]"});
    const auto inDocument = [studio] { return toQString(studio->document().model().file->network.text()); };
    const auto showDocument = [studio, combo, inDocument] {
        combo->setEnabled(!studio->document().empty());
        if (studio->document().empty()) return;
        if (combo->findText(inDocument()) < 0) combo->addItem(inDocument());
        combo->setCurrentText(inDocument());
    };
    QObject::connect(combo, &QComboBox::textActivated, combo, [studio, inDocument](const QString& text) {
        if (QString error; text != inDocument() && !studio->setNetwork(text, &error)) emit studio->failed(error);
    });
    QObject::connect(&studio->document(), &Document::modelChanged, combo, showDocument);
    showDocument();
    return combo;
}

}  // namespace loom

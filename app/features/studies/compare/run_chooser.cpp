#include "app/features/studies/compare/run_chooser.h"

#include <algorithm>

#include <QAbstractItemView>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include "app/views/form/scheduler_names.h"

namespace loom {

namespace {
constexpr int kSerialRole = Qt::UserRole + 1;
}  // namespace

RunChooser::RunChooser(Comparison* comparison, std::size_t place, QWidget* parent)
    : QWidget(parent), comparison_(comparison), place_(place), side_(comparison->sides()[place].get()), choice_(new QComboBox) {
    const QString letter = Comparison::letterOf(place);
    auto* name = new QLabel(QStringLiteral("<b>%1</b>").arg(letter));
    name->setBuddy(choice_);
    choice_->setObjectName(QStringLiteral("compareChoice%1").arg(letter));
    choice_->setAccessibleName(tr("Scheduler or run of pane %1").arg(letter));
    choice_->setToolTip(tr("Choose a scheduler, type one with parameters, or choose a run of this session"));
    choice_->setEditable(true);
    choice_->setInsertPolicy(QComboBox::NoInsert);
    choice_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice_->setMinimumWidth(120);
    auto* remove = new QToolButton(this);
    remove->setText(QStringLiteral("✕"));
    remove->setAutoRaise(true);
    remove->setObjectName(QStringLiteral("compareRemove%1").arg(letter));
    remove->setToolTip(tr("Remove pane %1").arg(letter));
    remove->setAccessibleName(remove->toolTip());
    remove->setVisible(comparison->sides().size() > Comparison::kFewest);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 2, 8, 0);
    row->addWidget(name);
    row->addWidget(choice_, 1);
    row->addWidget(remove);
    // Queued, because the click destroys this button.
    connect(
        remove, &QToolButton::clicked, this, [this] { comparison_->remove(place_); }, Qt::QueuedConnection);
    connect(choice_, &QComboBox::activated, this, [this] { chosen(); });
    connect(choice_->lineEdit(), &QLineEdit::returnPressed, this, [this] { chosen(); });
    fillChoices();
}

void RunChooser::fillChoices() {
    if (choice_->view()->isVisible() || (choice_->hasFocus() && choice_->lineEdit()->isModified()))
        return;  // the user is choosing
    const QSignalBlocker block(choice_);
    choice_->clear();
    const std::vector<const RunEntry*> runs = comparison_->choosable();
    if (!runs.empty()) addHeading(choice_, tr("runs of this session"));
    for (const RunEntry* entry : runs) {
        choice_->addItem(entry->labelledCaption());
        choice_->setItemData(choice_->count() - 1, entry->serial, kSerialRole);
    }
    addSystemNames(choice_);
    addSchedulerNames(choice_);
    choice_->setCurrentIndex(side_->serial >= 0 ? choice_->findData(side_->serial, kSerialRole)
                                                : choice_->findText(comparison_->nameOf(*side_)));
    choice_->setEditText(comparison_->nameOf(*side_));
    const int letters =
        fontMetrics().horizontalAdvance(choice_->currentText()) / fontMetrics().horizontalAdvance(QLatin1Char('X'));
    choice_->setMinimumContentsLength(std::max(14, letters + 1));
    choice_->lineEdit()->setCursorPosition(0);
}

void RunChooser::chosen() {
    choice_->lineEdit()->setModified(false);
    if (choice_->currentText() == comparison_->nameOf(*side_)) return;
    const int index = choice_->findText(choice_->currentText());
    const QVariant serial = index < 0 ? QVariant() : choice_->itemData(index, kSerialRole);
    if (serial.isValid()) return comparison_->setRun(place_, serial.toInt());
    QString error;
    if (comparison_->setScheduler(place_, choice_->currentText(), &error)) return;
    emit wrong(error);
    fillChoices();
}

}  // namespace loom

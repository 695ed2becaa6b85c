#include "app/features/planning/offers_dialog.h"

#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableWidget>

#include "app/frame/controls.h"
#include "app/text/text.h"
#include "core/features/readers/table/offer_sheet.h"
#include "sim/features/planning/question/purchase_terms.h"

namespace loom {
namespace {

// The titles are those that a spreadsheet may have, so that the same reader checks the cells.
constexpr const char* kOfferColumns[std::size(kOfferKeys)]{
    QT_TRANSLATE_NOOP("loom::OffersDialog", "Name"),           QT_TRANSLATE_NOOP("loom::OffersDialog", "Cores"),
    QT_TRANSLATE_NOOP("loom::OffersDialog", "Memory"),         QT_TRANSLATE_NOOP("loom::OffersDialog", "GPUs"),
    QT_TRANSLATE_NOOP("loom::OffersDialog", "Purchase price"), QT_TRANSLATE_NOOP("loom::OffersDialog", "Lifetime (years)"),
    QT_TRANSLATE_NOOP("loom::OffersDialog", "Per hour"),       QT_TRANSLATE_NOOP("loom::OffersDialog", "Per month"),
    QT_TRANSLATE_NOOP("loom::OffersDialog", "Per year"),       QT_TRANSLATE_NOOP("loom::OffersDialog", "Spot"),
    QT_TRANSLATE_NOOP("loom::OffersDialog", "Reclaimed every")};
constexpr int kSpareRows = 4;

}  // namespace

OffersDialog::OffersDialog(const ScenarioFile& file, QWidget* parent)
    : QDialog(parent),
      table_(new QTableWidget(kSpareRows, std::size(kOfferColumns))),
      currency_(new QLineEdit("EUR")),
      date_(new QLineEdit),
      source_(new QLineEdit),
      mistake_(warningLabel()) {
    setObjectName("offersDialog");
    setWindowTitle(tr("Offers"));
    table_->setObjectName("offersTable");
    table_->setAccessibleName(tr("Offers"));
    for (int column = 0; column < table_->columnCount(); ++column)
        table_->setHorizontalHeaderItem(column, new QTableWidgetItem(tr(kOfferColumns[column])));
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    connect(table_, &QTableWidget::cellChanged, this,
            [this](int row) { table_->setRowCount(std::max(table_->rowCount(), row + 2)); });
    mistake_->setObjectName("offersMistake");
    auto* origin = new QHBoxLayout;
    for (const auto& [field, name] :
         {std::pair(currency_, tr("Currency")), {date_, tr("Date of the offers")}, {source_, tr("Source")}}) {
        field->setAccessibleName(name);
        origin->addWidget(new QLabel(name));
        origin->addWidget(field, field == source_ ? 3 : 1);
    }
    date_->setPlaceholderText("2026-03");
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    connect(buttons, &QDialogButtonBox::accepted, this, &OffersDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons->addButton(tr("Open a spreadsheet…"), QDialogButtonBox::ActionRole), &QPushButton::clicked, this, [this] {
        ScenarioFile other;
        other.billing.prices.name =
            QFileDialog::getOpenFileName(this, tr("Offers"), {}, tr("Offers") + " (*.csv *.tsv *.txt *.json)").toStdString();
        if (!other.billing.prices.empty()) load(other);
    });
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(
        plainLabel(tr("Type or paste one row for each kind of node. With a purchase price, the amounts per hour, month and year "
                      "are its running cost. Without one, they are its rent.")));
    layout->addWidget(table_, 1);
    layout->addLayout(origin);
    layout->addWidget(mistake_);
    layout->addWidget(buttons);
    resize(1240, 380);
    load(file);
    if (const Result<LoadedPrices> own = loadPrices(file); own && own->list && !own->list->origin.example) prices_ = own->asRead;
}

void OffersDialog::showMistake(const QString& text) {
    mistake_->setText(text);
    mistake_->setVisible(!text.isEmpty());
}

void OffersDialog::load(const ScenarioFile& file) {
    const Result<LoadedPrices> loaded = loadPrices(file);
    showMistake(loaded ? messageTexts(loaded->warnings).join(u'\n') : messageText(loaded.error().message()));
    if (!loaded || !loaded->list || loaded->list->origin.example) return;
    std::vector<double> monthly;
    for (const Offer& offer : offersIn(*loaded->list)) monthly.push_back(offer.monthly);
    table_->clearContents();
    table_->setRowCount(static_cast<int>(monthly.size()) + kSpareRows);
    for (int place = 0; const std::string& cell : cellsOfOffers(loaded->asRead.json, monthly)) {
        table_->setItem(place / table_->columnCount(), place % table_->columnCount(), new QTableWidgetItem(toQString(cell)));
        ++place;
    }
    const SheetOrigin& origin = loaded->list->origin;
    currency_->setText(toQString(loaded->list->currency));
    date_->setText(toQString(origin.date));
    source_->setText(origin.source.empty() ? QFileInfo(toQString(file.billing.prices.name)).fileName()
                                           : toQString(origin.source));
}

// Cells with a heading replace the table. Others fill it from the current cell on.
void OffersDialog::paste() {
    const QString text = QApplication::clipboard()->text();
    Messages warnings;
    if (const Result<std::string> json = pricesOfOfferSheet(text.toStdString(), warnings)) {
        ScenarioFile other;
        other.billing.prices.json = *json;
        load(other);
        return showMistake(messageTexts(warnings).join(u'\n'));
    }
    int row = std::max(0, table_->currentRow());
    for (const QString& line : text.split(u'\n', Qt::SkipEmptyParts).mid(0, 1000)) {
        table_->setRowCount(std::max(table_->rowCount(), row + 1));
        int column = std::max(0, table_->currentColumn());
        for (const QString& cell : line.split(u'\t').mid(0, table_->columnCount() - column))
            table_->setItem(row, column++, new QTableWidgetItem(cell.trimmed()));
        ++row;
    }
}

void OffersDialog::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Paste)) return paste();
    if (!event->matches(QKeySequence::Delete)) return QDialog::keyPressEvent(event);
    for (QTableWidgetItem* item : table_->selectedItems()) item->setText({});
}

std::string OffersDialog::sheet() const {
    const auto quoted = [](QString text) { return u'"' + text.replace(u'"', "\"\"") + "\"\t"; };
    QString text;
    bool hasText = false;
    for (const char* title : kOfferColumns) text += quoted(title);
    text += "Currency\tDate\tSource";
    for (int row = 0; row < table_->rowCount(); ++row) {
        QString cells, all;
        for (int column = 0; column < table_->columnCount(); ++column) {
            const QString cell = table_->item(row, column) != nullptr ? table_->item(row, column)->text().trimmed() : QString();
            cells += quoted(cell);
            all += cell;
        }
        text +=
            u'\n' + (all.isEmpty() ? all : cells + quoted(currency_->text()) + quoted(date_->text()) + quoted(source_->text()));
        hasText = hasText || !all.isEmpty();
    }
    return hasText ? text.toStdString() : std::string();
}

void OffersDialog::accept() {
    table_->setCurrentItem(nullptr);  // commits the cell that is being edited
    Messages warnings;
    const Result<std::string> typed = sheet().empty() ? std::string("{}") : pricesOfOfferSheet(sheet(), warnings);
    if (!typed) {
        const int line = toQString(typed.error().place).section(u' ', 1).toInt();
        return showMistake(line > 1 ? tr("Row %1: %2").arg(line - 1).arg(messageText(typed.error().cause))
                                    : messageText(typed.error().cause));
    }
    for (const Message& warning : warnings)  // the row would vanish from the table
        if (warning.is(kOfferWithOpenPrice)) return showMistake(messageText(warning));
    ScenarioFile checked;
    checked.billing.prices.json = withEditedOffers(prices_.json, *typed);
    if (const Result<LoadedPrices> read = loadPrices(checked); !read) return showMistake(messageText(read.error().message()));
    prices_ = checked.billing.prices;
    QDialog::accept();
}

}  // namespace loom

#include "app/features/formats/figure_form.h"

#include <algorithm>
#include <cmath>

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

#include "app/frame/controls.h"

namespace loom {

namespace {

QString spacedLength(const FigureLength& length) { return length.text().replace(length.unit, ' ' + length.unit); }

}  // namespace

FigureForm::FigureForm(const FigureStyle& style, QWidget* parent)
    : QWidget(parent),
      preset_(new QComboBox),
      width_(new QLineEdit(spacedLength(style.width))),
      height_(new QLineEdit(style.height ? spacedLength(*style.height) : QString())),
      caption_(new QLineEdit),
      command_(new QLineEdit),
      textSize_(new QDoubleSpinBox),
      dpi_(new QSpinBox),
      withCaption_(new QCheckBox(tr("Caption:"))),
      withCommand_(new QCheckBox(tr("Under the figure"))),
      dark_(new QCheckBox(tr("Dark colours"))),
      preview_(plainLabel()),
      facts_(mutedLabel()),
      painting_([this](QImage image) {
          image.setDevicePixelRatio(devicePixelRatioF());
          if (!facts_->text().isEmpty()) preview_->setPixmap(QPixmap::fromImage(std::move(image)));
      }) {
    preset_->addItem(tr("One column"), "85 mm");
    preset_->addItem(tr("Two columns"), "170 mm");
    preset_->addItem(tr("Slide"), "1920 px");
    preset_->setPlaceholderText(tr("Other"));
    height_->setPlaceholderText(tr("automatic"));
    textSize_->setRange(FigureStyle::kLeastText - 1, FigureStyle::kMaxTextSize);
    textSize_->setSpecialValueText(tr("automatic"));
    textSize_->setDecimals(1);
    textSize_->setSuffix(" pt");
    textSize_->setValue(style.textSize);
    dpi_->setRange(FigureStyle::kLeastDpi, FigureStyle::kMaxDpi);
    dpi_->setSuffix(" dpi");
    dpi_->setValue(style.dpi);
    caption_->setMaxLength(2000);
    withCaption_->setChecked(style.caption != QString());
    caption_->setEnabled(withCaption_->isChecked());
    withCommand_->setChecked(style.showsCommand);
    dark_->setChecked(style.dark);
    command_->setReadOnly(true);
    command_->setToolTip(
        tr("Run this command in the figure's folder to recreate the figure. It is also stored in the file's metadata."));
    arrange();
    showPreset();
    connect(preset_, &QComboBox::activated, this, [this] { width_->setText(preset_->currentData().toString()); });
    connect(width_, &QLineEdit::textChanged, this, &FigureForm::showPreset);
    connect(withCaption_, &QCheckBox::toggled, caption_, &QWidget::setEnabled);
    for (QLineEdit* field : {width_, height_}) connect(field, &QLineEdit::textChanged, this, &FigureForm::changed);
    for (QCheckBox* box : {withCaption_, withCommand_, dark_}) connect(box, &QCheckBox::toggled, this, &FigureForm::changed);
    connect(caption_, &QLineEdit::textEdited, this, &FigureForm::changed);
    connect(textSize_, &QDoubleSpinBox::valueChanged, this, &FigureForm::changed);
    connect(dpi_, &QSpinBox::valueChanged, this, &FigureForm::changed);
}

void FigureForm::arrange() {
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    const auto add = [&](QWidget* field, const char* name, int row, int column, int columns = 1) {
        field->setObjectName(name);
        grid->addWidget(field, row, column, 1, columns);
    };
    const auto addLabelled = [&](const QString& text, QWidget* field, const char* name, int row, int column, int columns = 1) {
        auto* label = new QLabel(text);
        label->setBuddy(field);
        grid->addWidget(label, row, column);
        add(field, name, row, column + 1, columns);
    };
    preview_->setAccessibleName(tr("Preview"));
    preview_->setAlignment(Qt::AlignCenter);
    preview_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    preview_->setMinimumSize(200, 120);
    facts_->setAlignment(Qt::AlignCenter);
    caption_->setAccessibleName(tr("Caption"));
    grid->setRowStretch(0, 1);
    for (const int column : {1, 3, 5}) grid->setColumnStretch(column, 1);
    add(preview_, "figurePreview", 0, 0, 6);
    add(facts_, "figureFacts", 1, 0, 6);
    addLabelled(tr("Made for:"), preset_, "figurePreset", 2, 0);
    addLabelled(tr("Width:"), width_, "figureWidth", 2, 2);
    addLabelled(tr("Height:"), height_, "figureHeight", 2, 4);
    addLabelled(tr("Text size:"), textSize_, "figureTextSize", 3, 0);
    addLabelled(tr("Resolution:"), dpi_, "figureDpi", 3, 2);
    add(dark_, "figureDark", 3, 5);
    add(withCaption_, "figureWithCaption", 4, 0);
    add(caption_, "figureCaption", 4, 1, 5);
    addLabelled(tr("Command:"), command_, "figureCommand", 5, 0, 4);
    add(withCommand_, "figureWithCommand", 5, 5);
}

void FigureForm::showPreset() { preset_->setCurrentIndex(preset_->findData(width_->text())); }

Result<FigureStyle> FigureForm::chosenStyle() const {
    const Result<FigureLength> wide = parseFigureLength(width_->text()), high = parseFigureLength(height_->text());
    if (!wide) return wide.error();
    if (!high && !height_->text().trimmed().isEmpty()) return high.error();
    return FigureStyle{.width = *wide,
                       .height = high ? std::optional(*high) : std::nullopt,
                       .dpi = dpi_->value(),
                       .textSize = textSize_->value() < FigureStyle::kLeastText ? 0 : textSize_->value(),
                       .dark = dark_->isChecked(),
                       .caption = withCaption_->isChecked() ? caption_->text() : QString(),
                       .showsCommand = withCommand_->isChecked()};
}

void FigureForm::setFormat(PictureFormat format) { dpi_->setEnabled(format == PictureFormat::png); }

void FigureForm::setSentence(const QString& sentence) {
    if (caption_->isModified() || caption_->text() == sentence) return;
    caption_->setText(sentence);
    caption_->setCursorPosition(0);
}

void FigureForm::showFigurePage(FigurePage paper, const QStringList& notes) {
    const auto sides = [&](double across, const char* unit) {
        return QStringLiteral("%1 × %2 %3").arg(qRound(across)).arg(qRound(across * paper.aspect())).arg(unit);
    };
    QStringList facts{sides(paper.inches * 25.4, "mm")};
    if (dpi_->isEnabled()) facts << sides(paper.pixels, "px");
    if (const double least = smallestText(paper); least > 0) facts << tr("smallest text %1 pt").arg(least, 0, 'f', 1);
    if (isHardToRead(paper)) facts << "⚠ " + tr("too small for print: make the figure larger");
    facts << notes;
    facts_->setText(facts.join(" · "));
    command_->setText(paper.command);
    command_->setCursorPosition(0);
    layout()->activate();
    const int across = std::max(1, paper.size.scaled(preview_->size() * devicePixelRatioF(), Qt::KeepAspectRatio).width());
    painting_.request(
        [shown = std::make_shared<FigurePage>(std::move(paper)), across](const Progress* progress) {
            const Result<QImage> image = renderFigure(*shown, across, progress);
            return image ? *image : QImage();
        },
        true);
}

void FigureForm::showText(const QString& text) {
    preview_->setText(text);
    facts_->clear();
    command_->clear();
}

}  // namespace loom

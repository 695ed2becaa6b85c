#include "app/features/editor/drawing/tool_palette.h"

#include <utility>

#include <QButtonGroup>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include "app/frame/controls.h"
#include "app/style/icons.h"
#include "app/style/theme.h"
#include "app/text/text.h"

namespace loom {

namespace {

class PaletteButton : public QAbstractButton {
public:
    explicit PaletteButton(const DrawingTool& tool) {
        setObjectName("tool_" + tool.key);
        setText(tool.title);
        setAccessibleName(tool.title);
        setToolTip(tool.title);
        setCheckable(true);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        const auto draw = [this, key = tool.key] { setIcon(themedIcon("draw-" + key)); };
        connect(&Theme::instance(), &Theme::changed, this, draw);
        draw();
    }
    [[nodiscard]] QSize sizeHint() const override { return {kIconSpace + fontMetrics().horizontalAdvance(text()), 38}; }

protected:
    void paintEvent(QPaintEvent*) override {
        const ThemeColors& colors = Theme::instance().colors();
        QPainter painter(this);
        painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
        QColor tint = colors.accent;
        tint.setAlpha(isChecked() || underMouse() ? 24 : 0);
        painter.setBrush(tint);
        painter.setPen(isChecked() || hasFocus() ? QPen(colors.accent, hasFocus() ? 2.5 : 1) : QPen(Qt::NoPen));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5), 5, 5);
        icon().paint(&painter, 9, (height() - 26) / 2, 26, 26);
        painter.setPen(colors.text);
        painter.drawText(rect().adjusted(kIconSpace + 4, 0, 0, 0), Qt::AlignVCenter, text());
    }

private:
    static constexpr int kIconSpace = 44;
};

}  // namespace

ToolPalette::ToolPalette(std::vector<DrawingTool> tools, const std::vector<NamedSpec>& starts, const QString& hint)
    : tools_(std::move(tools)), buttons_(new QButtonGroup(this)) {
    auto* column = new QVBoxLayout(this);
    column->setSpacing(4);
    column->addWidget(words_.emplace_back(headingLabel(tr("Draw"))));
    for (const DrawingTool& each : tools_) {
        auto* button = new PaletteButton(each);
        buttons_->addButton(button, static_cast<int>(buttons_->buttons().size()));
        column->addWidget(button);
    }
    column->addSpacing(12);
    column->addWidget(words_.emplace_back(headingLabel(tr("Start from"))));
    for (const NamedSpec& start : starts) {
        QPushButton* link = linkButton(start.title);
        link->setObjectName("start_" + toQString(start.spec.name));
        connect(link, &QPushButton::clicked, this, [this, start] { emit startChosen(start); });
        column->addWidget(words_.emplace_back(link), 0, Qt::AlignLeft);
    }
    column->addStretch();
    column->addWidget(words_.emplace_back(mutedLabel(hint)));
    reset();
    connect(buttons_, &QButtonGroup::idClicked, this, &ToolPalette::toolTaken);
    connect(buttons_, &QButtonGroup::idToggled, this, [this](int, bool checked) {
        if (checked) emit toolChanged();
    });
}

const DrawingTool& ToolPalette::tool() const { return tools_[static_cast<std::size_t>(buttons_->checkedId())]; }

void ToolPalette::reset() { buttons_->button(0)->setChecked(true); }

void ToolPalette::setCompact(bool compact) {
    for (QWidget* words : words_) words->setVisible(!compact);
    for (QAbstractButton* button : buttons_->buttons()) button->setText(compact ? QString() : button->accessibleName());
    layout()->setContentsMargins(compact ? 4 : 12, 10, compact ? 4 : 10, 10);
}

}  // namespace loom

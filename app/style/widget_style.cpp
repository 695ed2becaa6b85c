#include "app/style/widget_style.h"

#include <QPainter>
#include <QProxyStyle>
#include <QStyleOption>
#include <QToolButton>

#include "app/style/theme.h"

namespace loom {

namespace {

constexpr char kLookProperty[] = "buttonLook";

ButtonLook buttonLookOf(const QWidget* widget) {
    return widget == nullptr ? ButtonLook::plain : static_cast<ButtonLook>(widget->property(kLookProperty).toInt());
}

bool isAccented(const QStyleOption& option, const QWidget* widget) {
    const ButtonLook look = buttonLookOf(widget);
    const bool chosen = look == ButtonLook::segment && option.state.testFlag(QStyle::State_On);
    return option.state.testFlag(QStyle::State_Enabled) && (look == ButtonLook::primary || chosen);
}

void drawBox(QPainter& painter, const QRect& rect, const QPen& pen, const QBrush& brush, double radius) {
    const double inset = pen.widthF() / 2;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(pen);
    painter.setBrush(brush);
    painter.drawRoundedRect(QRectF(rect).adjusted(inset, inset, -inset, -inset), radius, radius);
    painter.restore();
}

void drawButtonPanel(QPainter& painter, const QStyleOption& option, const QWidget* widget) {
    const ThemeColors& colors = Theme::instance().colors();
    const ButtonLook look = buttonLookOf(widget);
    const bool down = option.state.testAnyFlags(QStyle::State_Sunken | QStyle::State_On);
    const bool hovered = option.state.testFlags(QStyle::State_MouseOver | QStyle::State_Enabled);
    const bool accented = isAccented(option, widget);
    const bool bare = look == ButtonLook::link || look == ButtonLook::quiet;
    const double radius = look == ButtonLook::segment ? 1 : 3;
    const QColor fill = accented ? colors.accent : down ? colors.grid : colors.panel;
    if (!bare || down || hovered)
        drawBox(painter, option.rect, accented || hovered ? colors.accent : colors.border, fill, radius);
    if (option.state.testFlags(QStyle::State_HasFocus | QStyle::State_KeyboardFocusChange))
        drawBox(painter, option.rect, QPen(accented ? colors.text : colors.accent, 2), Qt::NoBrush, radius);
}

template <class Option>
Option withLabelColor(Option option, const QWidget* widget) {
    if (isAccented(option, widget))
        option.palette.setBrush(QPalette::ButtonText, option.palette.highlightedText());
    else if (buttonLookOf(widget) == ButtonLook::link && option.state.testFlag(QStyle::State_Enabled))
        option.palette.setBrush(QPalette::ButtonText, option.palette.link());
    return option;
}

class WidgetStyle : public QProxyStyle {
public:
    WidgetStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

    void drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                       const QWidget* widget) const override {
        const ThemeColors& colors = Theme::instance().colors();
        if (element == PE_PanelButtonCommand) return drawButtonPanel(*painter, *option, widget);
        if (element == PE_Frame) return drawBox(*painter, option->rect, colors.border, Qt::NoBrush, 2);
        QProxyStyle::drawPrimitive(element, option, painter, widget);
        // Fusion draws these edges darker than the window, which hides them in the dark theme.
        const bool edged = element == PE_IndicatorCheckBox || element == PE_IndicatorRadioButton || element == PE_FrameLineEdit;
        if (!edged || !Theme::instance().isDark() || option->state.testFlag(State_HasFocus)) return;
        drawBox(*painter, option->rect, colors.edge, Qt::NoBrush,
                element == PE_IndicatorRadioButton ? option->rect.height() / 2.0 : 2);
    }

    void drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
                     const QWidget* widget) const override {
        const ThemeColors& colors = Theme::instance().colors();
        const auto* push = qstyleoption_cast<const QStyleOptionButton*>(option);
        const auto* tool = qstyleoption_cast<const QStyleOptionToolButton*>(option);
        if (element == CE_PushButtonLabel && push != nullptr) {
            const QStyleOptionButton colored = withLabelColor(*push, widget);
            QProxyStyle::drawControl(element, &colored, painter, widget);
        } else if (element == CE_ToolButtonLabel && tool != nullptr) {
            QStyleOptionToolButton colored = withLabelColor(*tool, widget);
            if (tool->toolButtonStyle == Qt::ToolButtonTextBesideIcon) colored.rect.adjust(4, 0, 0, 0);
            QProxyStyle::drawControl(element, &colored, painter, widget);
        } else if (element == CE_HeaderSection) {
            painter->fillRect(option->rect, colors.grid);
            painter->fillRect(option->rect.adjusted(0, 0, -1, -1), colors.window);
        } else if (element != CE_ToolBar && element != CE_MenuBarEmptyArea) {
            QProxyStyle::drawControl(element, option, painter, widget);
        }
    }

    QSize sizeFromContents(ContentsType type, const QStyleOption* option, const QSize& size,
                           const QWidget* widget) const override {
        const int height = option == nullptr ? 0 : option->fontMetrics.height() + 12;
        if (type == CT_PushButton && buttonLookOf(widget) == ButtonLook::link) return size + QSize(8, 6);
        if (type == CT_PushButton) return {size.width() + 24, std::max(height, size.height() + 8)};
        const QSize usual = QProxyStyle::sizeFromContents(type, option, size, widget);
        const auto* tool = qstyleoption_cast<const QStyleOptionToolButton*>(option);
        if (type == CT_ToolButton && tool != nullptr && tool->toolButtonStyle != Qt::ToolButtonIconOnly)
            return {usual.width() + 10, std::max(height, usual.height())};
        const bool field = type == CT_ComboBox || type == CT_LineEdit || type == CT_SpinBox;
        return field ? usual.expandedTo({0, height - 2}) : usual;
    }

    int pixelMetric(PixelMetric metric, const QStyleOption* option, const QWidget* widget) const override {
        if (metric == PM_ToolBarItemSpacing) return 6;
        if (metric == PM_ToolBarExtensionExtent) return 22;
        return QProxyStyle::pixelMetric(metric, option, widget);
    }
};

}  // namespace

void setButtonLook(QWidget* button, ButtonLook look) {
    button->setProperty(kLookProperty, static_cast<int>(look));
    if (auto* tool = qobject_cast<QToolButton*>(button)) tool->setAutoRaise(false);
    button->update();
}

QStyle* makeWidgetStyle() { return new WidgetStyle; }

}  // namespace loom

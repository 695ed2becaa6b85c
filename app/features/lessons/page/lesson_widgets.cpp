#include "app/features/lessons/page/lesson_widgets.h"

#include <algorithm>
#include <cmath>

#include <QBoxLayout>
#include <QBuffer>
#include <QImageReader>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QRegularExpression>

#include "app/common/markdown/markdown.h"
#include "app/features/lessons/course/format/lesson_units.h"
#include "app/features/lessons/session/prepared_stop.h"
#include "app/frame/controls.h"
#include "app/style/theme.h"
#include "app/views/canvas/paint_helpers.h"
#include "core/base/function.h"

namespace loom {

namespace {

QLabel* htmlLabel(QString html) {
    static const QRegularExpression unit(QStringLiteral("(?<=[0-9]) (?=%|(m?s|min|h|days|[kMGT](B|bps))\\b)"));
    QLabel* label = plainLabel();
    label->setTextFormat(Qt::RichText);
    label->setOpenExternalLinks(true);
    label->setText(html.replace(unit, QChar(QChar::Nbsp)));
    return label;
}

// Qt's rich text knows no max-width, so a wide picture gets its width stated.
QString withPicturesFitted(QString html, int most) {
    const QString tag = QStringLiteral("<img src=\"");
    for (qsizetype at = 0; (at = html.indexOf(tag, at)) >= 0; at += tag.size()) {
        const qsizetype data = html.indexOf(u',', at) + 1;
        QByteArray bytes = QByteArray::fromBase64(html.mid(data, html.indexOf(u'"', data) - data).toLatin1());
        QBuffer buffer(&bytes);
        if (QImageReader(&buffer).size().width() > most) html.insert(at + 4, QStringLiteral(" width=%1").arg(most));
    }
    return html;
}

}  // namespace

QFont boldLessonFont(const QFont& base, double factor) {
    QFont font = resizedFont(base, factor);
    font.setBold(true);
    return font;
}

QLabel* proseLabel(std::string_view markdown, const QFont& base) {
    // Qt's rich text ignores the font size of heading tags.
    static const QRegularExpression opening("<h[1-6]>"), closing("</h[1-6]>");
    const QString style =
        QStringLiteral(
            "<style>p, li { line-height: 112%; margin-top: 0; margin-bottom: 9px } pre { white-space: pre-wrap } "
            "td, th { padding: 3px 8px } blockquote { margin-left: 18px; margin-right: 0 } "
            ".heading { font-size: %1px; font-weight: bold; line-height: 100% }</style>")
            .arg(QFontInfo(base).pixelSize() * 3 / 2);
    constexpr int kPictureWidth = 22;  // in heights of the font; the column has room for it in the smallest window
    return htmlLabel(style + withPicturesFitted(toQString(markdownHtml(markdown)), kPictureWidth * QFontInfo(base).pixelSize())
                                 .replace(opening, "<p class=heading>")
                                 .replace(closing, "</p>")
                                 .trimmed());
}

QLabel* phraseLabel(std::string_view markdown) { return htmlLabel(toQString(markdownInlineHtml(markdown))); }

QString guessText(const AskBlock& ask, double value) {
    return ask.number ? toQString(numberWithUnit(value, ask.number->unit))
                      : plainLessonText(ask.choices[static_cast<std::size_t>(value) - 1].words);
}

QPushButton* lessonButton(const QString& name, const QString& text, const Function<void()>& action) {
    auto* button = new QPushButton(text);
    button->setObjectName(name);
    button->setFocusPolicy(Qt::TabFocus);
    QObject::connect(button, &QPushButton::clicked, button, action);
    return button;
}

CardButton::CardButton(std::string_view markdown, int key, QWidget* parent)
    : QAbstractButton(parent), hands_(new QLabel), key_(new QLabel(key > 0 ? QString::number(key) : QString())) {
    setCheckable(key > 0);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setAccessibleName(plainLessonText(markdown));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    QFont bold;
    bold.setBold(true);
    hands_->setFont(bold);
    key_->setContentsMargins(5, 0, 5, 0);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(38, 8, 10, 8);
    row->addWidget(phraseLabel(markdown), 1);
    row->addWidget(hands_);
    row->addWidget(key_, 0, Qt::AlignVCenter);
    for (QLabel* label : findChildren<QLabel*>()) label->setAttribute(Qt::WA_TransparentForMouseEvents);
}

void CardButton::setHands(int hands) {
    hands_->setText(hands > 0 ? tr("%n hand(s)", nullptr, hands) : QString());
    setAccessibleDescription(hands_->text());
}

void CardButton::paintEvent(QPaintEvent* /*event*/) {
    const ThemeColors& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(hasFocus()                    ? colors.text
                        : isChecked() || underMouse() ? colors.accent
                                                      : colors.border,
                        isChecked() || hasFocus() ? 2 : 1));
    painter.setBrush(isChecked() || isDown() ? withOpacity(colors.accent, 0.08) : colors.panel);
    painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 4, 4);
    const QPointF sign(20, height() / 2.0);
    if (!isCheckable()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.accent);
        return painter.drawPolygon(QPolygonF({{-5, -6}, {6, 0}, {-5, 6}}).translated(sign));
    }
    const double radius = isChecked() ? 5.5 : 7.5;
    painter.setBrush(colors.panel);
    painter.setPen(isChecked() ? QPen(colors.accent, 5) : QPen(colors.edge, 1));
    painter.drawEllipse(sign, radius, radius);
    painter.setPen(colors.border);
    painter.drawRoundedRect(key_->geometry(), 3, 3);
}

StepDots::StepDots(QWidget* parent) : QWidget(parent) {
    setObjectName("lessonDots");
    setFocusPolicy(Qt::TabFocus);
}

void StepDots::setSteps(int count, int current, int furthest) {
    count_ = count;
    current_ = current;
    furthest_ = furthest;
    setAccessibleName(tr("Step %1 of %2").arg(current + 1).arg(count));
    update();
}

double StepDots::pitch() const { return std::min<double>(fontMetrics().height() + 2, std::max(1.0, width() - 4.0) / count_); }

void StepDots::paintEvent(QPaintEvent* /*event*/) {
    const ThemeColors& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colors.accent, 2));
    if (hasFocus()) painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 3, 3);
    for (int step = 0; step < count_; ++step) {
        const QColor& fill = step == current_ ? colors.accent : Theme::instance().style(TaskState::done).fill;
        const double radius = pitch() * (step == current_ ? 0.34 : 0.24);
        painter.setPen(step > furthest_ ? colors.edge : fill);
        painter.setBrush(step > furthest_ ? QBrush() : fill);
        painter.drawEllipse(QPointF(left() + (step + 0.5) * pitch(), height() / 2.0), radius, radius);
    }
}

void StepDots::mousePressEvent(QMouseEvent* event) {
    const int step = static_cast<int>(std::floor((event->position().x() - left()) / pitch()));
    if (step >= 0 && step < count_) emit chosen(step);
}

bool StepDots::event(QEvent* event) {
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    const int key = isKey ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Left && key != Qt::Key_Right) return QWidget::event(event);
    event->accept();
    if (event->type() == QEvent::KeyPress) emit chosen(std::max(0, current_ + (key == Qt::Key_Left ? -1 : 1)));
    return true;
}

}  // namespace loom

#include "app/features/editor/script/code_edit.h"

#include <algorithm>

#include <QFontDatabase>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QPainter>
#include <QTextBlock>
#include <QToolTip>

#include "app/style/theme.h"
#include "app/text/marks.h"

namespace loom {

// The strip left of the text.
class LineNumbers : public QWidget {
public:
    explicit LineNumbers(CodeEdit* edit) : QWidget(edit), edit_(edit) {}
    [[nodiscard]] QSize sizeHint() const override { return {edit_->numbersWidth(), 0}; }

protected:
    void paintEvent(QPaintEvent* event) override { edit_->paintNumbers(event); }

private:
    CodeEdit* edit_;
};

CodeEdit::CodeEdit(QWidget* parent) : QPlainTextEdit(parent), numbers_(new LineNumbers(this)) {
    setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    setLineWrapMode(QPlainTextEdit::NoWrap);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeEdit::layOutNumbers);
    connect(this, &QPlainTextEdit::updateRequest, this, [this](const QRect& area, int down) {
        if (down != 0)
            numbers_->scroll(0, down);
        else
            numbers_->update(0, area.y(), numbers_->width(), area.height());
    });
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, &CodeEdit::colour);
    connect(&Theme::instance(), &Theme::changed, this, &CodeEdit::colour);
    layOutNumbers();
    colour();
}

// A document brings a font and tabulators of its own.
void CodeEdit::setText(QTextDocument* text) {
    text->setDefaultFont(font());
    setDocument(text);
    setTabStopDistance(2 * fontMetrics().horizontalAdvance(QLatin1Char(' ')));
}

void CodeEdit::markWrong(int line, const QString& why, int column, int length) {
    wrongColumn_ = column;
    wrongLength_ = length;
    wrongLine_ = std::min(line, blockCount());  // Lua reports an unexpected end on the line after the last
    why_ = why;
    colour();
    numbers_->update();
}

void CodeEdit::goToLine(int line) {
    const QTextBlock block = document()->findBlockByNumber(std::clamp(line, 1, blockCount()) - 1);
    setTextCursor(QTextCursor(block));
    centerCursor();
}

void CodeEdit::goToPosition(int position) {
    QTextCursor cursor(document());
    cursor.setPosition(std::min(position, document()->characterCount() - 1));
    setTextCursor(cursor);
    centerCursor();
    setFocus();
}

int CodeEdit::numbersWidth() const {
    const auto digits = static_cast<int>(QString::number(std::max(10, blockCount())).size());
    return fontMetrics().horizontalAdvance(QLatin1Char('9')) * (digits + 2) + 6;
}

void CodeEdit::layOutNumbers() {
    setViewportMargins(numbersWidth(), 0, 0, 0);
    const QRect area = contentsRect();
    numbers_->setGeometry(area.left(), area.top(), numbersWidth(), area.height());
}

void CodeEdit::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    layOutNumbers();
}

void CodeEdit::paintNumbers(QPaintEvent* event) {
    const ThemeColors& colors = Theme::instance().colors();
    const StateStyle& failed = Theme::instance().style(TaskState::failed);
    QPainter painter(numbers_);
    painter.fillRect(event->rect(), colors.window);
    const int height = fontMetrics().height();
    const int current = textCursor().blockNumber();
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF area = blockBoundingGeometry(block).translated(contentOffset());
        if (area.top() > event->rect().bottom()) break;
        if (!block.isVisible() || area.bottom() < event->rect().top()) continue;
        const int line = block.blockNumber() + 1;
        const bool wrong = line == wrongLine_;
        painter.setPen(wrong ? failed.outline : block.blockNumber() == current ? colors.text : colors.mutedText);
        const QString text = wrong ? failed.glyph + QString::number(line) : QString::number(line);
        painter.drawText(QRectF(0, area.top(), numbers_->width() - 6, height), Qt::AlignRight | Qt::AlignVCenter, text);
    }
}

void CodeEdit::colour() {
    const ThemeColors& colors = Theme::instance().colors();
    QList<QTextEdit::ExtraSelection> selections;
    const auto whole = [&](const QTextCursor& at, const QColor& back) {
        QTextEdit::ExtraSelection selection;
        selection.format.setBackground(back);
        selection.format.setProperty(QTextFormat::FullWidthSelection, true);
        selection.cursor = at;
        selection.cursor.clearSelection();
        selections << selection;
    };
    if (!document()->isEmpty()) whole(textCursor(), colors.window);  // it would cover what stands in an empty one
    const QTextBlock wrong = document()->findBlockByNumber(wrongLine_ - 1);
    if (wrongLine_ > 0 && wrong.isValid()) {
        QColor back = Theme::instance().style(TaskState::failed).fill;
        back.setAlphaF(0.12f);
        whole(QTextCursor(wrong), back);
        QTextEdit::ExtraSelection underlined{QTextCursor(wrong), {}};
        const auto inLine = [&](int column) { return wrong.position() + std::min(column, wrong.length()) - 1; };
        underlined.cursor.setPosition(inLine(wrongColumn_));
        underlined.cursor.setPosition(inLine(wrongColumn_ + wrongLength_), QTextCursor::KeepAnchor);
        underlined.format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        underlined.format.setUnderlineColor(Theme::instance().style(TaskState::failed).outline);
        underlined.format.setForeground(colors.text);
        selections << underlined;
    }
    setExtraSelections(selections);
    numbers_->update();
}

bool CodeEdit::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        // The window's keys step the playback and save the scenario; in a program they move the caret and save it.
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool moves =
            key->key() == Qt::Key_Left || key->key() == Qt::Key_Right || key->key() == Qt::Key_Home || key->key() == Qt::Key_End;
        if (moves || key->matches(QKeySequence::Save)) {
            event->accept();
            return true;
        }
    }
    if (event->type() == QEvent::ToolTip && wrongLine_ > 0) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const QPoint inText = viewport()->mapFrom(this, help->pos());
        if (cursorForPosition(inText).blockNumber() == wrongLine_ - 1) {
            QToolTip::showText(help->globalPos(), plainTip(why_), this);
            return true;
        }
    }
    return QPlainTextEdit::event(event);
}

// Qt 6.4 reads the first format of what is pasted, and crashes on an empty clipboard or selection, which has none.
void CodeEdit::insertFromMimeData(const QMimeData* source) {
    if (source->hasText()) QPlainTextEdit::insertFromMimeData(source);
}

void CodeEdit::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Save)) return emit saveRequested();
    if (event->key() == Qt::Key_Backtab || (event->key() == Qt::Key_Tab && event->modifiers() == Qt::ControlModifier)) {
        setTabChangesFocus(true);
        focusNextPrevChild(event->key() == Qt::Key_Tab);
        return setTabChangesFocus(false);
    }
    if (isReadOnly()) return QPlainTextEdit::keyPressEvent(event);
    if (event->key() == Qt::Key_Tab && event->modifiers() == Qt::NoModifier) return insertPlainText(QStringLiteral("  "));
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        const QString line = textCursor().block().text().left(textCursor().positionInBlock());
        qsizetype blanks = 0;
        while (blanks < line.size() && line[blanks] == QLatin1Char(' ')) ++blanks;
        textCursor().insertText(QLatin1Char('\n') + line.left(blanks));
        return ensureCursorVisible();
    }
    QPlainTextEdit::keyPressEvent(event);
}

}  // namespace loom

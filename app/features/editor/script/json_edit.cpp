#include "app/features/editor/script/json_edit.h"

#include <algorithm>

#include <QKeyEvent>
#include <QMimeData>
#include <QScrollBar>
#include <QTextBlock>

#include "app/features/editor/script/json_places.h"
#include "app/features/editor/script/scenario_text.h"
#include "app/style/theme.h"

namespace loom {

namespace {

QList<QTextLayout::FormatRange> jsonColours(const QString& line) {
    constexpr int kMaxColouredTokens = 300;
    const Theme& theme = Theme::instance();
    QList<QTextLayout::FormatRange> ranges;
    for (const QRegularExpressionMatch& token : jsonToken().globalMatch(line)) {
        if (ranges.size() == kMaxColouredTokens) break;
        const int group = token.hasCaptured(1) ? 1 : 3;
        if (!token.hasCaptured(group)) continue;
        QTextCharFormat format;
        format.setForeground(token.hasCaptured(2) ? theme.colors().accent
                             : group == 1         ? theme.style(TaskState::done).outline
                                                  : theme.colors().warning);
        ranges.append({static_cast<int>(token.capturedStart(group)), static_cast<int>(token.capturedLength(group)), format});
    }
    return ranges;
}

}  // namespace

JsonEdit::JsonEdit(QWidget* parent) : CodeEdit(parent) { setLineWrapMode(WidgetWidth); }

void JsonEdit::replaceText(const QString& text) {
    const QString old = toPlainText();
    auto head = static_cast<int>(std::ranges::mismatch(old, text).in1 - old.begin());
    auto tail =
        static_cast<int>(std::mismatch(old.rbegin(), old.rend() - head, text.rbegin(), text.rend() - head).first - old.rbegin());
    if (head > 0 && old[head - 1].isHighSurrogate()) --head;
    if (tail > 0 && old[old.size() - tail].isLowSurrogate()) --tail;
    const int end = static_cast<int>(old.size()) - tail, scrolled = verticalScrollBar()->value();
    const int caret = textCursor().position(), line = textCursor().blockNumber(), column = textCursor().positionInBlock();
    QTextCursor cursor(document());
    cursor.setPosition(head);
    cursor.setPosition(end, QTextCursor::KeepAnchor);
    cursor.insertText(text.mid(head, text.size() - head - tail));
    if (caret >= head && caret <= end) {
        const QTextBlock block = document()->findBlockByNumber(std::min(line, blockCount() - 1));
        cursor.setPosition(block.position() + std::min(column, block.length() - 1));
        setTextCursor(cursor);
    }
    verticalScrollBar()->setValue(scrolled);
    document()->clearUndoRedoStacks();
}

bool JsonEdit::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (key->matches(QKeySequence::Save) || (key->matches(QKeySequence::Undo) && !document()->isUndoAvailable()) ||
            (key->matches(QKeySequence::Redo) && !document()->isRedoAvailable())) {
            event->ignore();
            return true;
        }
    }
    return CodeEdit::event(event);
}

void JsonEdit::paintEvent(QPaintEvent* event) {
    int lines = viewport()->height() / fontMetrics().height() + 2;
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && lines-- > 0; block = block.next()) {
        const QList<QTextLayout::FormatRange> colours = jsonColours(block.text());
        if (colours == block.layout()->formats() || !block.layout()->preeditAreaText().isEmpty()) continue;
        block.layout()->setFormats(colours);
        document()->markContentsDirty(block.position(), block.length());
    }
    CodeEdit::paintEvent(event);
}

void JsonEdit::insertFromMimeData(const QMimeData* source) {
    const int staying = document()->characterCount() - (textCursor().selectionEnd() - textCursor().selectionStart());
    if (staying + source->text().size() > kMaxEditedCharacters) return emit pasteTooLong();
    CodeEdit::insertFromMimeData(source);
}

}  // namespace loom

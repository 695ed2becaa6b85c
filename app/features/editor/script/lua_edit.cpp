#include "app/features/editor/script/lua_edit.h"

#include <algorithm>

#include <QAbstractItemView>
#include <QCompleter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QStringListModel>
#include <QTextBlock>

namespace loom {

namespace {

// Each string and comment becomes one quotation mark. Lua's own lexer would refuse a line that is half typed.
QString bareLuaCode(QString line) {
    static const QRegularExpression prose(R"re("(\\.|[^"\\])*"?|'(\\.|[^'\\])*'?|--.*)re");
    return line.replace(prose, "'");
}

bool closesLuaBlock(const QString& line) {
    static const QRegularExpression closer(R"(^\s*((end|else|elseif|until)\b|[)}]))");
    return line.contains(closer);
}

bool opensLuaBlock(const QString& line) {
    static const QRegularExpression token(R"(\w+|[(){}])");
    static const QStringList openers{"function", "do", "then", "else", "repeat", "(", "{"};
    int depth = 0;
    for (const QRegularExpressionMatch& match : token.globalMatch(bareLuaCode(line))) {
        if (depth > 0 && closesLuaBlock(match.captured())) --depth;
        if (openers.contains(match.captured())) ++depth;
    }
    return depth > 0;
}

QString indentationOf(const QTextBlock& line) {
    static const QRegularExpression blanks(R"(^\s*)");
    return blanks.match(line.text()).captured();
}

}  // namespace

LuaEdit::LuaEdit() : completer_(new QCompleter(this)) {
    completer_->setWidget(this);
    connect(completer_, qOverload<const QString&>(&QCompleter::activated), this,
            [this](const QString& call) { insertPlainText(call.mid(completer_->completionPrefix().size())); });
}

void LuaEdit::setCalls(const QStringList& calls) { completer_->setModel(new QStringListModel(calls, completer_)); }

void LuaEdit::keyPressEvent(QKeyEvent* event) {
    if (isReadOnly()) return CodeEdit::keyPressEvent(event);
    const int key = event->key();
    const bool isReturn = key == Qt::Key_Return || key == Qt::Key_Enter;
    const bool isOffering = completer_->popup()->isVisible();
    // The completer handles the keys that its widget ignores.
    if (isOffering && (isReturn || key == Qt::Key_Tab || key == Qt::Key_Escape)) return event->ignore();
    if (key == Qt::Key_Space && event->modifiers() == Qt::ControlModifier) return offerCalls(true);
    const bool closed = closesLuaBlock(textCursor().block().text());
    CodeEdit::keyPressEvent(event);
    const bool isTyped = !event->text().isEmpty() && event->text().front().isPrint();
    // A line moves out at "end", and back in if that becomes "ending". Commenting it out leaves it in place.
    const bool hasTurned = isTyped && textCursor().atBlockEnd() && closed != closesLuaBlock(textCursor().block().text());
    if (isReturn || hasTurned) indentLine();
    if (isTyped || isOffering) offerCalls(false);
}

void LuaEdit::indentLine() {
    const QTextBlock line = textCursor().block();
    QTextBlock above = line.previous();
    while (above.isValid() && above.text().trimmed().isEmpty()) above = above.previous();
    const qsizetype width = indentationOf(above).replace(u'\t', "  ").size() + (opensLuaBlock(above.text()) ? 2 : 0) -
                            (closesLuaBlock(line.text()) ? 2 : 0);
    QTextCursor blanks(line);
    blanks.setPosition(line.position() + static_cast<int>(indentationOf(line).size()), QTextCursor::KeepAnchor);
    blanks.joinPreviousEditBlock();
    blanks.insertText(QString(std::max<qsizetype>(width, 0), u' '));
    blanks.endEditBlock();
}

void LuaEdit::offerCalls(bool isAsked) {
    static const QRegularExpression name(R"((\b\w+\.)?\w*$)");
    const QString typed = name.match(bareLuaCode(textCursor().block().text().left(textCursor().positionInBlock()))).captured();
    QAbstractItemView* list = completer_->popup();
    // The list does not open before a dot, or Return would turn the variable "node" into a call of "nodes".
    const bool isWanted = isAsked || typed.contains(u'.') || (list->isVisible() && !typed.isEmpty());
    completer_->setCompletionPrefix(typed);
    if (!isWanted || completer_->completionCount() == 0 || completer_->currentCompletion() == typed) return list->hide();
    QRect place = cursorRect().translated(viewport()->x() - fontMetrics().horizontalAdvance(typed), 0);
    list->setFont(font());
    place.setWidth(list->sizeHintForColumn(0) + 2 * list->verticalScrollBar()->sizeHint().width());
    completer_->complete(place);
    list->setCurrentIndex(completer_->completionModel()->index(0, 0));
}

}  // namespace loom

// A plain editor for programs: line numbers, the current line, one line marked as wrong, indentation.
#pragma once

#include <QPlainTextEdit>

namespace loom {

// GUI thread. Tab indents by two blanks; Return keeps the indentation. Ctrl+Tab leaves the editor.
class CodeEdit : public QPlainTextEdit {
    Q_OBJECT

public:
    explicit CodeEdit(QWidget* parent = nullptr);

    // Edits this text from now on, in the editor's font; it must outlive the editor.
    void setText(QTextDocument* text);
    // A line from 1; 0 for none. From `column` (from 1) on, `length` characters are underlined.
    void markWrong(int line, const QString& why, int column = 1, int length = 0);
    void goToLine(int line);
    // Also takes the keyboard.
    void goToPosition(int position);
    [[nodiscard]] int wrongLine() const { return wrongLine_; }

signals:
    void saveRequested();  // Ctrl+S while it has the focus

protected:
    bool event(QEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    friend class LineNumbers;
    [[nodiscard]] int numbersWidth() const;
    void paintNumbers(QPaintEvent* event);
    void layOutNumbers();
    void colour();

    QWidget* numbers_;
    int wrongLine_ = 0, wrongColumn_ = 1, wrongLength_ = 0;
    QString why_;
};

}  // namespace loom

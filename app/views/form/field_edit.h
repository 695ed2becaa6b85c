// A line of text that stands for a value of the document.
#pragma once

#include <QLineEdit>

#include "core/base/function.h"

namespace loom {

// Enter and leaving the field commit what was typed; Escape brings the value back. Text that is wrong stays, framed, with the
// cause beside it. While nothing is typed, Undo and Redo go to the window.
class FieldEdit : public QLineEdit {
    Q_OBJECT

public:
    explicit FieldEdit(QWidget* parent = nullptr);

    // Shows the value's text. Text that is being typed stays unless the value has changed.
    void setShown(const QString& text);
    [[nodiscard]] const QString& shown() const { return shown_; }
    // `check` returns an error message, or an empty string for valid text.
    void setCheck(Function<QString(const QString&)> check) { check_ = std::move(check); }
    // The error of the last commit; cleared when the text changes.
    [[nodiscard]] const QString& wrong() const { return wrong_; }
    // False when the text is wrong.
    bool commit();
    // Makes the field as wide as its text, for use inside a sentence.
    void fitToText();
    [[nodiscard]] QSize sizeHint() const override;

signals:
    void committed(const QString& text);
    void wrongChanged(const QString& sentence);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void setWrong(const QString& sentence);

    QString shown_, wrong_;
    Function<QString(const QString&)> check_;
    bool fits_ = false;
};

}  // namespace loom

// The sentence above the tabs that says what has just happened or gone wrong.
#pragma once

#include <QFrame>

class QLabel;
class QToolButton;

namespace loom {

// The bar is hidden until it has a message.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    MessageBar();

    // An empty sentence changes nothing.
    void say(const QString& sentence);
    // Hides the bar if it still shows this sentence.
    void withdraw(const QString& sentence);
    // The button stays beside the message until it is deleted.
    void addButton(QWidget* button);

protected:
    void changeEvent(QEvent* event) override;

private:
    QLabel* text_;
    QToolButton* close_;
};

}  // namespace loom

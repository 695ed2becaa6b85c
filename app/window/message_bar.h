// The sentence at the bottom of the window that says what has just happened or gone wrong.
#pragma once

#include <QFrame>

class QLabel;
class QToolButton;

namespace loom {

// The bar is hidden until it has a message. It then lies over the beginning of the status line, so that no page moves
// unless the message needs more than two lines.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* window);

    // An empty sentence changes nothing.
    void say(const QString& sentence);
    // Hides the bar if it still shows this sentence.
    void withdraw(const QString& sentence);
    // The button stays beside the message until it is deleted.
    void addButton(QWidget* button);

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* window, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void place();

    QLabel* text_;
    QToolButton* close_;
};

}  // namespace loom

// The last row of the window: scenario, saved or not, scheduler, what the picture leaves out; progress and Cancel while busy.
// Seed and events appear on request.
#pragma once

#include <QStatusBar>
#include <QTimer>

class QLabel;
class QProgressBar;
class QPushButton;

namespace loom {

class Studio;

class StatusLine : public QStatusBar {
    Q_OBJECT

public:
    explicit StatusLine(Studio* studio, QWidget* parent = nullptr);

    void setNotice(const QString& notice);
    // A non-empty subject replaces the facts about the document.
    void setSubject(const QString& subject);
    // Reads the studio; a timer does so ten times a second while something changes.
    void refresh();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QStringList facts() const;

    Studio* studio_;
    QString subject_;
    QLabel* facts_;
    QLabel* notice_;
    QProgressBar* progress_;
    QPushButton *cancel_, *details_;
    QTimer pause_;
};

}  // namespace loom

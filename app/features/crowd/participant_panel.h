// The participant's panel: the current item, the keys that answer it, the score and the earlier answers.
#pragma once

#include <QWidget>

#include "core/base/function.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace loom {

class CellTableView;
class Participant;
class Studio;

// While the user takes part and the panel is visible, it receives its keys from the whole window, except from text fields.
class ParticipantPanel : public QWidget {
    Q_OBJECT

public:
    explicit ParticipantPanel(Studio* studio, QWidget* parent = nullptr);
    ~ParticipantPanel() override;

    [[nodiscard]] QSize sizeHint() const override { return {340, 520}; }

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct HeldKey {
        int key = 0;
        quint64 pressed = 0, released = 0;  // event timestamps in ms
    };
    QWidget* makeInvitation();
    QWidget* makeWorkArea();
    QWidget* makeForkRow();
    void makeClassButtons(const QStringList& classes);
    // Empty for a key that the panel does not handle.
    [[nodiscard]] Function<void()> actionOf(const QKeyEvent& key) const;
    bool isRepeat(const QKeyEvent& press);
    void followSight();
    void refresh();
    void showAnswer(int index);

    Participant* participant_;
    QWidget *invitation_, *workArea_, *picture_ = nullptr;
    QLabel *question_ = nullptr, *score_ = nullptr, *verdict_ = nullptr, *opinions_ = nullptr;
    QPushButton *join_ = nullptr, *openDigits_ = nullptr, *again_ = nullptr, *change_ = nullptr;
    QHBoxLayout* classRow_ = nullptr;
    CellTableView* answers_ = nullptr;
    QStringList classes_;
    HeldKey held_;
    const void* listed_ = nullptr;  // the report that `answers_` holds
    int chosen_ = -1;               // index of the selected answer
};

}  // namespace loom

// The wheel over controls, as the window system sends it.
#include <QComboBox>
#include <QScrollArea>
#include <QScrollBar>
#include <QSlider>
#include <QSpinBox>
#include <QVBoxLayout>

#include "app/views/dag/dag_view.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;
using namespace loom::test;

class TestWheel : public OpeningTest {
    Q_OBJECT

    // As if it came from the window system: only then does Qt look for who takes it, and for who gets the focus.
    static void turn(QWidget* over, int notches = -3) {
        const QPoint inWindow = over->mapTo(over->window(), over->rect().center());
        for (int i = 0; i < std::abs(notches); ++i) {
            QWheelEvent event(inWindow, over->window()->mapToGlobal(inWindow), {}, {0, notches < 0 ? -120 : 120}, Qt::NoButton,
                              Qt::NoModifier, Qt::NoScrollPhase, false);
            QSpontaneKeyEvent::setSpontaneous(&event);
            qApp->notify(over->window()->windowHandle(), &event);
        }
    }

private slots:
    void init() { QVERIFY(show()); }
    void cleanup() { closeWindow(); }

    void itChangesNothingThatHasNoFocus() {
        const Model before = document().model();
        const int gear = studio().playback().gear();
        window_->showView("what-if");
        window_->findChild<DagView*>()->setFocus();
        for (const char* name : {"schedulerCombo", "networkCombo", "sceneCombo", "nodesSlider", "costSlider", "speedSlider"}) {
            auto* control = child<QWidget>(name);
            turn(control);
            QVERIFY2(!control->hasFocus(), name);
        }
        QVERIFY(document().model() == before);
        QCOMPARE(studio().playback().gear(), gear);
        QCOMPARE(studio().runs().entries().size(), std::size_t{1});
    }

    void itChangesWhatHasTheFocus() {
        auto* slider = child<QSlider>("speedSlider");
        slider->setFocus();
        const int before = slider->value();
        turn(slider, before > slider->minimum() ? -1 : 1);
        QVERIFY(slider->value() != before);
    }

    // A dialog made later, with what is in it scrolled instead.
    void itScrollsWhatIsAround() {
        QDialog dialog;
        auto* content = new QWidget;
        auto* rows = new QVBoxLayout(content);
        auto* number = new QDoubleSpinBox;
        number->setValue(8);
        auto* combo = new QComboBox;
        combo->setEditable(true);
        combo->addItems({QStringLiteral("a"), QStringLiteral("b")});
        rows->addWidget(number);
        rows->addWidget(combo);
        rows->addSpacing(2000);
        auto* area = new QScrollArea;
        area->setWidget(content);
        auto* layout = new QVBoxLayout(&dialog);
        layout->addWidget(new QPushButton(QStringLiteral("first")));
        layout->addWidget(area);
        dialog.resize(300, 300);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        turn(combo, -1);
        const int once = area->verticalScrollBar()->value();
        QVERIFY(once > 0);
        area->verticalScrollBar()->setValue(0);
        turn(number, -1);
        QCOMPARE(area->verticalScrollBar()->value(), once);
        QCOMPARE(number->value(), 8.0);
        QCOMPARE(combo->currentIndex(), 0);
        QVERIFY(!number->hasFocus() && !combo->hasFocus());
    }
};

LOOM_QT_TEST(TestWheel)
#include "test_wheel.moc"

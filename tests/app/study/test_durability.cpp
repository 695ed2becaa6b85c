// The page "Data loss", typed into and clicked.
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QToolButton>
#include <QtTest>
#include <memory>

#include "app/features/durability/durability_page.h"
#include "app/features/durability/durability_study.h"
#include "app/features/durability/nines_chart.h"
#include "app/session/studio/studio.h"
#include "app/views/form/field_edit.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestDurability : public QObject {
    Q_OBJECT

    std::unique_ptr<Studio> studio_;
    std::unique_ptr<Page> page_;

    QString said() {
        return test::waitUntil([&] { return page_->idle(); }) ? page_->sentence().text + " " + page_->sentence().detail
                                                              : QString();
    }
    FieldEdit* field(const QString& key) { return page_->findChild<FieldEdit*>("durability-" + key); }
    void type(const QString& key, const QString& text) {
        field(key)->selectAll();
        QTest::keyClicks(field(key), text + '\r');
    }
    Canvas* chart() { return qobject_cast<Canvas*>(page_->view("durability-chart")); }

private slots:
    void init() {
        QStandardPaths::setTestModeEnabled(true);
        studio_ = std::make_unique<Studio>();
        const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "platform": "two-tier[racks=2,nodes=4]", "until": 1,
            "storage": {"use": "hdfs[replicas=2]", "files": [{"name": "f", "size": "10 GiB"}]},
            "failures": {"random": [{"disks": "*", "mttf": "30 d", "mttr": "1 d"}]}})",
                                                        "stored.json");
        QVERIFY(file.ok());
        studio_->adopt(std::make_shared<const ScenarioFile>(*file), {});
        page_ = std::make_unique<DurabilityPage>(studio_.get());
        page_->resize(1280, 660);
    }
    void cleanup() {
        page_.reset();
        studio_.reset();
    }

    void answersForTheScenarioOnceItIsShown() {
        QVERIFY(page_->idle());
        page_->show();
        QVERIFY(!page_->idle());
        QVERIFY2(said().startsWith("With 2 replicas by rack the chance of losing data within 1 year is "), qPrintable(said()));
        QCOMPARE(field("nodes")->text(), "8");
        QCOMPARE(field("racks")->text(), "2");
        QCOMPARE(chart()->twinRowCount(), 4);
        QVERIFY(chart()->twinCell(3, 2).bare.isValid());
    }

    void followsWhatIsTypedAndGoesBack() {
        page_->show();
        const QString before = said();
        type("layouts", "3@random 4+2");
        type("rack-mttf", "1 y");
        QVERIFY2(said().contains("mostly by the loss of a rack"), qPrintable(said()));
        QCOMPARE(chart()->twinCell(1, 0).text, "RS(4,2) by rack");
        QCOMPARE(chart()->figureOptions().value("rack-mttf"), "1 y");
        QVERIFY(page_->view("durability-command")
                    ->findChild<QPlainTextEdit*>()
                    ->toPlainText()
                    .endsWith("--rack-mttf '1 y' --layout 3@random --layout 4+2@rack"));
        QCOMPARE(qobject_cast<CellTableView*>(page_->view("durability-events"))->model()->rowCount(), 4);
        for (QToolButton* button : page_->findChildren<QToolButton*>())
            if (button->defaultAction() != nullptr && button->defaultAction()->objectName() == "durabilityReset")
                QTest::mouseClick(button, Qt::LeftButton);
        QCOMPARE(said(), before);
        QCOMPARE(field("rack-mttf")->text(), "");
    }

    void saysWhatCannotBe() {
        page_->show();
        type("layouts", "6+3");
        QVERIFY2(said().contains("needs 9 nodes, and there are 8"), qPrintable(said()));
        QCOMPARE(chart()->twinRowCount(), 0);
        type("layouts", QString("2 ").repeated(13));
        QVERIFY2(said().contains("at most 12 layouts"), qPrintable(said()));
        type("nodes", "many");
        QVERIFY(!field("nodes")->wrong().isEmpty());
    }
};

LOOM_QT_TEST(TestDurability)
#include "test_durability.moc"

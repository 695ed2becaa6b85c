// All Qt tests share the program test_app. A file ends with LOOM_QT_TEST(Class), and `test_app FILE_NAME [options]` runs that
// class.
#pragma once

#include <QApplication>
#include <QTest>

#include "tests/app/support/waiting.h"

namespace loom::test {

using QtTestMain = int (*)(int argc, char** argv);

// Makes `main` known by the name of `sourceFile` without folder and extension. It returns true so that it can initialise a
// constant.
bool registerQtTest(const char* sourceFile, QtTestMain main);

// The main function of one test class, as QTEST_MAIN would write it.
template <class Test>
int runQtTest(int argc, char** argv) {
    const QApplication application(argc, argv);
    QApplication::setAttribute(Qt::AA_Use96Dpi);
    Test test;
    return QTest::qExec(&test, argc, argv);
}

}  // namespace loom::test

#define LOOM_QT_TEST(Class) \
    [[maybe_unused]] const bool k##Class##Registered = loom::test::registerQtTest(__FILE__, loom::test::runQtTest<Class>);

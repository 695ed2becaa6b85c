#include "tests/app/support/qt_test.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <string>

namespace loom::test {
namespace {

std::map<std::string, QtTestMain>& qtTests() {
    static std::map<std::string, QtTestMain> tests;
    return tests;
}

}  // namespace

bool registerQtTest(const char* sourceFile, QtTestMain main) {
    const bool isNew = qtTests().emplace(std::filesystem::path(sourceFile).stem().string(), main).second;
    if (!isNew) qFatal("%s: another Qt test has this name", sourceFile);
    return true;
}

}  // namespace loom::test

int main(int argc, char** argv) {
    const auto& tests = loom::test::qtTests();
    const auto chosen = tests.find(argc > 1 ? argv[1] : "");
    if (chosen == tests.end()) {
        std::fputs("usage: test_app TEST [options of Qt Test]\nTEST is one of:\n", stderr);
        for (const auto& test : tests) std::fprintf(stderr, "  %s\n", test.first.c_str());
        return 2;
    }
    // Qt Test would abort a test function after five minutes, which a sweep may need on a busy computer.
    if (!qEnvironmentVariableIsSet("QTEST_FUNCTION_TIMEOUT")) qputenv("QTEST_FUNCTION_TIMEOUT", "1200000");
    argv[1] = argv[0];
    return chosen->second(argc - 1, argv + 1);
}

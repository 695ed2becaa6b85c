// Schedulers that a scenario knows by name, and runs that are watched.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <stdexcept>

#include "tests/include/own_schedulers.h"

namespace loom::test {
namespace {

clusterloom::AnyScheduler makeOwnHeft() { return std::make_unique<OwnHeft>(); }

std::string fingerprintOrError(const clusterloom::Scenario& scenario) {
    const auto run = simulate(scenario);
    return run ? run->fingerprint() : run.error().text();
}

TEST(NamedSchedulers, StayThroughEveryChangeOfTheScenario) {
    clusterloom::Scenario scenario;
    scenario.addScheduler("mine", makeOwnHeft).setScheduler("own:mine").setWorkload("montage[images=4]");
    scenario.set("retry", R"({"attempts": 2})").setPaths({{"platform.nodes", "3"}});
    const std::string own = fingerprintOrError(scenario);
    EXPECT_EQ(own.size(), 16U) << own;
    EXPECT_EQ(own, fingerprintOrError(scenario.setScheduler("heft")));
}

TEST(NamedSchedulers, WhatCannotBeMadeIsAnError) {
    const auto under = [](const char* name, clusterloom::SchedulerMaker make) {
        return fingerprintOrError(clusterloom::Scenario().addScheduler(name, std::move(make)).setScheduler("own:mine"));
    };
    EXPECT_THAT(under("other", makeOwnHeft), testing::HasSubstr("own:mine is a part of a program"));
    EXPECT_THAT(under("a[b]", makeOwnHeft), testing::HasSubstr("cannot be the name"));
    EXPECT_THAT(under("mine", [] { return clusterloom::AnyScheduler(); }), testing::HasSubstr("gave none"));
    EXPECT_THAT(under("mine", []() -> clusterloom::AnyScheduler { throw std::runtime_error("no weights"); }),
                testing::HasSubstr("no weights"));
}

TEST(NamedSchedulers, AWatcherStopsARunWithoutEnd) {
    const auto scenario = clusterloom::Scenario::parse(
        R"({"clusterloom": 1, "platform": "star[nodes=5]", "programs": [{"name": "log", "run": "raft"}], "until": "365 d"})");
    ASSERT_TRUE(scenario) << scenario.error().text();
    int calls = 0;
    const auto run =
        simulate(*scenario, {clusterloom::Recording::none, [&](const clusterloom::Progress&) { return ++calls < 2; }});
    ASSERT_FALSE(run);
    EXPECT_EQ(run.error().text(), "the work was stopped");
    EXPECT_EQ(calls, 2);
}

}  // namespace
}  // namespace loom::test

// The phi accrual detector against the values of Akka's AccrualFailureDetectorSpec.scala.
#include "core/features/programs/protocols/membership/accrual.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "core/features/programs/protocols/registry.h"
#include "core/model/process/program.h"

namespace loom::membership {
namespace {

AccrualSettings accrualOf(const std::string& text) {
    return AccrualSettings(checkParams(parseSpec(text).value(), findProgram("phi")->entry).value());
}

TEST(Accrual, GuessesFromTheIntervalAtFirst) {
    const AccrualSettings settings = accrualOf("phi[pause=0]");
    const ArrivalWindow window(settings);
    EXPECT_NEAR(window.phi(1), 0.3, 0.2);
    EXPECT_NEAR(window.phi(2), 4.5, 0.3);
    EXPECT_GT(window.phi(3), 15);
}

TEST(Accrual, GivesRealisticValues) {
    const AccrualSettings settings = accrualOf("phi[pause=0,window=1]");
    ArrivalWindow window(settings);
    window.add(1);
    for (const auto& [silence, phi] :
         {std::pair(0.0, 0.0), {0.5, 0.1}, {1.0, 0.3}, {1.2, 1.6}, {1.4, 4.7}, {1.6, 10.8}, {1.7, 15.3}})
        EXPECT_NEAR(window.phi(silence), phi, 0.1) << silence;
    EXPECT_NEAR(window.phi(window.patience()), 8, 1e-9);
}

TEST(Accrual, CountsOnlyTheLatestTimes) {
    const AccrualSettings settings = accrualOf("phi[window=3]");
    ArrivalWindow window(settings);
    for (const double gap : {100, 110, 90, 140}) window.add(gap);
    EXPECT_NEAR(window.mean(), 113.333333, 1e-5);
    EXPECT_NEAR(window.variance(), 422.222222, 1e-5);
    window.add(80);
    EXPECT_NEAR(window.mean(), 103.333333, 1e-5);
    EXPECT_NEAR(window.variance(), 688.888889, 1e-5);
}

}  // namespace
}  // namespace loom::membership

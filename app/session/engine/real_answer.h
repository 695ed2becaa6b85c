// The three answers as the desktop needs them: a measurement, and what can be said before there is one.
#pragma once

#include <memory>
#include <optional>

#include <QDateTime>

#include "app/session/engine/digest.h"
#include "app/session/engine/real_order.h"
#include "core/base/function.h"
#include "sim/real/command_job.h"
#include "sim/real/kernels/image_feed.h"
#include "sim/real/same_job.h"
#include "sim/real/image_job.h"
#include "sim/real/kernels/preprocessing.h"

namespace loom {

struct RealAnswer {
    enum class State : std::uint8_t { calibrating, tooLong, running, done, failed };
    State state = State::calibrating;
    SameJob job{};
    DigestPtr simulatedDigest{};  // of the job's simulation, once it is done
    std::shared_ptr<ImageFeed> feed{};
    std::uint32_t oneIn = 1;
    bool isEnlarged = false;  // it has more images than the scenario
    QDateTime at{};  // invalid for a saved run
    Error error{};   // why it failed
};

// Blocks. A kernel shortens the job only where the scenario states its `limit`; a job over a minute is `tooLong` unless the order
// allows it.
RealAnswerPtr measureAnswer(const Scenario& scenario, const RealOrder& order, RunControl& control,
                            const Function<void(const RealAnswerPtr&)>& started);

struct AnswersOverview {
    std::optional<ThreeAnswers> modelled{};  // on the scenario's own cluster
    std::optional<Error> refusal{};          // why no kernel can run it
    RealAnswerPtr saved{};
    QString againstRecord{};  // from SessionHooks::compareWithRecord
};
// Any thread. `savedReal` is a real run that was read from a file, or null.
AnswersOverview overviewOf(const Run& simulated, const RunPtr& savedReal, const Progress& progress);

}  // namespace loom

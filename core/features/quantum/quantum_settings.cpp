#include "core/features/quantum/quantum_settings.h"

#include <cassert>

#include "core/base/param_defs.h"
#include "core/base/wall_time.h"

namespace loom {

QuantumSettings::QuantumSettings(const Params& params)
    : mode(params.choice<QuantumMode>("mode")),
      tenantLoad(params.numberOr("tenantLoad", 0)),
      tenantJob(params.number("tenantJob")),
      tenants(params.count("tenants")),
      fairShare(params.text("queue") == "fair-share"),
      wait(Time::fromSeconds(params.numberOr("wait", params.has("tenantLoad") ? 0 : 30))),
      sessionLimit(Time::fromSeconds(params.number("sessionLimit"))),
      loadTime(params.number("loadTime")),
      repetitionDelay(params.number("repetitionDelay")),
      calibrations{{{Time::fromSeconds(params.number("calibrationEvery")), Time::fromSeconds(params.number("calibration"))},
                    {Time::fromSeconds(kSecondsInDay), Time::fromSeconds(params.number("dailyCalibration"))}}},
      holdsHosts(params.boolean("holdHosts")),
      hostWait(Time::fromSeconds(holdsHosts ? 0 : params.number("hostWait"))),
      gateError(params.number("gateError")),
      readoutError(params.number("readoutError")),
      drift(params.number("drift")),
      pricePerSecond(params.number("pricePerSecond")),
      pricePerShot(params.number("pricePerShot")),
      pricePerJob(params.number("pricePerJob")),
      attempts(params.count("attempts")),
      timeout(Time::fromSeconds(params.number("timeout"))) {}

Time QuantumSettings::afterCalibration(Time time) const {
    assert(calibrationShare() < 1);
    for (const CalibrationWindow& window : calibrations) {
        const Time into = Time::fromNanoseconds(time.nanoseconds() % window.every.nanoseconds());
        if (!time.isNever() && time >= window.every && into < window.length) return afterCalibration(time - into + window.length);
    }
    return time;
}

double QuantumSettings::calibrationShare() const {
    double share = 0;
    for (const CalibrationWindow& window : calibrations) share += window.length.seconds() / window.every.seconds();
    return share;
}

RegistryEntry quantumEntry() {
    const auto duration = [](const char* name, const char* value, double low, const char* help) {
        return quantityParam(name, value, Dimension::time, low, 1e8, help);
    };
    return {
        "quantum",
        "a hybrid loop on quantum processors (QPUs) that are shared with other tenants",
        "IBM Quantum, Introduction to Qiskit Runtime execution modes",
        {choiceParam(
             "mode", {"job", "session", "batch"},
             "job: every job queues; session: the loop queues once and pays for idle time; batch: every iteration queues once"),
         duration("wait", "", 0, "fixed time in the queue; 30 s unless this or `tenantLoad` is given"),
         numberParam("tenantLoad", "", 0, 0.99,
                     "share of each QPU's time that other tenants ask for, in jobs that arrive at random"),
         duration("tenantJob", "60s", 0.1, "mean time of another tenant's job"),
         integerParam("tenants", "10", 1, 1000, "number of other tenants"),
         choiceParam("queue", {"fair-share", "fifo"},
                     "fair-share: the tenant who has used the QPU least goes first; fifo: the oldest job does"),
         duration("sessionLimit", "8h", 0, "age at which a session ends after its running job, so that the loop queues again"),
         duration("loadTime", "100ms", 0, "time to load one circuit"),
         duration("repetitionDelay", "250us", 0, "delay between two shots"),
         integerParam("maxCircuits", "300", 1, 1e9, "maximum number of circuits in a job"),
         integerParam("qubits", "127", 1, 1e6, "qubits of a QPU").mayHaveNoEffect("it only decides whether a circuit is refused"),
         duration("calibration", "2min", 0, "length of the regular calibration window, in which no job starts"),
         duration("calibrationEvery", "1h", 1, "period of the regular calibration"),
         duration("dailyCalibration", "30min", 0, "length of a further calibration window every 24 h"),
         booleanParam("holdHosts", true, "the loop keeps its hosts while it waits for a QPU"),
         duration("hostWait", "10s", 0, "time to get a released host back"),
         numberParam("gateError", "0.003", 0, 1, "error rate of a two-qubit gate after calibration"),
         numberParam("readoutError", "0.01", 0, 1, "error rate of measuring a qubit after calibration"),
         numberParam("drift", "0.02", 0, 100, "share by which the error rates grow per hour since calibration"),
         numberParam("pricePerSecond", "1.6", 0, 1e9, "price of a second of billed QPU time"),
         numberParam("pricePerShot", "0", 0, 1e9, "price of a shot"),
         numberParam("pricePerJob", "0", 0, 1e9, "price of starting a job"),
         textParam("currency", "USD", "currency of the QPU's prices"),
         integerParam("attempts", "10", 1, 1000, "failures of one task after which the loop gives up"),
         duration("timeout", "30s", 1e-3,
                  "silence after which a node is declared dead; also the first backoff after a lost connection")}};
}

}  // namespace loom

// A variational loop as tasks. Each iteration has its quantum jobs, followed by one part of the classical step for each host.
#pragma once

#include "core/features/quantum/quantum_job.h"
#include "core/features/quantum/quantum_settings.h"
#include "core/systems/system.h"

namespace loom {

class QuantumPlan final : public SystemPlan {
public:
    QuantumPlan(const QuantumJob& ofLoop, const Params& params) : loop(ofLoop), settings(params) {}

    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;
    [[nodiscard]] Message summary(std::span<const Figure> all, double makespan) const override;

    [[nodiscard]] std::size_t tasksPerIteration() const { return jobsPerIteration + hosts.size(); }
    [[nodiscard]] bool isJob(TaskId task) const { return task.index() % tasksPerIteration() < jobsPerIteration; }
    [[nodiscard]] double circuitsOf(TaskId job) const;
    // The seconds that a QPU of the reference speed takes to load one circuit and run its shots.
    [[nodiscard]] double circuitSeconds() const {
        return settings.loadTime + loop.shots * (loop.circuitTime + settings.repetitionDelay);
    }
    [[nodiscard]] double costOf(double seconds, double shots, double starts) const {
        return seconds * settings.pricePerSecond + shots * settings.pricePerShot + starts * settings.pricePerJob;
    }

    QuantumJob loop;
    QuantumSettings settings;
    std::vector<NodeId> qpus, hosts;  // neither is empty
    std::size_t jobsPerIteration = 1;
    double timeFactor = 1;  // how many times as long as stated the fastest QPU takes
};

System quantumSystem();

}  // namespace loom

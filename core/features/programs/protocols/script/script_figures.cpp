// The metrics that a script declares, from the records of its run.
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/script/program_script.h"
#include "core/io/text/lines.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

class ScriptFigures final : public FigureFold {
public:
    explicit ScriptFigures(const ProgramInstance& instance) : instance_(instance), metrics_(instance.program->script->metrics) {
        for (const ScriptMetric& metric : metrics_) samples_[metric.variable()].of = metric.of;
    }

    void useLog(const MessageLog& log) override { log_ = &log; }

    void read(std::size_t, const Record& record) override {
        if (record.kind == RecordKind::messageSent && record.a != record.b && instance_.has(ProcessId(record.a)) &&
            instance_.has(ProcessId(record.b)))
            ++sent_[record.extra];
        if (record.kind != RecordKind::valueSet) return;
        const std::vector<std::string>& names = labelsOf(*instance_.program, log_).values;
        const auto found = record.extra < names.size() ? samples_.find(names[record.extra]) : samples_.end();
        if (found == samples_.end()) return;
        if (const auto sample = parseExactly<double>(valueText(*instance_.program, log_, valueOf(record))))
            found->second.add(*sample);
    }

    [[nodiscard]] std::vector<Figure> figures(Time) const override {
        std::vector<Figure> all;
        for (const ScriptMetric& metric : metrics_) {
            const auto per = ranges::find(metrics_, metric.per, &ScriptMetric::name);
            const double divisor = per == metrics_.end() ? 1 : total(*per);
            if (divisor == 0) continue;
            if (const double value = total(metric) / divisor; std::isfinite(value)) all.push_back({metric.title, value});
        }
        return all;
    }

private:
    using Of = ScriptMetric::Of;
    struct Samples {
        Of of = Of::sum;
        double count = 0, value = 0;
        void add(double sample) {
            if (++count == 1 || of == Of::last)
                value = sample;
            else
                value = of == Of::min ? std::min(value, sample) : of == Of::max ? std::max(value, sample) : value + sample;
        }
    };

    // NaN where there is no sample to take it from.
    [[nodiscard]] double total(const ScriptMetric& metric) const {
        if (metric.of == Of::messages) {
            const std::vector<ProgramLabel>& types = labelsOf(*instance_.program, log_).messages;
            double sum = 0;
            for (const auto& [kind, count] : sent_)
                if (metric.types.empty() || (kind < types.size() && ranges::count(metric.types, types[kind].name) > 0))
                    sum += count;
            return sum;
        }
        const Samples& samples = samples_.at(metric.variable());
        if (samples.count == 0 && metric.of != Of::sum) return std::nan("");
        return metric.of == Of::mean ? samples.value / samples.count : samples.value;
    }

    const ProgramInstance& instance_;
    const std::vector<ScriptMetric>& metrics_;
    const MessageLog* log_ = nullptr;
    std::map<std::string, Samples> samples_;  // by variable
    std::map<std::size_t, double> sent_;      // by kind of message
};

}  // namespace

std::unique_ptr<FigureFold> makeScriptFigures(const Population&, const ProgramInstance& instance) {
    return std::make_unique<ScriptFigures>(instance);
}

}  // namespace loom

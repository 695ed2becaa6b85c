// The metrics of Raft's clients: how many commands were answered, how soon, and with how many requests.
#include "core/features/programs/protocols/latencies.h"
#include "core/features/programs/protocols/raft/words.h"
#include "core/features/programs/protocols/raft_judge/raft_judge.h"

namespace loom::raft {

namespace {

class ClientFigures final : public FigureFold {
public:
    explicit ClientFigures(const ProgramInstance& clients) : clients_(clients) {}

    void read(std::size_t, const Record& record) override {
        if (record.kind == RecordKind::messageSent && record.extra == request && record.a != Record::kNone &&
            clients_.has(ProcessId(record.a)))
            ++requests_;
        if (record.kind == RecordKind::valueSet && record.extra == answeredAfter && clients_.has(record.process()))
            latencies_.add(Time::fromNanoseconds(static_cast<std::int64_t>(valueOf(record))));
    }

    [[nodiscard]] std::vector<Figure> figures(Time) const override {
        const auto answered = static_cast<double>(latencies_.size());
        if (latencies_.empty())
            return {{"commands answered", 0}, {"median latency", 0}, {"99 % latency", 0}, {"requests a command", 0}};
        return {{"commands answered", answered},
                {"median latency", latencies_.quantile(0.5)},
                {"99 % latency", latencies_.quantile(0.99)},
                {"requests a command", static_cast<double>(requests_) / answered}};
    }

private:
    const ProgramInstance& clients_;
    std::uint64_t requests_ = 0;
    Latencies latencies_;
};

}  // namespace

std::unique_ptr<FigureFold> makeClientFigures(const Population&, const ProgramInstance& clients) {
    return std::make_unique<ClientFigures>(clients);
}

}  // namespace loom::raft

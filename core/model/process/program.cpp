#include "core/model/process/program.h"

namespace loom {

namespace {

class AbsentProcess final : public Process {
public:
    explicit AbsentProcess(const Program& program) : program_(program) {}
    void start(ProcessContext& context) override { context.fail(program_.whyAbsent); }
    void hear(const ProcessMessage&, ProcessContext&) override {}
    void elapsed(WaitId, ProcessContext&) override {}

private:
    const Program& program_;
};

}  // namespace

Program absentProgram(Program declared, Message why) {
    declared.whyAbsent = std::move(why);
    declared.make = [](const Population&, const ProgramInstance& instance, std::size_t) -> std::unique_ptr<Process> {
        return std::make_unique<AbsentProcess>(*instance.program);
    };
    return declared;
}

std::optional<double> figureValue(std::span<const Figure> figures, std::string_view name) {
    for (const Figure& figure : figures)
        if (figure.name == name) return figure.value;
    return std::nullopt;
}

const ExpectedFigure* findExpected(std::span<const ExpectedFigure> laws, std::string_view name) {
    for (const ExpectedFigure& law : laws)
        if (law.figure.name == name) return &law;
    return nullptr;
}

}  // namespace loom

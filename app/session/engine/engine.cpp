#include "app/session/engine/engine.h"

#include "app/session/engine/real_answer.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/scenario/editing/unfinished.h"
#include "core/scenario/workload/import_cache.h"
#include "sim/session/session.h"

namespace loom {

Engine::Engine(QObject* parent) : QObject(parent) {
    for (const BackgroundJob* job : awaited_) connect(job, &BackgroundJob::busyChanged, this, &Engine::busyChanged);
}

Engine::~Engine() {
    // Cancel all before joining any, so that leaving takes as long as the slowest job and not as their sum.
    for (BackgroundJob* job : awaited_) job->cancel();
    repeat_.cancel();
}

Engine::Action Engine::failing(quint64 request, const Error& error) {
    return [this, request, error] { emit failed(request, error); };
}

void Engine::compute(BackgroundJob& job, quint64 request, Function<Action(RunControl&, const Post&)> work) {
    job.compute(std::move(work), [this, request](const Error& error) { emit failed(request, error); });
}

ScenarioPtr Engine::resolved(const FilePtr& file) const { return resolved_.first == file ? resolved_.second : nullptr; }

Function<Result<ScenarioPtr>()> Engine::resolving(const FilePtr& file, const std::shared_ptr<ImportCache>& imports) const {
    return [file, imports, known = resolved_]() -> Result<ScenarioPtr> {
        if (known.first == file && known.second) return known.second;
        if (const Status finished = checkFinished(*file); !finished) return finished.error();
        if (imports) return resolveScenario(*file, known.second.get(), *imports);
        return known.second ? resolveScenario(*file, *known.second) : resolveScenario(*file);
    };
}

quint64 Engine::load(const QStringList& paths) {
    const quint64 request = ++last_;
    compute(load_, request, [this, request, paths](RunControl& control, const Post&) -> Action {
        Result<OpenedFiles> files = openFiles(paths);
        if (!files) return failing(request, files.error());
        if (control.progress.cancelled()) return {};
        return [this, request, files = std::make_shared<const OpenedFiles>(std::move(*files))] {
            resolved_ = {files->file, files->scenario};
            emit opened(request, files);
        };
    });
    return request;
}

quint64 Engine::check(FilePtr file) {
    const quint64 request = ++last_;
    compute(load_, request, [this, request, file = std::move(file)](RunControl& control, const Post&) -> Action {
        const Result<ScenarioPtr> scenario = resolveScenario(*file);
        if (!scenario) return failing(request, scenario.error());
        if (control.progress.cancelled()) return {};
        return [this, request, file, scenario = *scenario] {
            resolved_ = {file, scenario};
            emit checked(request, scenario);
        };
    });
    return request;
}

void Engine::stopLoading() {
    load_.cancel();
    emit busyChanged();
}

quint64 Engine::simulate(FilePtr file, int drag) {
    if (std::exchange(drag_, drag) != drag) dragImports_ = drag < 0 ? nullptr : std::make_shared<ImportCache>();
    const quint64 request = ++last_;
    const auto resolve = resolving(file, dragImports_);
    compute(run_, request, [this, request, file, resolve](RunControl& control, const Post& post) -> Action {
        const Result<ScenarioPtr> scenario = resolve();
        if (!scenario) return failing(request, scenario.error());
        if (control.progress.cancelled()) return {};
        const Result<RunPtr> run = loom::simulate(*scenario, control, [&](const RunPtr& started) {
            post([this, request, started] { emit runStarted(request, started); });
        });
        if (!run) return failing(request, run.error());
        if (control.progress.cancelled()) return {};
        return [this, request, file, run = *run, digest = makeDigest(**run, WithFormulas::yes)] {
            resolved_ = {file, run->scenario};
            emit runFinished(request, run, digest);
        };
    });
    return request;
}

quint64 Engine::runReal(FilePtr file, const RealOrder& order) {
    const quint64 request = ++last_;
    compute(real_, request, [this, request, order, resolve = resolving(file)](RunControl& control, const Post& post) -> Action {
        const Result<ScenarioPtr> scenario = resolve();
        if (!scenario) return failing(request, scenario.error());
        if (control.progress.cancelled()) return {};
        const RealAnswerPtr answer = measureAnswer(**scenario, order, control, [&](const RealAnswerPtr& started) {
            post([this, request, started] { emit realStarted(request, started); });
        });
        if (control.progress.cancelled()) return {};
        const DigestPtr digest = answer->job.real.run ? makeDigest(*answer->job.real.run, WithFormulas::no) : nullptr;
        return [this, request, answer, digest] { emit realFinished(request, answer, digest); };
    });
    return request;
}

void Engine::stopReal() {
    real_.cancel();
    emit busyChanged();
}

quint64 Engine::simulateInTurn(BackgroundJob& job, std::vector<FilePtr> files, WithFormulas formulas, Told told) {
    const quint64 request = ++last_;
    job.compute([this, request, files = std::move(files), formulas, told, known = resolved_.second](RunControl& control,
                                                                                                    const Post& post) -> Action {
        ScenarioPtr before = known;  // what does not differ is shared and not built again
        for (std::size_t i = 0; i < files.size() && !control.progress.cancelled(); ++i) {
            const Result<ScenarioPtr> scenario = before ? resolveScenario(*files[i], *before) : resolveScenario(*files[i]);
            if (scenario) before = *scenario;
            const Result<RunPtr> made = scenario ? loom::simulate(*scenario, control) : Result<RunPtr>(scenario.error());
            if (control.progress.cancelled()) break;
            const RunPtr run = made ? *made : nullptr;
            Action tell = [this, request, told, i, run, digest = run ? makeDigest(*run, formulas) : nullptr,
                           wrong = run ? messageText(run->failure) : errorText(made.error())] {
                emit (this->*told)(request, static_cast<int>(i), run, digest, wrong);
            };
            if (i + 1 == files.size()) return tell;
            post(std::move(tell));
        }
        return {};
    });
    return request;
}

quint64 Engine::race(std::vector<FilePtr> files) { return simulateInTurn(race_, std::move(files), WithFormulas::no, &Engine::raced); }

quint64 Engine::repeat(std::vector<FilePtr> files) {
    return simulateInTurn(repeat_, std::move(files), WithFormulas::yes, &Engine::repeated);
}

quint64 Engine::simulateBaseline(FilePtr file) {
    return simulateInTurn(baseline_, {std::move(file)}, WithFormulas::yes, &Engine::baselineSimulated);
}

void Engine::cancel() {
    if (!busy()) return;
    for (BackgroundJob* job : awaited_) job->cancel();
    emit cancelled();
    emit busyChanged();
}

bool Engine::busy() const { return ranges::any_of(awaited_, &BackgroundJob::busy); }

std::pair<quint64, quint64> Engine::progress() const {
    for (const BackgroundJob* job : awaited_)
        if (job->busy()) return job->progress();
    return {0, 0};
}

}  // namespace loom

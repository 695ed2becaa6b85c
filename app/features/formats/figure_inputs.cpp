#include "app/features/formats/figure_inputs.h"

#include <QApplication>
#include <QDir>
#include <QFontDatabase>
#include <QFontInfo>
#include <QScreen>

#include "app/features/formats/export_hooks.h"
#include "app/frame/feature.h"
#include "app/session/engine/job_ledger.h"
#include "app/session/engine/open_files.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/canvas/task_groups.h"
#include "core/base/function.h"
#include "core/files/export/without_names.h"
#include "core/files/runfile/run_file.h"

namespace loom {

namespace {

double screenScale() { return QGuiApplication::primaryScreen()->logicalDotsPerInch() / 96; }

QString inputOf(Studio& studio, FigureFiles& beside) {
    const Document& document = studio.document();
    const RunPtr& run = studio.view().run();
    if (run && (run->world == WorldKind::real || run->outcome == Outcome::cancelled || !run->savedBy.empty()))
        return beside.addRun("run", run);
    if (document.empty()) return {};
    const bool onDisk =
        document.canSaveInPlace() && !document.modified() && QFileInfo::exists(document.path()) && !document.changedOutside();
    if (onDisk) return document.path();
    return beside.add("scenario.json",
                      [file = document.effective()](const std::string& path) { return saveScenarioFile(*file, path); });
}

// A scenario with crashes opens with the run without them as its baseline, a real run with its simulation.
std::optional<QString> baselineOf(Studio& studio, FigureFiles& beside) {
    const ViewState& view = studio.view();
    const bool crashes = !view.run()->scenario->file.failures.crashes.empty();
    if (!view.ghost()) return crashes || view.run()->world == WorldKind::real ? std::optional(QString()) : std::nullopt;
    const RunEntry *shown = studio.runs().byRun(view.run()), *baseline = studio.runs().byRun(view.ghost());
    if (crashes && shown != nullptr && baseline != nullptr && baseline->model == shown->baseline &&
        baseline->model.file->failures.crashes.empty())
        return std::nullopt;
    return beside.addRun("ghost", view.ghost());
}

void describeMoment(const ViewState& view, FigureOrder& order) {
    if (view.cursor() < view.end()) order.at = view.cursor();
    if (!view.isFitted()) order.range = {view.rangeBegin(), view.rangeEnd()};
    if (colorBy() != ColorBy::state || suitedColors(*view.run()->scenario) != ColorBy::state)
        order.colouring = colouringNames().at(static_cast<int>(colorBy()));
}

}  // namespace

QString FigureFiles::add(const QString& ending, Function<Status(const std::string&)> write) {
    files.push_back({figure.absoluteDir().filePath(figure.completeBaseName() + '.' + ending), std::move(write)});
    return files.back().path;
}

QString FigureFiles::addRun(const QString& role, const RunPtr& run) {
    return add(role + ".loom", [run, version = QApplication::applicationVersion().toStdString()](const std::string& path) {
        return saveRun(fitToHandOn(*run), path, version);
    });
}

Result<int> addSavedRun(Studio& studio, const QString& path) {
    const Result<OpenedFiles> files = openFiles({path});
    if (!files) return files.error().in(path.toStdString());
    if (!files->run) return Error{path.toStdString(), {}, Message("is not a saved run")};
    RunEntry entry;
    entry.title = QFileInfo(path).fileName();
    entry.model = {files->file, {}};
    entry.run = files->run;
    entry.digest = files->digest;
    return studio.runs().addBeside(std::move(entry));
}

std::vector<FigureInput> describeScene(Studio& studio, FigureOrder& order) {
    FigureFiles beside{QFileInfo(order.output)};
    if (QLocale().language() == QLocale::Chinese) order.language = "zh_CN";
    if (const QFont font = QApplication::font(); QGuiApplication::platformName() != "offscreen")
        order.font = QFontInfo(font).family() + ',' + QString::number(font.pointSizeF() * screenScale());
    order.input = askFeatures(&ExportHooks::takeInput, order, beside);
    if (!order.input.isEmpty()) return beside.files;
    for (const FeatureFiles& files : featureFiles()) {
        if (!order.options.contains(files.figureOption)) continue;
        order.input = order.options.take(files.figureOption);
        return beside.files;
    }
    order.input = inputOf(studio, beside);
    if (!studio.view().run()) return beside.files;
    describeMoment(studio.view(), order);
    if (!askFeatures(&ExportHooks::describePanes, studio, order, beside) && &pageOf(*findView(order.key)) == findView("watch"))
        order.baseline = baselineOf(studio, beside);
    return beside.files;
}

Status showOrderedBaseline(Studio& studio, const FigureOrder& order) {
    if (order.baseline) {
        const Result<int> serial = order.baseline->isEmpty() ? Result<int>(-1) : addSavedRun(studio, *order.baseline);
        if (!serial) return serial.error();
        studio.display().compareWith(*serial);
    }
    return Done{};
}

void showOrderedMoment(ViewState& view, const FigureOrder& order) {
    if (!order.colouring.isEmpty()) setColorBy(static_cast<ColorBy>(colouringNames().indexOf(order.colouring)));
    view.setCursor(order.at.value_or(view.end()));
    view.finishTravelling();
    const TimeInterval range = order.range.value_or(TimeInterval{Time::zero(), view.end()});
    view.setRange(range.begin, range.end);
}

Status useOrderedFont(const FigureOrder& order) {
    if (order.font.isEmpty()) return Done{};
    QFont font = QApplication::font();
    font.setFamily(order.font.section(',', 0, 0));
    if (!QFontDatabase::hasFamily(font.family()))
        return failure("--font: '%1' is not installed; leave the option out for the usual font", {font.family().toStdString()});
    const double points = order.font.contains(',') ? order.font.section(',', 1).toDouble() : font.pointSizeF();
    if (!(points >= 6 && points <= 48)) return failure("--font: expected FAMILY or FAMILY,SIZE with a size from 6 to 48");
    font.setPointSizeF(points / screenScale());
    QApplication::setFont(font);
    return Done{};
}

}  // namespace loom

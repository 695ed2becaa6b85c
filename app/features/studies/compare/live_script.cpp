#include "app/features/studies/compare/live_script.h"

#include <QSet>
#include <algorithm>

#include <QFileInfo>
#include <QTextDocument>

#include "app/features/studies/compare/comparison.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/features/schedulers/placing_round.h"
#include "sim/features/schedulers/lua_scheduler.h"
#include "sim/session/open_scheduler.h"
#include "sim/session/session.h"

namespace loom {

namespace {

constexpr std::size_t kMostPrintedLines = 100'000, kLongestPrintedLine = 300;

bool keepsNearlyAllLines(const QString& text, const QString& before) {
    const QStringList lines = text.split(u'\n');
    const QSet<QString> kept(lines.begin(), lines.end());
    return ranges::count_if(before.split(u'\n'), [&](const QString& line) { return !kept.contains(line); }) <= 1;
}

QString firstNewLine(const QString& text, const QString& before) {
    const QStringList lines = text.split(u'\n', Qt::SkipEmptyParts), old = before.split(u'\n', Qt::SkipEmptyParts);
    const auto line = std::mismatch(lines.begin(), lines.end(), old.begin(), old.end()).first;
    return line == lines.end() ? QString() : line->trimmed();
}

}  // namespace

LiveScript::LiveScript(Studio* studio) : studio_(*studio), comparison_(studio->part<Comparison>()) {
    connect(&comparison_, &Comparison::sideChanged, this, &LiveScript::takeResult);
    connect(&comparison_, &Comparison::sidesChanged, this, &LiveScript::takeResult);
    connect(&comparison_, &Comparison::measured, this, &LiveScript::keepVersion);
    // The document's run marks errors of the saved file, which the text may no longer have.
    for (const auto signal : {&Studio::failed, &Studio::notice}) connect(studio, signal, this, &LiveScript::takeResult);
    connect(studio, &Studio::aboutToReplace, &studio->script(), &ScriptFile::forgetMistake);
    connect(&studio->engine(), &Engine::cancelled, &printing_, &BackgroundJob::stop);
}

QStringList LiveScript::calls() {
    QStringList names;
    for (const std::string& call : luaSchedulerCalls()) names << toQString(call);
    return names;
}

std::vector<ParamDef> LiveScript::parametersOf(const std::string& path, const std::string& baseFolder) {
    const auto opened = openScheduler({path, {}}, baseFolder);
    return opened ? static_cast<const UserScheduler&>(**opened).round().declared.entry.params : std::vector<ParamDef>();
}

void LiveScript::run() {
    if (studio_.document().empty()) return;
    const ScriptFile& script = studio_.script();
    const QString name = script.suggestedName().isEmpty() ? QStringLiteral("my.lua") : script.suggestedName();
    const QString text = script.text()->toPlainText();
    // The saved file has a pane of its own while it is the scenario's scheduler.
    const Spec own = choicesInUse(*studio_.document().model().file).front();
    const bool isTaken = QFileInfo(toQString(own.name)).fileName() == name;
    const Spec values = isTaken ? own : Spec();
    const QString pane = isTaken ? tr("%1 as typed").arg(name) : name;
    const CompareSide* tried = comparison_.triedSide(pane_);
    isSaved_ = isTaken && !script.modified() && !script.changedOutside();
    const bool needsPane = !text.trimmed().isEmpty() && !isSaved_;
    if (tried != nullptr && needsPane && pane == pane_ && text == text_ && tried->scheduler.arguments == values.arguments)
        return takeResult();
    if (tried != nullptr && (pane != pane_ || !needsPane)) comparison_.dropScheduler(pane_);
    name_ = name;
    pane_ = pane;
    text_ = text;
    hasResult_ = false;
    printing_.cancel();
    printed_.clear();
    const auto make = [name = name.toStdString(), text = text.toStdString()](const Spec& spec) {
        return makeLuaScheduler(name, text, {}, spec);
    };
    if (needsPane) comparison_.tryScheduler(pane, make, values);
    takeResult();
    keepVersion();
}

const CompareSide* LiveScript::ownSide() const {
    if (!isSaved_) return comparison_.triedSide(pane_);
    for (const auto& side : comparison_.sides())
        if (side->isChoice() && QFileInfo(toQString(side->scheduler.name)).fileName() == name_) return side.get();
    return nullptr;
}

bool LiveScript::busy() const { return printing_.busy() || (!hasResult_ && comparison_.scenario() && ownSide() != nullptr); }

void LiveScript::takeResult() {
    const CompareSide* side = ownSide();
    const bool hasResult = side != nullptr && (side->run || !side->wrong.isEmpty());
    if (std::exchange(hasResult_, hasResult) != hasResult) {
        printing_.cancel();
        printed_.clear();
        // A run that was cancelled is not repeated.
        if (hasResult && text_.contains("print") && (side->run || side->wrong.contains(name_))) collectPrinted();
    }
    ScriptFile& script = studio_.script();
    if (hasResult && script.text()->toPlainText() == text_) {
        const QString wrong = side->run && !side->run->complete() ? messageText(side->run->failure) : side->wrong;
        script.forgetMistake();
        script.takeFailure(wrong);
        // A run that is stuck does not name the script.
        if (!wrong.isEmpty() && !script.mistake()) script.takeFailure(name_ + ": " + wrong);
    }
    emit changed();
}

void LiveScript::keepVersion() {
    const CompareSide* side = ownSide();
    if (side == nullptr || !side->run || !side->value) return;
    ScenarioFile file = side->run->scenario->file;
    file.ownSchedulers.reset();
    useChoice(file, {"fifo", {}});  // saving the script changes its name, and not the question
    if (measuredBy_ != comparison_.metric().name || (file != measuredIn_ && !differOnlyInQuestions(file, measuredIn_)))
        for (Version& version : versions_) version.value.reset();
    measuredIn_ = std::move(file);
    measuredBy_ = comparison_.metric().name;
    const auto known = ranges::find(versions_, text_, &Version::text);
    if (known != versions_.end()) {
        known->value = side->value;
    } else if (!versions_.empty() && versions_.back().value == side->value && keepsNearlyAllLines(text_, versions_.back().text)) {
        versions_.back().text = text_;  // otherwise each pause in a comment would add a version
    } else {
        versions_.push_back({text_, firstNewLine(text_, versions_.empty() ? QString() : versions_.back().text), side->value});
    }
    emit changed();
}

// The comparison runs the script on several scenarios at once, so the lines come from a run of their own.
void LiveScript::collectPrinted() {
    printing_.compute([this, like = comparison_.scenario(), name = name_.toStdString(), text = text_.toStdString(),
                       values = ownSide()->scheduler](RunControl& control, const BackgroundJob::Post&) {
        std::vector<PrintedLine> lines;
        const auto print = [&lines](Time at, std::string_view line) {
            if (!lines.empty()) at = std::max(at, lines.back().at);  // a script that is loaded again knows no time
            if (lines.size() == kMostPrintedLines) lines.push_back({at, tr("Further lines are left out.")});
            if (lines.size() > kMostPrintedLines) return false;
            lines.push_back({at, toQString(line.substr(0, kLongestPrintedLine))});
            return true;
        };
        const CompareEntrant printing{.scheduler = {"own:script", {}},
                                      .make = [&](const Spec&) { return makeLuaScheduler(name, text, print, values); }};
        if (const Result<ScenarioPtr> scenario = resolveScenario(printing.appliedTo(like->file), *like))
            std::ignore = simulate(*scenario, control, {}, RecordDetail::none);  // the pane's run has reported any error
        return [this, lines = std::move(lines)] {
            printed_ = lines;
            emit changed();
        };
    });
}

}  // namespace loom

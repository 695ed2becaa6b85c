#include "app/features/durability/durability_study.h"

#include <utility>

#include <QStringList>

#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/function.h"

namespace loom {

namespace {

constexpr qsizetype kMaxTypedLayouts = 12;

Result<std::vector<DataLayout>> typedLayouts(const QString& text, const DurabilityResult& result) {
    if (text.isEmpty()) return usualDataLayouts(result.comparison.question, result.scenario.layout);
    std::vector<DataLayout> layouts;
    const QStringList words = text.simplified().split(' ');
    if (words.size() > kMaxTypedLayouts) return failure("at most %1 layouts are compared", {kMaxTypedLayouts});
    for (const QString& word : words) {
        Result<DataLayout> layout = parseDataLayout(word.toStdString(), result.scenario.layout.value_or(DataLayout{}).placement);
        if (!layout) return layout.error();
        layouts.push_back(std::move(*layout));
    }
    return layouts;
}

// Calls `publish` after each addition to `result`.
Status fillDurabilityResult(const QMap<QString, QString>& typed, const Progress& progress, DurabilityResult& result,
                            const Function<void()>& publish) {
    result.keys = result.scenario.keys;
    result.comparison.assumptions = result.scenario.notes;
    for (const auto& [key, text] : typed.asKeyValueRange())
        if (key != DurabilityStudy::kLayouts) setDurabilityKey(result.keys, key.toStdString(), text.toStdString());
    Result<DurabilityQuestion> question = readDurabilityQuestion(result.keys, result.scenario.rackOfNode);
    if (!question) return question.error();
    result.comparison.question = *question;
    const Result<std::vector<DataLayout>> layouts = typedLayouts(typed.value(DurabilityStudy::kLayouts), result);
    if (!layouts) return layouts.error();
    question->simulates = false;
    for (const DataLayout& layout : *layouts) {
        Result<DurabilityAnswer> answer = assessLayout(*question, layout, &progress);
        if (!answer) return answer.error();
        result.comparison.answers.push_back(std::move(*answer));
    }
    publish();
    for (DurabilityAnswer& answer : result.comparison.answers) {
        Result<DurabilityAnswer> tried = assessLayout(result.comparison.question, answer.layout, &progress);
        if (!tried) return tried.error();
        answer = std::move(*tried);
        publish();
    }
    return Done{};
}

}  // namespace

DurabilityStudy::DurabilityStudy(Studio* studio) : FormStudy(studio) {
    connect(studio, &Studio::opened, this, [this] { setOptions({}); });
}

QString DurabilityStudy::value(const QString& key) const {
    const std::string* own = result_ ? result_->scenario.keys.find(key.toStdString()) : nullptr;
    return typed_.value(key, own != nullptr ? toQString(*own) : QString());
}

QString DurabilityStudy::wrongIn(const QString& key, const QString& text) const {
    if (key != kLayouts) {
        const Status checked = checkDurabilityKeys({durabilityEntry().name, {{key.toStdString(), text.trimmed().toStdString()}}});
        return checked || text.trimmed().isEmpty() ? QString() : messageText(checked.error().cause);
    }
    for (const QString& word : text.split(' ', Qt::SkipEmptyParts))
        if (!parseDataLayout(word.toStdString()))
            return tr("Separate layouts with spaces, as in 3 6+3 3@random 3@copysets[scatter=4].");
    return {};
}

void DurabilityStudy::type(const QString& key, const QString& text) {
    QMap<QString, QString> options = typed_;
    options.remove(key);
    if (!text.trimmed().isEmpty()) options.insert(key, text.trimmed());
    if (options != typed_) setOptions(options);
}

void DurabilityStudy::setOptions(const QMap<QString, QString>& options) {
    typed_ = options;
    invalidate();
    update();
}

void DurabilityStudy::followDocument() {
    if (std::exchange(asked_, studio().document().model()) != studio().document().model()) invalidate();
}

BackgroundStudy::Work DurabilityStudy::work() {
    const FilePtr file = studio().document().empty() ? nullptr : studio().document().effective();
    return [this, file, known = studio().scenario(), typed = typed_](Progress& progress, const BackgroundJob::Post& post) {
        DurabilityResult result;
        const auto publish = [&] {
            post([this, made = std::make_shared<const DurabilityResult>(result)] {
                result_ = made;
                answered();
            });
        };
        const Result<ScenarioPtr> scenario = known || !file ? Result<ScenarioPtr>(known) : resolveScenario(*file);
        if (scenario && *scenario) result.scenario = scenarioDurability(**scenario);
        Status filled = scenario ? fillDurabilityResult(typed, progress, result, publish) : Status(scenario.error());
        if (filled || progress.cancelled()) return filled;
        result.comparison.answers.clear();
        publish();
        return filled;
    };
}

}  // namespace loom

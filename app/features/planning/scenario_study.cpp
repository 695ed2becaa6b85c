#include "app/features/planning/scenario_study.h"

#include <utility>

#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "sim/features/planning/search/search_space.h"

namespace loom {

ScenarioStudy::ScenarioStudy(Studio* studio, bool (*isOfKind)(const ScenarioFile&), ScenarioFile first)
    : FormStudy(studio), isOfKind_(isOfKind), first_(std::make_shared<const ScenarioFile>(std::move(first))), own_(first_) {}

bool ScenarioStudy::isOfDocument() const { return studio().original() && isOfKind_(*studio().original()); }

// While a variant is watched, the question stays that of the original scenario.
FilePtr ScenarioStudy::file() const { return isOfDocument() ? studio().original() : own_; }

void ScenarioStudy::type(const QString& key, const QString& text) {
    if (text.trimmed() == value(key)) return;
    auto edited = std::make_shared<ScenarioFile>(*file());
    for (const char* kept : kKeptAnswerKeys) edited->plan.erase(kept);
    setValue(*edited, key, text);
    if (isOfDocument()) return studio().document().edit({std::move(edited), {}}, labelled(tr("the plan's question"), key));
    QMap<QString, QString> options = typed_;
    options.removeIf([&](const auto& each) { return valueIn(*edited, each.key()) != value(each.key()); });
    options[key] = text.trimmed();
    setOptions(options);
}

void ScenarioStudy::setOptions(const QMap<QString, QString>& options) {
    typed_ = options;
    auto scenario = std::make_shared<ScenarioFile>(*first_);
    for (const auto& [key, text] : options.asKeyValueRange()) setValue(*scenario, key, text);
    own_ = std::move(scenario);
    update();
}

void ScenarioStudy::followDocument() {
    if (std::exchange(asked_, file()) != file()) invalidate();
}

}  // namespace loom

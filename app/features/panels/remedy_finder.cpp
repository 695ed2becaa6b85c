#include "app/features/panels/remedy_finder.h"

#include "app/session/studio/studio.h"
#include "app/text/text.h"

namespace loom {

RemedyFinder::RemedyFinder(Studio* studio) : studio_(studio) {
    connect(&studio->view(), &ViewState::runChanged, this, &RemedyFinder::stop);
}

bool RemedyFinder::canSearch() const {
    const RunEntry* entry = studio_->document().empty() ? nullptr : studio_->simulated();
    return entry != nullptr && entry->run == studio_->view().run();
}

void RemedyFinder::search() {
    if (!canSearch()) return;
    stop();
    job_.compute([this, scenario = studio_->view().run()->scenario](RunControl& control, const BackgroundJob::Post&) {
        return [this, result = findRemedies(scenario, control.progress)] {
            if (result)
                found_ = std::make_shared<const RemedySearch>(*result);
            else
                problem_ = errorText(result.error());
            emit changed();
        };
    });
    emit changed();
}

void RemedyFinder::stop() {
    job_.cancel();
    found_.reset();
    problem_.clear();
    emit changed();
}

// The remedies were tried with the sliders applied, so the edit writes the sliders' values into the file and resets them.
void RemedyFinder::apply(std::size_t remedy) {
    if (!canSearch() || !found_ || remedy >= found_->remedies.size()) return;
    const Remedy chosen = found_->remedies[remedy];
    Result<ScenarioFile> file = ScenarioVariation(*studio_->document().effective()).with(chosen.settings);
    if (!file) {
        emit studio_->failed(errorText(file.error()));
        return;
    }
    studio_->edit({std::make_shared<const ScenarioFile>(std::move(*file)), {}}, messageText(chosen.what), -1);
}

}  // namespace loom

#include "app/features/editor/drawing/live_spec_editor.h"

#include <utility>

namespace loom {

namespace {
constexpr int kTypingPauseMs = 500;
}  // namespace

LiveSpecEditor::LiveSpecEditor(const std::vector<RegistryEntry>& registry, const QString& noun) : SpecEditor(registry, noun) {
    pause_.setSingleShot(true);
    pause_.setInterval(kTypingPauseMs);
    connect(this, &SpecEditor::changed, &pause_, qOverload<>(&QTimer::start));
    connect(&pause_, &QTimer::timeout, this, &LiveSpecEditor::send);
}

void LiveSpecEditor::follow(const Spec& spec) {
    if (std::exchange(followed_, spec) == spec || std::exchange(sent_, std::nullopt) == spec) return;
    setSpec(spec);
    pause_.stop();
}

void LiveSpecEditor::flush() {
    if (pending()) send();
}

void LiveSpecEditor::send() {
    pause_.stop();
    if (!wrong().isEmpty()) return;
    sent_ = spec();
    emit specEdited(spec());
}

}  // namespace loom

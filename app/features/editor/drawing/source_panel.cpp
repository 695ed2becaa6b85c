#include "app/features/editor/drawing/source_panel.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QLabel>
#include <QMenu>
#include <QPushButton>

#include "app/features/editor/drawing/live_spec_editor.h"
#include "app/frame/controls.h"
#include "app/text/text.h"
#include "app/views/dag/task_diagram.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"

namespace loom {

SourcePanel::SourcePanel(const std::vector<RegistryEntry>& registry, const QString& noun, std::vector<NamedSpec> presets)
    : sentence_(mutedLabel()), parameters_(new LiveSpecEditor(registry, noun)) {
    for (const RegistryEntry& entry : registry)
        if (ranges::none_of(presets, [&](const NamedSpec& preset) { return preset.spec.name == entry.name; }))
            presets.push_back({toQString(entry.name), {entry.name, {}}});
    auto* start = new QPushButton(tr("Start from"));
    auto* menu = new QMenu(start);
    for (const NamedSpec& preset : presets)
        menu->addAction(preset.title, this, [this, preset] { emit chosen(preset); })
            ->setObjectName("source_" + toQString(preset.spec.name));
    start->setMenu(menu);
    auto* file = new QPushButton(tr("Use a file…"));
    connect(file, &QPushButton::clicked, this, &SourcePanel::fileRequested);
    connect(parameters_, &LiveSpecEditor::specEdited, this, [this](const Spec& spec) {
        emit chosen({toQString(spec.text()), spec});
    });
    parameters_->names()->setObjectName("sourceNames");
    sentence_->setObjectName("sourceSentence");
    sentence_->setFixedWidth(260);
    auto* left = new QVBoxLayout;
    left->addWidget(start);
    left->addWidget(file);
    left->addWidget(sentence_);
    left->addStretch();
    auto* right = new QWidget;
    (new QVBoxLayout(right))->addWidget(parameters_);
    right->layout()->setContentsMargins(12, 0, 8, 0);
    auto* row = new QHBoxLayout(this);
    row->addLayout(left);
    row->addWidget(scrolled(right), 1);
}

void SourcePanel::showSource(const std::optional<Spec>& generator, const QString& sentence) {
    sentence_->setText(sentence);
    parameters_->setVisible(generator.has_value());
    parameters_->follow(generator.value_or(Spec()));
}

QString SourcePanel::sentenceOf(const Spec* generator, const FileReference* reference) {
    if (generator != nullptr)
        return tr("Made by %1. The first direct edit writes it into the scenario as an explicit list.")
            .arg(shortName(generator->name));
    if (reference == nullptr) return tr("Written in the scenario as an explicit list. Starting from something else replaces it.");
    return tr("Read from %1. Edits go into the scenario; that file is never written.")
        .arg(QFileInfo(toQString(reference->path)).fileName());
}

}  // namespace loom

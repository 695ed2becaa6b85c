// Where the cluster or the workflow comes from: a choice of generators, and the parameters of the one in use.
#pragma once

#include <optional>
#include <vector>

#include <QWidget>

#include "core/base/spec.h"
#include "core/scenario/scenario.h"

class QLabel;

namespace loom {

class LiveSpecEditor;

struct NamedSpec {
    QString title{};
    Spec spec{};
};

class SourcePanel : public QWidget {
    Q_OBJECT

public:
    // Offers the `presets`, then the registry's other entries.
    SourcePanel(const std::vector<RegistryEntry>& registry, const QString& noun, std::vector<NamedSpec> presets);

    // `generator` is absent for a source without parameters.
    void showSource(const std::optional<Spec>& generator, const QString& sentence);
    // Says where a platform or workload comes from; `generator` and `reference` are null for an inline one.
    [[nodiscard]] static QString sentenceOf(const Spec* generator, const FileReference* reference);

signals:
    void chosen(const loom::NamedSpec& source);
    void fileRequested();

private:
    QLabel* sentence_;
    LiveSpecEditor* parameters_;
};

}  // namespace loom

// The parameters of a registry's entry, applied a moment after the last key.
#pragma once

#include <optional>

#include <QTimer>

#include "app/features/editor/build/spec_editor.h"

namespace loom {

class LiveSpecEditor : public SpecEditor {
    Q_OBJECT

public:
    LiveSpecEditor(const std::vector<RegistryEntry>& registry, const QString& noun);

    // Shows the document's value, unless it is unchanged or came from this editor.
    void follow(const Spec& spec);
    // Sends what is typed at once.
    void flush();
    [[nodiscard]] bool pending() const { return pause_.isActive(); }

signals:
    void specEdited(const loom::Spec& spec);

private:
    void send();

    QTimer pause_;
    std::optional<Spec> followed_, sent_;
};

}  // namespace loom

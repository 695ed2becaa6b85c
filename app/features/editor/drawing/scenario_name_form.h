// The name and the description of the scenario, beside a drawing.
#pragma once

#include <QWidget>

#include "app/session/document/document.h"
#include "core/base/function.h"

namespace loom {

// An edit drops the translations of its text, which would hide it.
class ScenarioNameForm : public QWidget {
    Q_OBJECT

public:
    using Change = Function<void(ScenarioFile&)>;

    explicit ScenarioNameForm(const Document* document);

signals:
    void edited(const QString& what, const loom::ScenarioNameForm::Change& change);

private:
    [[nodiscard]] ScenarioWords words() const;
    void askForDescription();

    const Document* document_;
};

}  // namespace loom

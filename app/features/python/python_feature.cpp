// Asks the user before a file of Python runs.
#include <QCoreApplication>
#include <QMessageBox>
#include <QPushButton>
#include <QSet>

#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/window/window_extension.h"
#include "app/window/window_parts.h"
#include "core/schedule/python_files.h"

namespace loom {

namespace {

class PythonQuestion final : public WindowExtension {
    Q_DECLARE_TR_FUNCTIONS(PythonQuestion)

public:
    explicit PythonQuestion(const Navigator& navigator) : WindowExtension(navigator) {
        watchRefusedPythonFiles([this](const std::string& path) {
            QMetaObject::invokeMethod(
                this, [this, path] { ask(toQString(path)); }, Qt::QueuedConnection);
        });
        connect(&studio_, &Studio::aboutToReplace, this, [this] { asked_.clear(); });
    }
    ~PythonQuestion() override { watchRefusedPythonFiles({}); }
    Q_DISABLE_COPY_MOVE(PythonQuestion)

private:
    void ask(const QString& path) {
        if (asked_.contains(path)) return;
        asked_.insert(path);
        auto* box = new QMessageBox(
            QMessageBox::Warning, tr("Run a file of Python?"),
            tr("%1 is Python. It can do all that you can, such as reading or deleting your files. Run it only if you trust it.")
                .arg(path),
            QMessageBox::Cancel, navigator_.window());
        box->setObjectName("pythonQuestion");
        box->setTextFormat(Qt::PlainText);
        box->setAttribute(Qt::WA_DeleteOnClose);
        QPushButton* run = box->addButton(tr("Run the file"), QMessageBox::AcceptRole);
        run->setObjectName("pythonRun");
        box->setDefaultButton(QMessageBox::Cancel);
        connect(run, &QPushButton::clicked, this, [this, path] {
            allowPythonFile(path.toStdString());
            emit studio_.notice(tr("%1 may run until the window closes.").arg(path));
            Document& document = studio_.document();
            // Runs are cached by the identity of their file, so an equal copy makes them be computed again.
            if (!document.empty()) document.renewFiles(std::make_shared<const ScenarioFile>(*document.model().file));
        });
        box->open();
    }

    QSet<QString> asked_;  // since the document was opened
};

}  // namespace

Feature pythonFeature() {
    Feature feature;
    feature.extendWindow = [](WindowParts& parts) { new PythonQuestion(parts.navigator); };
    return feature;
}

}  // namespace loom

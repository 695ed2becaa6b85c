// The bar of the minimal window, which shows how far the rest is built and then hands the work over to the complete window.
// Only clusterloom-gui-minimal links this row.
#include <algorithm>

#include <QBoxLayout>
#include <QCoreApplication>
#include <QFileInfo>
#include <QLabel>
#include <QPushButton>
#include <QTimer>

#include "app/frame/feature.h"
#include "app/session/document/examples.h"
#include "app/window/window_extension.h"
#include "app/window/window_parts.h"
#include "sim/session/can_begin.h"

namespace loom {

namespace {

constexpr qint64 kLargestProbedFile = 1'000'000;  // bytes; the probe blocks the window

QString completeProgram() { return QCoreApplication::applicationDirPath() + "/clusterloom-gui"; }

// What resources/cmake/build.py last reported: the remaining seconds, "done" or "failed". Empty before its first report.
QByteArray readBuildProgress() {
    QFile file(QCoreApplication::applicationDirPath() + "/../progress");
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
}

// Only the complete program can tell a mistake in a file from a missing feature, so both give false.
bool runsWithoutFeatures(const QString& path) {
    const FilePtr file = QFileInfo(path).size() <= kLargestProbedFile ? readCompiledIn(path) : nullptr;
    if (file == nullptr || file->question) return false;  // the slider of a question belongs to a feature
    ScenarioFile placed = *file;
    placed.baseFolder = QFileInfo(path).path().toStdString();
    const Result<ScenarioPtr> scenario = resolveScenario(placed);
    return scenario && checkRunCanBegin(**scenario);
}

class BuildProgress final : public WindowExtension {
    Q_DECLARE_TR_FUNCTIONS(BuildProgress)

public:
    explicit BuildProgress(WindowParts& parts) : WindowExtension(parts.navigator) {
        text_->setObjectName(QStringLiteral("buildProgress"));
        continue_->setObjectName(QStringLiteral("continueWhenBuilt"));
        text_->setWordWrap(true);
        text_->setTextFormat(Qt::PlainText);
        auto* bar = new QFrame;
        bar->setFrameShape(QFrame::StyledPanel);
        auto* line = new QHBoxLayout(bar);
        line->setContentsMargins(8, 4, 4, 4);
        line->addWidget(text_, 1);
        line->addWidget(continue_);
        qobject_cast<QBoxLayout*>(navigator_.pages().parentWidget()->layout())->insertWidget(0, bar);
        connect(continue_, &QPushButton::clicked, this, [&parts] {
            parts.preferences.storeSizes();
            parts.recovery.handOverTo(completeProgram());
        });
        connect(&timer_, &QTimer::timeout, this, &BuildProgress::refresh);
        connect(&studio_, &Studio::openFailed, this, [this] { navigator_.say(tr("The file may need the complete window.")); });
        timer_.start(1000);
    }

    bool deferFiles(const QStringList& paths) {
        waiting_ = paths.size() == 1 && runsWithoutFeatures(paths.first()) ? QStringList() : paths;
        refresh();
        return !waiting_.isEmpty();
    }

    // Runs that need a feature would be dropped.
    bool mayRestore() override {
        navigator_.say(tr("The unsaved work is kept. Restore it in the complete window."));
        return false;
    }

    QStringList prepareRestart() override { return waiting_; }
    void followPage() override { refresh(); }

private:
    void refresh() {
        const QByteArray progress = readBuildProgress();
        const bool hasEnded = progress == "done" || progress == "failed";  // what failed may be another program
        const bool isComplete = hasEnded && QFileInfo(completeProgram()).isExecutable();
        QStringList sentences;
        if (isComplete)
            sentences << tr("The complete window is ready. Your scenario and runs come along when you continue.");
        else if (hasEnded)
            sentences << tr("The build has stopped. Run app/start.sh again to finish it.");
        else
            sentences << tr("Lessons, the editor, plans, importers, systems and more schedulers are still being built.");
        if (const int seconds = progress.toInt(); seconds > 0)
            sentences << tr("That takes about %1 min.").arg(std::max(1, qRound(seconds / 60.0)));
        if (!waiting_.isEmpty()) sentences << tr("“%1” needs the complete window, and will open there.").arg(waitingName());
        text_->setText(sentences.join(' '));
        continue_->setText(tr("&Continue in the complete window"));
        continue_->setVisible(isComplete);
    }

    // Scenarios are often called alike; their folders are not.
    [[nodiscard]] QString waitingName() const { return waiting_.first().section('/', -2); }

    QLabel* text_ = new QLabel;
    QPushButton* continue_ = new QPushButton;
    QTimer timer_;
    QStringList waiting_;  // of the latest request that this program could not open
};

bool deferUntilBuilt(const Navigator& navigator, const QStringList& paths) {
    for (WindowExtension* extension : navigator.extensions())
        if (auto* progress = dynamic_cast<BuildProgress*>(extension)) return progress->deferFiles(paths);
    return false;
}

}  // namespace

Feature bootstrapFeature() {
    Feature feature;
    feature.extendWindow = [](WindowParts& parts) { new BuildProgress(parts); };
    feature.addFiles = [](Listing<FeatureFiles>& files) { files.add(kAtEnd, {{"deferred", deferUntilBuilt}}); };
    feature.explainFailedCard = [] { return BuildProgress::tr("Needs the complete window"); };
    return feature;
}

}  // namespace loom

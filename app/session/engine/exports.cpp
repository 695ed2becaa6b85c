#include "app/session/engine/exports.h"

#include "app/session/engine/memory_watch.h"
#include "app/text/text.h"
#include "sim/analysis/explain/background.h"

namespace loom {

Exports::Write Exports::jobOf(const Exporter& exporter, ExportSource source) {
    source.background = backgroundOf;
    source.answer = answerOf;
    return [&exporter, of = std::move(source)](const std::string& path, Progress& progress) { return exportTo(exporter, of, path, progress); };
}

void Exports::write(const QString& path, Write write) {
    Q_ASSERT(!busy());
    write_.compute([this, path, write = std::move(write)](RunControl& control, const BackgroundJob::Post&) {
        const Result<Messages> done = MemoryWatch::attempt([&] { return write(path.toStdString(), control.progress); });
        return [this, path, done, cancelled = control.progress.cancelled()] {
            if (done) return emit written(path, messageTexts(*done));
            if (cancelled) return emit stopped(path);
            emit failed(path, done.error());
        };
    });
}

void Exports::askLosses(const Exporter& exporter, ExportSource source) {
    if (exporter.losses == nullptr) return losses_.cancel();
    losses_.compute([this, &exporter, source = std::move(source)](RunControl&, const BackgroundJob::Post&) {
        return [this, sentences = exporter.losses(source)] { emit lossesKnown(messageTexts(sentences)); };
    });
}

}  // namespace loom

// Reads files, and checks the edits that depend on files, in the background.
#pragma once

#include <cstdint>

#include <QObject>

#include "app/session/document/document.h"
#include "app/session/engine/engine.h"
#include "core/base/function.h"

namespace loom {

// Only the newest request counts, whether it reads or checks. Until it has succeeded nothing changes, and what fails changes
// nothing. GUI thread only. The constructor's arguments must outlive it.
class FileLoader : public QObject {
    Q_OBJECT

public:
    enum class Purpose : std::uint8_t { open, openOrAsk, compare };

    FileLoader(Document& document, Engine& engine);

    // Engine::opened or `failed` follows. The purpose is `open` until it is set.
    void load(const QStringList& paths);
    void setPurpose(Purpose purpose) { purpose_ = purpose; }
    [[nodiscard]] Purpose purpose() const { return purpose_; }
    // The first path of the newest request.
    [[nodiscard]] const QString& path() const { return path_; }
    [[nodiscard]] bool isNewest(quint64 request) const { return request == request_; }
    void forgetRequest() { request_ = 0; }
    // Called for every failed request of the engine. Returns false if the request is not this loader's.
    bool handleFailure(quint64 request, const Error& error);

    // Each makes one undoable edit of a document that is not empty, once the engine has resolved what results.
    void usePlatform(const QString& platformPath);
    void assume(const QString& workloadPath, const Assumptions& assumptions);

signals:
    void platformOpened(const QString& path, const loom::ScenarioPtr& scenario);
    void failed(const QString& path, const loom::Error& error);

private:
    struct PendingEdit {
        QString what;
        Function<void(ScenarioFile&)> change;
        bool isPlatform = false;
        Model before = {}, after = {};
    };
    void check();
    void checked(quint64 request, const ScenarioPtr& scenario);

    Document& document_;
    Engine& engine_;
    quint64 request_ = 0;
    Purpose purpose_ = Purpose::open;
    QString path_;
    PendingEdit edit_;  // the edit being checked
};

}  // namespace loom

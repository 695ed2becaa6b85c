#include "app/session/workspace/script_file.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QPlainTextDocumentLayout>
#include <QRegularExpression>
#include <QTextDocument>

#include "app/session/document/examples.h"
#include "app/session/document/file_place.h"
#include "app/text/text.h"
#include "core/base/file.h"

namespace loom {

namespace {
const QString kTemplates = QStringLiteral(":/examples/10-write-your-own");
}  // namespace

ScriptFile::ScriptFile(QObject* parent) : QObject(parent), text_(new QTextDocument(this)) {
    text_->setDocumentLayout(new QPlainTextDocumentLayout(text_));
    connect(text_, &QTextDocument::modificationChanged, this, &ScriptFile::modifiedChanged);
    connect(text_, &QTextDocument::contentsChanged, this, [this] {
        // A line that is being mended is not marked any longer; colouring it counts as a change, too.
        if (mistake_ && text_->toPlainText() != mistaken_) forgetMistake();
    });
}

bool ScriptFile::modified() const { return text_->isModified(); }
bool ScriptFile::empty() const { return path_.isEmpty() && text_->isEmpty(); }

void ScriptFile::start(const QString& text, const QString& name) {
    path_.clear();
    name_ = name;
    text_->setPlainText(text);
    text_->setModified(!text.isEmpty());
    emit pathChanged();
}

bool ScriptFile::open(const QString& path, QString* error) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        *error = tr("%1 cannot be read: %2").arg(path, file.errorString());
        return false;
    }
    const QByteArray bytes = file.read(kMostBytes + 1);
    const QString text = QString::fromUtf8(bytes);
    if (bytes.size() > kMostBytes || text.toUtf8() != bytes) {
        *error = bytes.size() > kMostBytes ? tr("%1 exceeds the size limit for scripts (1 MB).").arg(path)
                                           : tr("%1 is not UTF-8 text.").arg(path);
        return false;
    }
    path_ = QFileInfo(path).absoluteFilePath();
    name_ = QFileInfo(path).fileName();
    mark_ = contentMarkOf(bytes);
    text_->setPlainText(text);
    text_->setModified(false);
    forgetMistake();
    emit pathChanged();
    return true;
}

bool ScriptFile::canSaveInPlace() const {
    const QFileInfo file(path_);
    return !path_.isEmpty() && !cameWithTheProgram(path_) && (!file.exists() || file.isWritable());
}
bool ScriptFile::changedOutside() const { return QFileInfo::exists(path_) && contentMark(path_) != mark_; }
ScriptState ScriptFile::state() const { return {text_->toPlainText(), path_, name_, mark_, modified()}; }

void ScriptFile::restore(const ScriptState& state) {
    path_ = state.path;
    name_ = state.name;
    mark_ = state.mark;
    text_->setPlainText(state.text);
    text_->setModified(state.modified);
    forgetMistake();
    emit pathChanged();
}

bool ScriptFile::save(const QString& path, QString* error) {
    const QByteArray bytes = text_->toPlainText().toUtf8();
    if (const Status saved = writeFileAtomically(path.toStdString(), bytes.toStdString()); !saved) {
        *error = errorText(saved.error());
        return false;
    }
    path_ = QFileInfo(path).absoluteFilePath();
    name_ = QFileInfo(path).fileName();
    mark_ = contentMarkOf(bytes);
    text_->setModified(false);
    forgetMistake();
    emit pathChanged();
    return true;
}

void ScriptFile::takeFailure(const QString& sentence) {
    if (empty()) return;
    // A script without a name runs under one that its editor makes up.
    const QString name = name_.isEmpty() ? QStringLiteral("\\w+\\.lua") : QRegularExpression::escape(name_);
    const QRegularExpression place(QStringLiteral("(?<![\\w.-])%1(?::(\\d+))?(?:: |\\x{FF1A})(.*)").arg(name),  // or a full-width colon
                                   QRegularExpression::DotMatchesEverythingOption);
    const QRegularExpressionMatch match = place.match(sentence);
    if (!match.hasMatch()) return;
    mistake_ = Mistake{match.captured(1).toInt(), match.captured(2)};
    mistaken_ = text_->toPlainText();
    emit mistakeChanged();
}

void ScriptFile::forgetMistake() {
    if (!mistake_) return;
    mistake_.reset();
    emit mistakeChanged();
}

QStringList ScriptFile::templates() {
    QStringList names;
    for (const QString& file : QDir(kTemplates).entryList({QStringLiteral("*.lua")}, QDir::Files, QDir::Name))
        names << QFileInfo(file).completeBaseName();
    return names;
}

QString ScriptFile::templateText(const QString& name) {
    QFile file(QStringLiteral("%1/%2.lua").arg(kTemplates, name));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

}  // namespace loom

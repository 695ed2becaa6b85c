#include "app/session/workspace/workspace_file.h"

#include <algorithm>
#include <map>

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/session/engine/digest.h"
#include "app/text/text.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/files/runfile/run_file.h"
#include "core/scenario/editing/unfinished.h"

namespace loom {

namespace {

constexpr int kWorkspaceVersion = 1;
constexpr std::uint64_t kLargestWorkspace = 64u << 20;  // bytes of the index file
const QString kWorkspaceName = QStringLiteral("sitting.json");

QString scenarioName(int number) { return QStringLiteral("scenario-%1.json").arg(number); }
QString realRunName(int serial) { return QStringLiteral("run-%1.loom").arg(serial); }
QString absolute(const QString& path) { return path.isEmpty() ? path : QFileInfo(path).absoluteFilePath(); }

// Times are stored as strings, because nanoseconds can exceed the precision of a JSON number.
QJsonValue timeValue(Time time) { return QString::number(time.nanoseconds()); }
Time timeOf(const QJsonValue& value) { return Time::fromNanoseconds(value.toString().toLongLong()); }

QJsonObject slidersValue(const WhatIf& whatIf) {
    QJsonObject sliders{{QStringLiteral("bandwidth"), whatIf.bandwidthFactor},
                        {QStringLiteral("cost"), whatIf.costFactor},
                        {QStringLiteral("failures"), whatIf.meanTimeToFailure}};
    if (whatIf.nodes) sliders.insert(QStringLiteral("nodes"), static_cast<qint64>(*whatIf.nodes));
    return sliders;
}

WhatIf slidersOf(const QJsonObject& sliders) {
    WhatIf whatIf;
    if (sliders.contains(QStringLiteral("nodes")))
        whatIf.nodes = static_cast<std::uint32_t>(sliders.value(QStringLiteral("nodes")).toInteger());
    whatIf.bandwidthFactor = sliders.value(QStringLiteral("bandwidth")).toDouble(1);
    whatIf.costFactor = sliders.value(QStringLiteral("cost")).toDouble(1);
    whatIf.meanTimeToFailure = sliders.value(QStringLiteral("failures")).toDouble();
    return whatIf;
}

QJsonObject scriptValue(const ScriptState& script) {
    return {{QStringLiteral("text"), script.text},
            {QStringLiteral("path"), absolute(script.path)},
            {QStringLiteral("name"), script.name},
            {QStringLiteral("mark"), QString::fromLatin1(script.mark.toHex())},
            {QStringLiteral("modified"), script.modified}};
}

ScriptState scriptStateOf(const QJsonValue& script) {
    return {script[u"text"].toString(), script[u"path"].toString(), script[u"name"].toString(),
            QByteArray::fromHex(script[u"mark"].toString().toLatin1()), script[u"modified"].toBool()};
}

void putSlidersAndBookmarks(const Workspace& workspace, QJsonObject& index) {
    QJsonArray sliders, bookmarks;
    for (const ChosenSlider& slider : workspace.document.sliders)
        sliders.append(
            QJsonObject{{"key", toQString(slider.key)}, {"origin", slider.origin ? QJsonValue(*slider.origin) : QJsonValue()}});
    for (const Bookmark& bookmark : workspace.bookmarks)
        bookmarks.append(QJsonObject{{"at", timeValue(bookmark.at)}, {"name", bookmark.name}});
    index.insert("chosenSliders", sliders);
    index.insert("bookmarks", bookmarks);
}

// Files of earlier versions have neither sliders nor bookmarks.
void readSlidersAndBookmarks(const QJsonObject& index, Workspace& workspace) {
    if (index.contains("chosenSliders")) workspace.document.sliders.clear();
    for (const QJsonValue slider : index["chosenSliders"].toArray()) {
        const QJsonValue origin = slider["origin"];
        workspace.document.sliders.push_back(
            {slider["key"].toString().toStdString(), origin.isDouble() ? std::optional(origin.toDouble()) : std::nullopt});
    }
    for (const QJsonValue bookmark : index["bookmarks"].toArray())
        workspace.bookmarks.push_back({timeOf(bookmark["at"]), bookmark["name"].toString()});
}

Result<QJsonObject> readIndex(const QString& folder) {
    const std::string path = QDir(folder).filePath(kWorkspaceName).toStdString();
    const Result<std::string> text = readWholeFile(path, kLargestWorkspace);
    if (!text) return text.error();
    const QJsonObject index = QJsonDocument::fromJson(QByteArray::fromStdString(*text)).object();
    const int version = index.value(QStringLiteral("sitting")).toInt();
    if (version == 0) return Error{path, {}, Message("is damaged")};
    if (version > kWorkspaceVersion) return Error{path, {}, Message("was written by a newer version of the program")};
    return index;
}

// Reads each numbered scenario once. That restores object identity, by which runs are looked up.
class StoredScenarios {
public:
    StoredScenarios(QString folder, QJsonObject places) : folder_(std::move(folder)), places_(std::move(places)) {}

    // Null if the scenario is unreadable or `number` is 0.
    FilePtr at(int number) {
        if (const auto known = read_.find(number); known != read_.end()) return known->second;
        read_[number] = nullptr;  // breaks cycles of references
        const QJsonObject place = places_.value(QString::number(number)).toObject();
        const std::string path = QDir(folder_).filePath(scenarioName(number)).toStdString();
        const Result<std::string> text = number > 0 ? readWholeFile(path, 1u << 30) : Result<std::string>(failure("none"));
        if (!text) return nullptr;
        Result<ScenarioFile> file = parseUnfinishedScenario(*text, path);
        if (!file) return nullptr;
        file->baseFolder = place.value(QStringLiteral("folder")).toString().toStdString();
        if (const int holder = place.value(QStringLiteral("workloadIn")).toInt(); holder != number) {
            const FilePtr other = at(holder);
            if (!other) return nullptr;
            file->workload = other->workload;
        }
        return read_[number] = std::make_shared<const ScenarioFile>(std::move(*file));
    }

    Model modelOf(const QJsonValue& value) {
        const QJsonObject model = value.toObject();
        return {at(model.value(QStringLiteral("scenario")).toInt()),
                slidersOf(model.value(QStringLiteral("sliders")).toObject())};
    }

private:
    QString folder_;
    QJsonObject places_;
    std::map<int, FilePtr> read_;
};

RunEntry entryOf(const QJsonObject& run, StoredScenarios& shelf, const QString& folder) {
    RunEntry entry;
    entry.serial = run.value(QStringLiteral("serial")).toInt();
    entry.parent = run.value(QStringLiteral("parent")).toInt(-1);
    entry.title = run.value(QStringLiteral("title")).toString();
    entry.name = run.value(QStringLiteral("name")).toString();
    entry.pinned = run.value(QStringLiteral("pinned")).toBool();
    entry.mergeKey = run.value(QStringLiteral("slider")).toBool() ? 0 : -1;
    entry.beforeSlider = run.value(QStringLiteral("beforeSlider")).toBool();
    if (run.contains(QStringLiteral("forkedAt"))) entry.forkedAt = timeOf(run.value(QStringLiteral("forkedAt")));
    entry.model = shelf.modelOf(run.value(QStringLiteral("model")));
    entry.baseline = shelf.modelOf(run.value(QStringLiteral("baseline")));
    if (!run.value(QStringLiteral("real")).toBool()) return entry;
    // A real run cannot be reproduced, so it is loaded from its file.
    const Result<RunPtr> measured = loadRun(QDir(folder).filePath(realRunName(entry.serial)).toStdString());
    if (!measured) return {};
    entry.run = *measured;
    entry.digest = makeDigest(**measured, WithFormulas::no);
    return entry;
}

}  // namespace

WorkspaceWriter::WorkspaceWriter(QString folder) : folder_(std::move(folder)) {
    // Numbers are never reused, so that the old workspace stays intact until the new one is complete.
    for (const QString& name : QDir(folder_).entryList({QStringLiteral("scenario-*.json")}, QDir::Files))
        last_ = std::max(last_, name.section(QLatin1Char('-'), 1).section(QLatin1Char('.'), 0, 0).toInt());
}

Result<int> WorkspaceWriter::numberOf(const FilePtr& file) {
    if (!file) return 0;
    const auto known = ranges::find_if(parts_, [&](const Part& part) { return part.file == file; });
    if (known != parts_.end()) return known->number;
    Part part{file, last_ + 1, last_ + 1};
    ScenarioFile text = *file;
    const bool inside = std::holds_alternative<InlineWorkload>(file->workload) && !hasNoTasks(file->workload);
    const auto same =
        ranges::find_if(parts_, [&](const Part& other) { return inside && other.file->workload == file->workload; });
    if (same != parts_.end()) {
        part.workloadIn = same->workloadIn;
        text.workload = ScenarioFile().workload;
    }
    const std::string path = QDir(folder_).filePath(scenarioName(part.number)).toStdString();
    if (const Status written = writeFileAtomically(path, formatScenario(text)); !written) return written.error();
    parts_.push_back(part);
    return ++last_;
}

namespace {

QJsonObject runEntryValue(const RunEntry& entry, bool real) {
    return {{QStringLiteral("serial"), entry.serial},
            {QStringLiteral("parent"), entry.parent},
            {QStringLiteral("title"), entry.title},
            {QStringLiteral("name"), entry.name},
            {QStringLiteral("pinned"), entry.pinned},
            {QStringLiteral("slider"), entry.mergeKey >= 0},
            {QStringLiteral("beforeSlider"), entry.beforeSlider},
            {QStringLiteral("real"), real}};
}

}  // namespace

Status WorkspaceWriter::write(const Workspace& workspace) {
    if (!QFileInfo::exists(folder_) && !QDir().mkpath(folder_))
        return Error{folder_.toStdString(), {}, Message("cannot be created")};
    QFile::setPermissions(folder_, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    Status failed = Done{};
    std::vector<int> used;
    const auto modelValue = [&](const Model& model) {
        const Result<int> number = numberOf(model.file);
        if (!number) failed = number.error();
        used.push_back(number ? *number : 0);
        return QJsonObject{{QStringLiteral("scenario"), used.back()}, {QStringLiteral("sliders"), slidersValue(model.whatIf)}};
    };
    const DocumentState& document = workspace.document;
    QJsonObject index{{QStringLiteral("sitting"), kWorkspaceVersion},
                      {QStringLiteral("when"), QDateTime::currentDateTimeUtc().toString(Qt::ISODate)},
                      {QStringLiteral("path"), absolute(document.path)},
                      {QStringLiteral("source"), absolute(document.source)},
                      {QStringLiteral("mark"), QString::fromLatin1(document.mark.toHex())},
                      {QStringLiteral("cameOfARun"), workspace.cameOfARun},
                      {QStringLiteral("cursor"), timeValue(workspace.cursor)},
                      {QStringLiteral("script"), scriptValue(workspace.script)},
                      {QStringLiteral("program"), scriptValue(workspace.programScript)}};
    const QString named = document.model.file ? nameOf(*document.model.file) : QString();
    index.insert(QStringLiteral("title"), named.isEmpty() ? QFileInfo(document.path).completeBaseName() : named);
    index.insert(QStringLiteral("model"), modelValue(document.model));
    index.insert(QStringLiteral("saved"), modelValue(document.saved));
    if (const auto& typed = document.typed)
        index.insert("typed", QJsonObject{{"text", typed->text}, {"base", modelValue({typed->base, {}})}});
    putSlidersAndBookmarks(workspace, index);
    QJsonArray runs;
    QStringList measured;
    Status leftOut = Done{};  // a run that does not fit on the disk must not block the rest
    for (const RunEntry& entry : workspace.runs) {
        const bool real = entry.run && entry.run->world == WorldKind::real;
        if (real && ranges::find(realRuns_, entry.serial) == realRuns_.end()) {
            if (Status saved = saveRun(*entry.run, QDir(folder_).filePath(realRunName(entry.serial)).toStdString(),
                                       QCoreApplication::applicationVersion().toStdString());
                !saved) {
                leftOut = std::move(saved);
                continue;
            }
            realRuns_.push_back(entry.serial);
        }
        if (real) measured << realRunName(entry.serial);
        QJsonObject run = runEntryValue(entry, real);
        run.insert(QStringLiteral("model"), modelValue(entry.model));
        if (entry.forkedAt) run.insert(QStringLiteral("forkedAt"), timeValue(*entry.forkedAt));
        if (entry.baseline.file) run.insert(QStringLiteral("baseline"), modelValue(entry.baseline));
        runs.append(run);
    }
    if (!failed) return failed;
    index.insert(QStringLiteral("runs"), runs);
    QJsonObject places;
    for (const Part& part : parts_)
        places.insert(
            QString::number(part.number),
            QJsonObject{{QStringLiteral("folder"),
                         absolute(part.file->baseFolder.empty() ? QStringLiteral(".") : toQString(part.file->baseFolder))},
                        {QStringLiteral("workloadIn"), part.workloadIn}});
    index.insert(QStringLiteral("scenarios"), places);
    const QByteArray text = QJsonDocument(index).toJson(QJsonDocument::Compact);
    if (Status written = writeFileAtomically(QDir(folder_).filePath(kWorkspaceName).toStdString(), text.toStdString()); !written)
        return written;
    dropUnused(used, measured);
    return leftOut;
}

// Also deletes unused files that an earlier writer left in the folder.
void WorkspaceWriter::dropUnused(const std::vector<int>& used, const QStringList& realRuns) {
    const auto isUsed = [&](int number) { return ranges::find(used, number) != used.end(); };
    std::vector<int> holders;
    for (const Part& part : parts_)
        if (isUsed(part.number)) holders.push_back(part.workloadIn);
    ranges::erase_if(
        parts_, [&](const Part& part) { return !isUsed(part.number) && ranges::find(holders, part.number) == holders.end(); });
    QStringList needed = realRuns;
    for (const Part& part : parts_) needed << scenarioName(part.number);
    QDir folder(folder_);
    for (const QString& name : folder.entryList({QStringLiteral("scenario-*.json"), QStringLiteral("run-*.loom")}, QDir::Files))
        if (!needed.contains(name)) folder.remove(name);
}

Result<WorkspaceNote> readWorkspaceNote(const QString& folder) {
    const Result<QJsonObject> index = readIndex(folder);
    if (!index) return index.error();
    return WorkspaceNote{index->value(QStringLiteral("title")).toString(),
                         QDateTime::fromString(index->value(QStringLiteral("when")).toString(), Qt::ISODate).toLocalTime(),
                         static_cast<int>(index->value(QStringLiteral("runs")).toArray().size()),
                         scriptStateOf(index->value(u"script")).modified || scriptStateOf(index->value(u"program")).modified};
}

Result<Workspace> readWorkspace(const QString& folder) {
    const Result<QJsonObject> index = readIndex(folder);
    if (!index) return index.error();
    StoredScenarios shelf(folder, index->value(QStringLiteral("scenarios")).toObject());
    Workspace workspace;
    DocumentState& document = workspace.document;
    document.model = shelf.modelOf(index->value(QStringLiteral("model")));
    if (!document.model.file) return Error{folder.toStdString(), {}, Message("the scenario in it is damaged")};
    document.saved = shelf.modelOf(index->value(QStringLiteral("saved")));
    if (const QJsonValue typed = index->value("typed"); typed.isObject()) {
        const FilePtr base = shelf.modelOf(typed["base"]).file;
        document.typed = {typed["text"].toString(), base ? base : document.model.file};
    }
    readSlidersAndBookmarks(*index, workspace);
    document.path = index->value(QStringLiteral("path")).toString();
    document.source = index->value(QStringLiteral("source")).toString();
    document.mark = QByteArray::fromHex(index->value(QStringLiteral("mark")).toString().toLatin1());
    workspace.cameOfARun = index->value(QStringLiteral("cameOfARun")).toBool();
    workspace.cursor = timeOf(index->value(QStringLiteral("cursor")));
    workspace.script = scriptStateOf(index->value(QStringLiteral("script")));
    workspace.programScript = scriptStateOf(index->value(QStringLiteral("program")));
    for (const QJsonValue run : index->value(QStringLiteral("runs")).toArray()) {
        RunEntry entry = entryOf(run.toObject(), shelf, folder);
        if (entry.model.file) workspace.runs.push_back(std::move(entry));
    }
    return workspace;
}

}  // namespace loom

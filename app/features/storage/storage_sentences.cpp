#include "app/features/storage/storage_sentences.h"

#include <utility>

#include <QCoreApplication>

#include "app/features/editor/build/file_part.h"
#include "app/features/editor/edits/names.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/features/storage/storage.h"
#include "core/features/storage/storage_registry.h"

namespace loom {

namespace {

class StoragePhrases {
    Q_DECLARE_TR_FUNCTIONS(StorageWords)

public:
    static std::vector<EditableSentence> store(const FilePart<Storage>& storage) {
        const auto use = storage.at({}, &Storage::use);
        SentenceBlank kind = entryBlank(use, tr("Kind of store"), storageRegistry(), tr("none"));
        kind.set = [choose = kind.set](ScenarioFile& file, const QString& chosen) {
            choose(file, chosen);
            if (!file.of<Storage>().use) file.of<Storage>() = {};
        };
        std::vector<EditableSentence> all{storage.sentence({}, tr("The store for data is %1"), {kind})};
        all.front().note =
            tr("Without one, a result stays on the nodes that computed or fetched it, and is recomputed if they are lost.");
        if (!storage->use) return all;
        const Result<const RegistryEntry*> entry = findEntry(storageRegistry(), storage->use->name, Message("store"));
        all.front().note = entry ? registryText((*entry)->description) : QString();
        all.front().details = parameterSentences(use.value(), storageRegistry());
        const bool fileSystem = storage->use->name == kFileSystemName;
        if (fileSystem) {
            ranges::erase_if(all.front().details, [](const EditableSentence& detail) {
                return QStringList{"storage.replicas", "storage.code", "storage.data", "storage.parity"}.contains(
                    toQString(detail.key));
            });
            all.push_back(redundancy(use.value()));
        }
        all.push_back(
            storage.sentence("on", tr("The data are stored on %1"),
                             {textBlank(storage.at({}, &Storage::on), tr("Data nodes"), NameKind::place, tr("all nodes"))}));
        if (fileSystem || !storage->nameServers.empty()) {
            all.push_back(storage.sentence(
                "nameServers", tr("The name server runs on %1"),
                {wordsBlank(storage.at({}, &Storage::nameServers), tr("Name servers"), tr("no node"), NameKind::node)}));
            all.back().note = tr("Further nodes, after commas, are its standbys.");
        }
        all.push_back(
            storage.sentence("inputs", tr("The inputs of the workflow %1, and it writes %2"),
                             {storage.at({}, &Storage::inputs)
                                  .choice(tr("Inputs in the store"), {tr("are not stored there"), tr("are stored there")}),
                              outputs(storage.at({}, &Storage::outputs))}));
        if (storage->outputs == StoredOutputs::all || storage->through)
            all.push_back(storage.sentence(
                "through", tr("Tasks get the results of others %1"),
                {storage.at({}, &Storage::through)
                     .choice(tr("Source of results"), {tr("from their producers"), tr("from the store alone")})}));
        return all;
    }

    static std::vector<EditableSentence> files(const FilePart<Storage>& storage, const std::string& node) {
        std::vector<EditableSentence> all =
            entrySentences(storage.at("files", &Storage::files), tr("stored files removed"), file);
        appendSentences(all, entrySentences(storage.at("reads", &Storage::reads), tr("read removed"), read));
        EditableSentence adding{"storage/add", tr("Other files take up space, and are repaired and read like the workflow's.")};
        adding.adders.push_back({"addStoredFile", tr("Add files"), storage.change([](Storage& changed) {
                                     NameSet taken;
                                     for (const StoredFileSpec& each : changed.files) taken.insert(each.name);
                                     changed.files.push_back({FreshNames(std::move(taken)).like("files1"), 1e9, 10});
                                 })});
        if (!storage->files.empty())
            adding.adders.push_back({"addStoredRead", tr("Add a read"), storage.change([node](Storage& changed) {
                                         if (!changed.files.empty()) changed.reads.push_back({changed.files.back().name, node});
                                     })});
        all.push_back(std::move(adding));
        return all;
    }

private:
    // Replication and erasure coding exclude each other.
    static EditableSentence redundancy(const FilePart<Spec>& use) {
        const std::string* code = use->find("code");
        const bool coded = code != nullptr && *code == "rs";
        const QStringList ways{tr("replicas"), tr("a Reed–Solomon code")};
        SentenceBlank way =
            use.blank(tr("Redundancy"), ways[coded ? 1 : 0], [ways, now = coded](Spec& spec, const QString& chosen) {
                if ((chosen == ways[1]) == now) return;
                ranges::erase_if(spec.arguments, [](const auto& argument) {
                    return argument.first == "replicas" || argument.first == "code" || argument.first == "data" ||
                           argument.first == "parity";
                });
                if (!now) spec.set("code", "rs");
            });
        way.choices = ways;
        if (!coded) return use.sentence("code", tr("A block is kept in %2 %1"), {way, use.number("replicas")});
        return use.sentence("code", tr("A block is kept in %1 of %2 units of data and %3 of parity"),
                            {way, use.number("data"), use.number("parity")});
    }

    static SentenceBlank outputs(const FilePart<StoredOutputs>& part) {
        SentenceBlank blank =
            part.choice(tr("Results in the store"), {tr("no results"), tr("its final results"), tr("all results")});
        blank.set = [choose = blank.set](ScenarioFile& file, const QString& chosen) {
            choose(file, chosen);
            file.of<Storage>().through = file.of<Storage>().through && file.of<Storage>().outputs == StoredOutputs::all;
        };
        return blank;
    }

    static EditableSentence file(const FilePart<StoredFileSpec>& one) {
        SentenceBlank name = textBlank(one.at({}, &StoredFileSpec::name), tr("Name of the files"));
        name.set = [find = one.reach](ScenarioFile& changed, const QString& typed) {
            StoredFileSpec* renamed = find(changed);
            if (renamed == nullptr) return;
            const std::string before = std::exchange(renamed->name, typed.trimmed().toStdString());
            for (StoredReadSpec& reading : changed.of<Storage>().reads)
                if (reading.file == before) reading.file = renamed->name;
        };
        EditableSentence said =
            one.sentence({}, tr("%2 files %1 of %3 each are written at %4 by %5"),
                         {name, one.number("count"), one.number("size"), one.number("at", tr("an earlier time")),
                          textBlank(one.at({}, &StoredFileSpec::from), tr("Writer"), NameKind::node, tr("any node"))});
        said.details = {
            one.sentence("on", tr("At the start they are stored on %1"),
                         {textBlank(one.at({}, &StoredFileSpec::on), tr("Data nodes"), NameKind::place, tr("all nodes"))})};
        return said;
    }

    static EditableSentence read(const FilePart<StoredReadSpec>& one) {
        return one.sentence({}, tr("%1 reads the files %2 at %3"),
                            {textBlank(one.at({}, &StoredReadSpec::by), tr("Reader"), NameKind::node),
                             textBlank(one.at({}, &StoredReadSpec::file), tr("Name of the files")), one.number("at")});
    }
};

}  // namespace

std::vector<EditableSentence> storeSentences(const ScenarioFile& file) {
    return StoragePhrases::store(wholeFile(file).of<Storage>("storage"));
}

std::vector<EditableSentence> storedFileSentences(const ScenarioFile& file, const std::string& node) {
    if (!file.of<Storage>().use) return {};
    return StoragePhrases::files(wholeFile(file).of<Storage>("storage"), node);
}

}  // namespace loom

#include "core/features/storage/storage_file.h"

#include <string>
#include <utility>

#include "core/base/message.h"
#include "core/features/storage/block_placement.h"
#include "core/features/storage/storage_layout.h"
#include "core/features/storage/storage_registry.h"
#include "core/io/fields/number_walk.h"

namespace loom {

namespace {

constexpr double kLargestStoredFile = 1e21;  // B

void describeStoredFile(Fields& f, StoredFileSpec& file) {
    f.title(Text("%1"), {file.name});
    f.key("name", "name of the file, by which 'reads' refers to it")
        .required()
        .schemaPatch(R"({"minLength": 1})")
        .text(file.name);
    f.key("size", "size of each file")
        .required()
        .slider(Text("size"))
        .quantity(file.bytes, Dimension::bytes, 0, kLargestStoredFile);
    f.key("count", "number of files; several are named NAME/0, NAME/1 ...")
        .byDefault(1)
        .slider(Text("number of files"))
        .whole(file.count, 1, StorageLayout::kMaxFiles);
    f.key("at", "when the files are written; absent: they exist from the start").slider(Text("time of writing")).time(file.at);
    f.key("from", "the node that writes the files, or wrote them before the run").names(Referent::place).text(file.from);
    if (f.lostTarget()) file.at.reset();
    f.key("on", "the data nodes that hold the files at the start; default: all").names(Referent::selection).text(file.on);
}

void describeStoredRead(Fields& f, StoredReadSpec& read) {
    f.key("file", "a name of storage.files").required().text(read.file);
    f.key("by", "the node that reads").names(Referent::place, IfDeleted::dropEntry).required().text(read.by);
    f.key("at", "when the read starts; default 0").slider(Text("time of read %1")).time(read.at);
}

// The parameter "placement" is a registry text with parameters of its own.
void walkStoreParameters(const NumberWalk& at, Spec& store) {
    at.parameters(store, storageRegistry());
    const std::string* written = store.find("placement");
    if (written == nullptr) return;
    Result<Spec> placement = parseSpec(*written);
    if (placement && at.in("placement", Text("placement of blocks")).parameters(*placement, blockPlacementRegistry()))
        store.set("placement", placement->text());
}

void describeStore(Fields& f, Storage& storage) {
    Spec& store = engaged(storage.use);
    f.key("use", "the store; 'clusterloom stores' lists them")
        .required()
        .registry(storageRegistry)
        .slidersBy([&](const NumberWalk& at) { walkStoreParameters(at, store); })
        .spec(store);
    f.parameterRegistry("placement", blockPlacementRegistry);
    f.key("on", "the nodes that keep data: names, labels, groups or FIRST..LAST; default: all")
        .names(Referent::selection)
        .text(storage.on);
    f.key("nameServers", "the node of the name server, then its standbys; default: outside the cluster")
        .names(Referent::place)
        .texts(storage.nameServers);
    f.key("files", "files that no task reads").objects("storedFile", storage.files, describeStoredFile);
    f.key("reads", "reads of the listed files").objects("storedRead", storage.reads, describeStoredRead);
    f.key("inputs", "the workflow's inputs are in the store from the start").byDefault(true).boolean(storage.inputs);
    f.key("outputs", "which outputs are written to the store; final: those that no task reads")
        .choice(storage.outputs, {"none", "final", "all"});
    f.key("through", "tasks read outputs only from the store, after they are written").boolean(storage.through);
}

}  // namespace

void describeStorage(Fields& f, Storage& storage) {
    f.key("storage", "the store that keeps files, and the workflow's inputs and outputs (clusterloom stores)")
        .since(kWithFailures)
        .orWord("none")
        .textFor("use")
        .implies(kFileSystemName)
        .presentIf(storage.use.has_value())
        .writtenShortIf(storage == Storage{storage.use})
        .title(Text("Storage"))
        .object("storage", storage, describeStore);
}

}  // namespace loom

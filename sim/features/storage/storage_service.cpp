#include "sim/features/storage/storage_service.h"

#include <variant>

#include "core/base/ranges.h"
#include "core/features/storage/storage_layout.h"
#include "core/scenario/failures/failures_file.h"
#include "sim/features/storage/file_system.h"
#include "sim/features/storage/object_store.h"

namespace loom {

namespace {

constexpr std::uint32_t kStoreNewsTimer = Store::kFirstForeignTimer;
constexpr std::uint32_t kStoreAccessTimer = Store::kFirstForeignTimer + 1;
constexpr std::uint32_t kStoreEndTimer = Store::kFirstForeignTimer + 2;

std::unique_ptr<Store> makeStoreOf(const Scenario& scenario, StoreListener& listener) {
    if (scenario.part<StorageLayout>()->objectStore)
        return std::make_unique<ObjectStore>(*scenario.part<StorageLayout>(), listener);
    return std::make_unique<FileSystem>(*scenario.part<StorageLayout>(), settledFailures(scenario).partitions, listener);
}

}  // namespace

ServicePort::ServicePort(StorageService& service, std::uint32_t firstData)
    : StorePort({service.layout_.storesInputs, service.layout_.through, service.layout_.objectStore.has_value()}),
      service_(&service),
      firstData_(firstData) {}

const StorageLayout& ServicePort::layout() const { return service_->layout_; }

FileState ServicePort::state(DataId data) const {
    return writer(data).valid() ? FileState::absent : service_->store_->state(fileOf(data));
}

NodeId ServicePort::writer(DataId data) const {
    const auto found = service_->writers_.find(fileOf(data));
    return found == service_->writers_.end() ? NodeId::none() : service_->requests_[found->second].client;
}

NodeId ServicePort::nearest(DataId data, NodeId reader) const { return service_->store_->nearest(fileOf(data), reader); }

void ServicePort::read(DataId data, NodeId node) {
    if (!service_->readers_.contains({fileOf(data), node})) service_->ask({fileOf(data), node, false});
}

void ServicePort::write(DataId data, NodeId node) {
    if (!writer(data).valid() && state(data) != FileState::readable) service_->ask({fileOf(data), node, true});
}

std::vector<NodeId> ServicePort::holders(DataId data) const { return service_->store_->holders(fileOf(data)); }

void ServicePort::cancelRead(DataId data, NodeId node) {
    ranges::erase_if(news_, [&](const StoreNews& news) { return news.data == data && news.node == node; });
    if (const auto read = service_->readers_.extract({fileOf(data), node})) service_->cancel(read.mapped());
}

void ServicePort::cancelWrite(DataId data) {
    if (const auto write = service_->writers_.extract(fileOf(data))) service_->cancel(write.mapped());
}

bool ServicePort::writesResults() const {
    const auto isResult = [this](const auto& write) {
        const DataId data = layout().files[write.first].data;
        return data.valid() && &service_->ports_[service_->portOf(data)] == this && layout().graph->consumers(data).empty();
    };
    return ranges::any_of(service_->writers_, isResult) || ranges::count(news_, StoreNews::What::unwritten, &StoreNews::what) > 0;
}

Message ServicePort::trouble() const { return service_->store_->trouble(); }

StorageService::StorageService(const Scenario& scenario)
    : layout_(*scenario.part<StorageLayout>()),
      until_(scenario.file.until),
      store_(makeStoreOf(scenario, *this)),
      down_(scenario.platform->nodeCount()) {
    if (scenario.members.empty()) ports_.emplace_back(*this, 0);
    for (const GraphMember& member : scenario.members) ports_.emplace_back(*this, member.firstData);
}

void StorageService::addReadsTo(RunTotals& totals) const {
    totals.transfers += reads_;
    totals.bytesMoved += readBytes_;
}

void StorageService::start(Context& context) {
    // Failures go on while nothing else does.
    if (!until_.isNever()) context.request(Timer{kStoreEndTimer, until_});
    store_->start(context);
    beginAccesses(context);
}

void StorageService::beginAccesses(Context& context) {
    for (; nextAccess_ < layout_.accesses.size(); ++nextAccess_) {
        const FileAccess& access = layout_.accesses[nextAccess_];
        if (access.at > context.now()) return context.request(Timer{kStoreAccessTimer, access.at - context.now()});
        ask({layout_.batches[access.batch].firstFile, access.client, access.writes, static_cast<std::uint32_t>(nextAccess_)});
    }
}

void StorageService::handle(const Event& event, Context& context) {
    if (const auto* timer = std::get_if<TimerFired>(&event); timer != nullptr && timer->id >= Store::kFirstForeignTimer) {
        if (timer->id == kStoreAccessTimer) beginAccesses(context);
        if (timer->id == kStoreNewsTimer) wakes_ = false;
        return;
    }
    if (const auto* change = std::get_if<NodeChanged>(&event); change != nullptr && change->what == NodeChanged::What::life)
        changeLife(*change, context);
    store_->handle(event, context);
}

void StorageService::changeLife(const NodeChanged& change, Context& context) {
    down_[change.node.index()] = !change.up;
    if (change.up) {
        for (auto [at, last] = orphans_.equal_range(change.node); at != last; ++at)
            tell(at->second, StoreNews::What::broke, change.node);
        orphans_.erase(change.node);
        return;
    }
    for (std::uint32_t request = 0; request < requests_.size(); ++request)
        if (requests_[request].client == change.node) abandon(request, context);
}

void StorageService::settle(Context& context) {
    for (const std::uint32_t request : std::exchange(cancelled_, {}))
        if (requests_[request].client.valid()) abandon(request, context);
    do {
        for (const std::uint32_t request : std::exchange(asked_, {})) begin(request, context);
        store_->settle(context);
    } while (!asked_.empty() && failure_.empty());
    requests_.recycle();
    if (ranges::any_of(ports_, &ServicePort::hasNews) && !std::exchange(wakes_, true))
        context.request(Timer{kStoreNewsTimer, Time::zero()});
}

void StorageService::ask(const Request& request) {
    const std::uint32_t id = requests_.add(request);
    asked_.push_back(id);
    if (request.access != kNoAccess) ++openAccesses_;
    if (request.writes)
        writers_[request.file] = id;
    else if (request.access == kNoAccess)
        readers_[{request.file, request.client}] = id;
}

void StorageService::cancel(std::uint32_t request) {
    requests_[request].unwanted = true;
    cancelled_.push_back(request);
}

void StorageService::begin(std::uint32_t request, Context& context) {
    const Request asked = requests_[request];
    if (!asked.client.valid()) return;
    // What is being read is about to be replaced.
    for (auto reader = readers_.lower_bound({asked.file, NodeId(0)});
         asked.writes && reader != readers_.end() && reader->first.first == asked.file;)
        abandon((reader++)->second, context);
    const bool possible = !down_[asked.client.index()] &&
                          (asked.writes || (store_->state(asked.file) == FileState::readable && !writers_.contains(asked.file)));
    // An impossible access of the scenario is recorded as failed; a coordinator asks again instead.
    if (!possible && asked.access == kNoAccess) return end(request, false, context);
    requests_[request].begun = true;
    const FileChange change = asked.writes ? FileChange::writeBegins : FileChange::readBegins;
    context.note(RecordKind::fileChanged, asked.file, asked.client.value, Record::kNone, static_cast<std::uint16_t>(change));
    if (!possible) return end(request, false, context);
    if (asked.writes) return store_->write({request, asked.file, asked.client}, context);
    store_->read({request, asked.file, asked.client}, context);
}

void StorageService::abandon(std::uint32_t request, Context& context) {
    if (requests_[request].begun) store_->cancel(request, context);
    end(request, false, context);
}

void StorageService::noteTransfer(RecordKind kind, const Request& read, Context& context) const {
    if (read.from.valid())
        context.note(kind, layout_.files[read.file].data.value, read.from.value, read.client.value, kReadFromStore);
}

void StorageService::serving(std::uint32_t request, NodeId from, Context& context) {
    Request& read = requests_[request];
    if (read.access != kNoAccess || read.from == from) return;
    noteTransfer(RecordKind::transferLost, read, context);
    read.from = from;
    noteTransfer(RecordKind::transferBegin, read, context);
}

void StorageService::done(std::uint32_t request, Context& context) { end(request, true, context); }

void StorageService::failed(std::uint32_t request, const Message& why, Context& context) {
    if (failure_.empty()) failure_ = why;
    end(request, false, context);
}

void StorageService::end(std::uint32_t request, bool success, Context& context) {
    const Request over = requests_.take(request);
    FileChange change = over.writes ? FileChange::writeBreaks : FileChange::readBreaks;
    if (success) change = over.writes ? FileChange::written : over.wrong ? FileChange::readWrong : FileChange::read;
    if (over.begun)
        context.note(RecordKind::fileChanged, over.file, over.client.value, Record::kNone, static_cast<std::uint16_t>(change));
    if (over.unwanted) return noteTransfer(RecordKind::transferLost, over, context);
    if (over.writes) writers_.erase(over.file);
    if (over.access != kNoAccess) {
        --openAccesses_;
        const FileBatch& batch = layout_.batches[layout_.files[over.file].batch];
        if (over.file + 1 < batch.firstFile + batch.count && !down_[over.client.index()])
            ask({over.file + 1, over.client, over.writes, over.access});
        return;
    }
    if (over.writes) return tell(over.file, success ? StoreNews::What::changed : StoreNews::What::unwritten);
    readers_.erase({over.file, over.client});
    if (success && over.wrong) noteTransfer(RecordKind::transferCorrupted, over, context);
    noteTransfer(success ? RecordKind::transferEnd : RecordKind::transferLost, over, context);
    if (success) {
        ++reads_;
        readBytes_ += layout_.files[over.file].bytes;
        tell(over.file, StoreNews::What::arrived, over.client, over.wrong);
    } else if (down_[over.client.index()]) {
        orphans_.emplace(over.client, over.file);
    } else {
        tell(over.file, StoreNews::What::broke, over.client);
    }
}

std::size_t StorageService::portOf(DataId data) const {
    return ranges::upper_bound(ports_, data.value, {}, &ServicePort::firstData_) - ports_.begin() - 1;
}

void StorageService::tell(std::uint32_t file, StoreNews::What what, NodeId node, bool wrong) {
    const DataId data = layout_.files[file].data;
    if (!data.valid()) return;
    ServicePort& port = ports_[portOf(data)];
    port.news_.push_back({what, DataId(data.value - port.firstData_), node, wrong});
}

bool StorageService::finished() const {
    return !failure_.empty() || (writers_.empty() && openAccesses_ == 0 && nextAccess_ == layout_.accesses.size() && !wakes_);
}

Message StorageService::failure() const {
    if (finished()) return failure_;
    const Message what =
        writers_.empty() ? Message("a read") : Message("the write of file %1", {layout_.fileName(writers_.begin()->first)});
    return Message("%1 never ends%2", {what, store_->trouble().empty() ? Message() : Message(": %1", {store_->trouble()})});
}

}  // namespace loom

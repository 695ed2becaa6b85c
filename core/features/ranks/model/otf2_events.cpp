#include "core/features/ranks/model/otf2_events.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

using Otf2Kind = Otf2Call::Kind;

constexpr std::uint64_t kRequestOfSendrecv = UINT64_MAX - 1;

// Creating a communicator counts as a barrier on its parent. Freeing one, and calls on windows and files, do not.
std::optional<std::pair<CollectiveKind, Otf2Call::Sizes>> collectiveOfOtf2(OTF2_CollectiveOp operation) {
    using enum CollectiveKind;
    using enum Otf2Call::Sizes;
    // In the order of OTF2_CollectiveOp.
    constexpr std::pair<CollectiveKind, Otf2Call::Sizes> kAll[]{
        {barrier, even},   {broadcast, even},     {gather, even},   {gather, uneven},   {scatter, even},       {scatter, uneven},
        {allGather, even}, {allGather, uneven},   {allToAll, even}, {allToAll, uneven}, {allToAll, uneven},    {allReduce, even},
        {reduce, even},    {reduceScatter, even}, {scan, even},     {scan, exclusive},  {reduceScatter, even}, {barrier, even}};
    static_assert(std::size(kAll) == OTF2_COLLECTIVE_OP_CREATE_HANDLE + 1);
    return operation < std::size(kAll) ? std::optional(kAll[operation]) : std::nullopt;
}

// All time counts as computing, except inside calls that communicate, wait or probe.
class Otf2EventFold {
public:
    explicit Otf2EventFold(const Otf2Dictionary& dictionary) : dictionary_(dictionary) {}

    void enter(OTF2_TimeStamp time, OTF2_RegionRef region) {
        see(time);
        const auto found = dictionary_.mpiRegions.find(region);
        if (found == dictionary_.mpiRegions.end() || depth_++ > 0) return;
        call_ = found->second;
        entered_ = time;
        const auto isOneOf = [&](std::initializer_list<std::string_view> names) {
            return ranges::any_of(names, [&](std::string_view name) { return call_.starts_with(name); });
        };
        if (isOneOf({"MPI_Wait", "MPI_Test", "MPI_Probe", "MPI_Mprobe"})) stopComputing(time);
        if (isOneOf({"MPI_Put", "MPI_Get_acc", "MPI_Accumulate", "MPI_Win_"})) rank_.hasOneSidedCalls = true;
        if (call_ != "MPI_Finalize") return;
        stopComputing(time);
        finalized_ = true;
    }

    void leave(OTF2_TimeStamp time, OTF2_RegionRef region) {
        see(time);
        if (!dictionary_.mpiRegions.contains(region) || depth_ == 0 || --depth_ > 0) return;
        if (std::exchange(sendrecvIsOpen_, false)) add({.kind = Otf2Kind::wait, .request = kRequestOfSendrecv});
        if (dictionary_.isOfEzTrace && call_.starts_with("MPI_Wait")) endUnnamedRequests();
        if ((call_ == "MPI_Init" || call_ == "MPI_Init_thread") && !finalized_) {
            rank_ = {{}, time, time};
            begun_.clear();
            computingSince_ = time;
        }
        if (!computingSince_) computingSince_ = time;
        call_ = {};
    }

    void beginCollective(OTF2_TimeStamp time) {
        see(time);
        stopComputing(depth_ > 0 ? entered_ : time);
    }

    void send(OTF2_TimeStamp time, Otf2Call call) {
        if (call_ == "MPI_Ssend" || call_ == "MPI_Issend") call.mode = SendMode::synchronous;
        if (call_ == "MPI_Bsend" || call_ == "MPI_Ibsend") call.mode = SendMode::buffered;
        if (call_.starts_with("MPI_Sendrecv") && !std::exchange(sendrecvIsOpen_, true)) call.request = kRequestOfSendrecv;
        communicate(time, call);
    }

    void beginReceive(OTF2_TimeStamp time, std::uint64_t request) {
        communicate(time, {.kind = dictionary_.isOfEzTrace ? Otf2Kind::unnamedReceive : Otf2Kind::dropped, .request = request});
    }

    void communicate(OTF2_TimeStamp time, const Otf2Call& call) {
        beginCollective(time);
        if (call.request != Otf2Call::kBlocking && call.kind != Otf2Kind::wait && !finalized_)
            begun_[call.request] = rank_.calls.size();
        add(call);
        if (depth_ == 0) computingSince_ = time;
    }

    // The details of a receive or a collective arrive with its completion; until then it is marked as dropped.
    void complete(OTF2_TimeStamp time, std::uint64_t request, const std::optional<Otf2Call>& was) {
        const auto begun = begun_.extract(request);
        if (begun.empty()) return;
        if (was) rank_.calls[begun.mapped()] = *was;
        communicate(time, {.kind = Otf2Kind::wait, .request = request});
    }

    Otf2Rank finish() {
        stopComputing(rank_.end);
        return std::move(rank_);
    }
    [[nodiscard]] std::size_t calls() const { return rank_.calls.size(); }

private:
    void see(OTF2_TimeStamp time) {
        if (!rank_.begin) rank_.begin = computingSince_ = time;
        if (!finalized_) rank_.end = std::max(rank_.end, time);
    }

    // EZTrace 2.0 says neither which request a wait ends nor what was received. Once there were as many waits as requests, all
    // have ended.
    void endUnnamedRequests() {
        if (call_ != "MPI_Waitall" && ++unnamedWaits_ < begun_.size()) return;
        unnamedWaits_ = 0;
        begun_.clear();
        add({.kind = Otf2Kind::waitAll});
    }

    void stopComputing(OTF2_TimeStamp time) {
        const OTF2_TimeStamp since = std::exchange(computingSince_, std::nullopt).value_or(time);
        if (time > since) add({.amount = static_cast<double>(time - since) / dictionary_.ticksPerSecond});
    }

    void add(const Otf2Call& call) {
        if (!finalized_) rank_.calls.push_back(call);
    }

    const Otf2Dictionary& dictionary_;
    Otf2Rank rank_;
    std::map<std::uint64_t, std::size_t> begun_;  // each open request's index among the calls
    std::uint64_t depth_ = 0;                     // nesting depth of MPI functions
    std::string_view call_;                       // the outermost MPI function being called
    OTF2_TimeStamp entered_ = 0;
    std::size_t unnamedWaits_ = 0;
    std::optional<OTF2_TimeStamp> computingSince_;
    bool sendrecvIsOpen_ = false, finalized_ = false;
};

// Adapts a handler, which takes the fold, the time and the event's own fields, to a libotf2 callback.
template <auto kHandler, class... Own>
OTF2_CallbackCode onOtf2Event(OTF2_LocationRef, OTF2_TimeStamp time, std::uint64_t, void* fold, OTF2_AttributeList*, Own... own) {
    std::invoke(kHandler, *static_cast<Otf2EventFold*>(fold), time, own...);
    return OTF2_CALLBACK_SUCCESS;
}

void onOtf2Isend(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint32_t to, OTF2_CommRef communicator, std::uint32_t tag,
                 std::uint64_t bytes, std::uint64_t request) {
    fold.send(time, {.kind = Otf2Kind::send,
                     .communicator = communicator,
                     .peer = to,
                     .tag = tag,
                     .request = request,
                     .amount = static_cast<double>(bytes)});
}

void onOtf2Send(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint32_t to, OTF2_CommRef communicator, std::uint32_t tag,
                std::uint64_t bytes) {
    onOtf2Isend(fold, time, to, communicator, tag, bytes, Otf2Call::kBlocking);
}

void onOtf2Receive(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint32_t from, OTF2_CommRef communicator, std::uint32_t tag,
                   std::uint64_t) {
    fold.communicate(time, {.kind = Otf2Kind::receive, .communicator = communicator, .peer = from, .tag = tag});
}

void onOtf2CollectiveRequest(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint64_t request) {
    fold.communicate(time, {.kind = Otf2Kind::dropped, .request = request});
}

void onOtf2IsendComplete(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint64_t request) { fold.complete(time, request, {}); }

void onOtf2Cancelled(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint64_t request) {
    fold.complete(time, request, Otf2Call{Otf2Kind::dropped});
}

void onOtf2IreceiveComplete(Otf2EventFold& fold, OTF2_TimeStamp time, std::uint32_t from, OTF2_CommRef communicator,
                            std::uint32_t tag, std::uint64_t, std::uint64_t request) {
    fold.complete(
        time, request,
        Otf2Call{.kind = Otf2Kind::receive, .communicator = communicator, .peer = from, .tag = tag, .request = request});
}

void onOtf2CollectiveComplete(Otf2EventFold& fold, OTF2_TimeStamp time, OTF2_CollectiveOp operation, OTF2_CommRef communicator,
                              std::uint32_t root, std::uint64_t sent, std::uint64_t received, std::uint64_t request) {
    Otf2Call call{.kind = Otf2Kind::dropped,
                  .communicator = communicator,
                  .peer = root,
                  .request = request,
                  .amount = static_cast<double>(sent),
                  .received = static_cast<double>(received)};
    if (const auto known = collectiveOfOtf2(operation)) {
        call.kind = Otf2Kind::collective;
        std::tie(call.collective, call.sizes) = *known;
    }
    request == Otf2Call::kBlocking ? fold.communicate(time, call) : fold.complete(time, request, call);
}

void onOtf2CollectiveEnd(Otf2EventFold& fold, OTF2_TimeStamp time, OTF2_CollectiveOp operation, OTF2_CommRef communicator,
                         std::uint32_t root, std::uint64_t sent, std::uint64_t received) {
    onOtf2CollectiveComplete(fold, time, operation, communicator, root, sent, received, Otf2Call::kBlocking);
}

}  // namespace

Status otf2Status(OTF2_ErrorCode code) {
    if (code == OTF2_SUCCESS) return Done{};
    return failure("the OTF2 library cannot read it: %1", {OTF2_Error_GetDescription(code)});
}

Result<Otf2Rank> readOtf2Events(OTF2_Reader* reader, OTF2_EvtReader* events, const Otf2Dictionary& dictionary,
                                std::size_t maxCalls) {
    const std::unique_ptr<OTF2_EvtReaderCallbacks, void (*)(OTF2_EvtReaderCallbacks*)> owned(OTF2_EvtReaderCallbacks_New(),
                                                                                             OTF2_EvtReaderCallbacks_Delete);
    OTF2_EvtReaderCallbacks* callbacks = owned.get();
    OTF2_EvtReaderCallbacks_SetEnterCallback(callbacks, onOtf2Event<&Otf2EventFold::enter>);
    OTF2_EvtReaderCallbacks_SetLeaveCallback(callbacks, onOtf2Event<&Otf2EventFold::leave>);
    OTF2_EvtReaderCallbacks_SetMpiSendCallback(callbacks, onOtf2Event<onOtf2Send>);
    OTF2_EvtReaderCallbacks_SetMpiIsendCallback(callbacks, onOtf2Event<onOtf2Isend>);
    OTF2_EvtReaderCallbacks_SetMpiIsendCompleteCallback(callbacks, onOtf2Event<onOtf2IsendComplete>);
    OTF2_EvtReaderCallbacks_SetMpiRecvCallback(callbacks, onOtf2Event<onOtf2Receive>);
    OTF2_EvtReaderCallbacks_SetMpiIrecvRequestCallback(callbacks, onOtf2Event<&Otf2EventFold::beginReceive>);
    OTF2_EvtReaderCallbacks_SetMpiIrecvCallback(callbacks, onOtf2Event<onOtf2IreceiveComplete>);
    OTF2_EvtReaderCallbacks_SetMpiRequestCancelledCallback(callbacks, onOtf2Event<onOtf2Cancelled>);
    OTF2_EvtReaderCallbacks_SetMpiCollectiveBeginCallback(callbacks, onOtf2Event<&Otf2EventFold::beginCollective>);
    OTF2_EvtReaderCallbacks_SetMpiCollectiveEndCallback(callbacks, onOtf2Event<onOtf2CollectiveEnd>);
    OTF2_EvtReaderCallbacks_SetNonBlockingCollectiveRequestCallback(callbacks, onOtf2Event<onOtf2CollectiveRequest>);
    OTF2_EvtReaderCallbacks_SetNonBlockingCollectiveCompleteCallback(callbacks, onOtf2Event<onOtf2CollectiveComplete>);
    Otf2EventFold fold(dictionary);
    Status status = otf2Status(OTF2_Reader_RegisterEvtCallbacks(reader, events, callbacks, &fold));
    constexpr std::uint64_t kBatch = 100'000;
    for (std::uint64_t read = kBatch; status && read == kBatch;) {
        status = otf2Status(OTF2_Reader_ReadLocalEvents(reader, events, kBatch, &read));
        if (fold.calls() > maxCalls) status = failure("the trace has more calls than can be replayed; record a shorter run");
    }
    if (!status) return status.error();
    return fold.finish();
}

}  // namespace loom

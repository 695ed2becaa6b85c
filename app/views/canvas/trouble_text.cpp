#include "app/views/canvas/trouble_text.h"

#include "app/common/picture/trouble_words.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/features/storage/storage_state.h"

namespace loom {

QString TroubleText::word(Trouble trouble) { return messageText(troubleName(trouble)); }

QStringList TroubleText::of(const ViewState& state, NodeId node) {
    return messageTexts(troublesOf(state.failures(), node, state.cursor()));
}

QString TroubleText::blockCounts(std::uint32_t underReplicated, std::uint32_t missing, std::uint32_t lost) {
    return listed(messageTexts(blockTroubles(underReplicated, missing, lost)));
}

QString TroubleText::blocks(const ViewState& state) {
    const StorageState* now = state.failures().blocksAfter(state.replay()->position());
    return now == nullptr ? QString() : blockCounts(now->underReplicated(), now->missing(), now->lost());
}

QString TroubleText::blocksOn(const ViewState& state, NodeId node) {
    const StorageState* now = state.failures().blocksAfter(state.replay()->position());
    if (now == nullptr) return {};
    QStringList parts{tr("%Ln block(s)", nullptr, static_cast<int>(now->copiesOn(node))),
                      quantityText(now->bytesOn(node), Dimension::bytes)};
    if (now->standing(node) == NodeStanding::silent) parts << tr("the name server has not missed its heartbeats yet");
    if (now->standing(node) == NodeStanding::stale) parts << tr("marked stale by the name server");
    if (now->standing(node) == NodeStanding::dead) parts << tr("marked dead by the name server");
    if (now->nameServer() == node) parts << tr("it is the name server");
    return listed(parts);
}

}  // namespace loom

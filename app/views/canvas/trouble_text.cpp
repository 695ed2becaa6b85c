#include "app/views/canvas/trouble_text.h"

#include "app/common/picture/trouble_words.h"
#include "app/state/view_extensions.h"
#include "app/text/marks.h"
#include "app/text/text.h"

namespace loom {

QString TroubleText::word(Trouble trouble) { return messageText(troubleName(trouble)); }

QStringList TroubleText::of(const ViewState& state, NodeId node) {
    return messageTexts(troublesOf(state.failures(), node, state.cursor()));
}

QString TroubleText::blocks(const ViewState& state) {
    const StoreHistory* store = state.failures().store();
    return store == nullptr ? QString() : listed(messageTexts(store->troublesAfter(state.replay()->position())));
}

QString TroubleText::blocksOn(const ViewState& state, NodeId node) {
    return firstAnswer(viewExtensions(), &ViewExtensions::describeHoldings, state, node);
}

}  // namespace loom

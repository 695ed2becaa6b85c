#include "app/common/picture/trouble_words.h"

#include <array>

namespace loom {

Message troubleName(Trouble trouble) {
    static constexpr std::array kNames{
        Text("not detected yet"), Text("paused"),           Text("wrongly suspected"),    Text("cut off"),   Text("disk failed"),
        Text("link cut"),         Text("name server down"), Text("circuit breaker open"), Text("data lost"), Text("task dropped"),
        Text("wrong result"),     Text("alert pending"),    Text("alert firing")};
    static_assert(kNames.size() == static_cast<std::size_t>(Trouble::alertFiring) + 1);
    return kNames[static_cast<std::size_t>(trouble)];
}

Messages troublesOf(const FailureHistory& history, NodeId node, Time time) {
    Messages words;
    for (const Trouble trouble : {Trouble::unnoticed, Trouble::paused, Trouble::suspected, Trouble::cutOff, Trouble::diskDown})
        if (history.at(trouble, node.value, time) != nullptr) words.push_back(troubleName(trouble));
    return words;
}

}  // namespace loom

// The one table of views. Rooms, page switches, fold bars, the View menu, Ctrl+K, exports and --view are made from it.
#pragma once

#include <array>
#include <cstdint>
#include <span>

#include <QString>

namespace loom {

enum class Room : std::uint8_t { start, build, watch, answers, plan };
inline constexpr std::array kRooms{Room::start, Room::build, Room::watch, Room::answers, Room::plan};

enum class ViewKind : std::uint8_t {
    page,    // fills its room
    figure,  // part of a page; a VectorPaintable that can be exported
    panel,   // any other part of a page
};

struct ViewInfo {
    const char* key;      // stable: settings and command lines hold it
    const char* english;  // of the title
    ViewKind kind;
    Room room = Room::start;  // pages only

    [[nodiscard]] QString title() const;
};

// Every page is followed by its parts.
std::span<const ViewInfo> viewTable();
// Null for an unknown key.
const ViewInfo* findView(const QString& key);
// The page that holds `view`, which is a row of the table; a page holds itself.
const ViewInfo& pageOf(const ViewInfo& view);
QString roomTitle(Room room);

}  // namespace loom

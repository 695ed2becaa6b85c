// Tasks or nodes on the clipboard. Other programs get their names as text.
#pragma once

#include <utility>

#include <QMimeData>

#include "app/features/editor/drawing/draft.h"

namespace loom {

struct CopiedParts {
    DraftPtr from{};
    NamedParts parts{};  // without connections: those among the vertices go with them

    [[nodiscard]] bool areTasks() const { return from->items.front().kind == DraftKind::task; }
    // Around the boxes that show only one of the parts.
    [[nodiscard]] QRectF bounds() const {
        QRectF all;
        for (const std::uint32_t item : from->itemsNamed(parts))
            if (const std::size_t box = from->items[item].box; box != kNoBox) all |= from->diagram.boxes[box].rect;
        return all;
    }
};

class CopiedPartsData : public QMimeData {
public:
    explicit CopiedPartsData(CopiedParts what) : copied(std::move(what)) {}
    const CopiedParts copied;
};

}  // namespace loom

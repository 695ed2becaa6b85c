// What can be written now: views as pictures, tables, and what the exporters take of the run, the workload and the platform.
#pragma once

#include <QAbstractItemModel>
#include <QList>
#include <QPointer>
#include <QString>
#include <QWidget>

#include "core/files/export/exporter.h"

namespace loom {

class PageStack;
class Studio;
struct ViewInfo;

enum class ExportGroup { figures, run, tables, workload, platform, screenshots };

struct ExportItem {
    ExportGroup group = ExportGroup::figures;
    QString key;  // not translated: "picture/timeline", "table/logTable", "chrome"
    QString title;
    const ViewInfo* view = nullptr;  // the figure, or what must be in sight for the widget to be up to date
    QPointer<QWidget> widget{};      // of a table its view or canvas; what a screenshot shows
    const Exporter* exporter = nullptr;
    QString missing{};  // why the exporter or the figure has nothing to write

    // Null for all but tables.
    [[nodiscard]] QAbstractItemModel* model() const;
    // Why there is nothing to write now; empty: there is.
    [[nodiscard]] QString whyMissing() const;
};

// In the order of the groups: the figures that the menus list, and the tables that pages have made so far.
QList<ExportItem> exportItems(Studio& studio, PageStack& rooms, const ViewInfo& firstPage);
// The figure of the page in sight that has the focus, else the first in sight; null where there is none.
const ViewInfo* figureAtHand(PageStack& rooms);
// The key of the table that has the focus, else of that figure; empty where there is neither.
QString exportAtHand(PageStack& rooms);
QString exportGroupName(ExportGroup group);

// What an exporter takes: the run on show or, of a workload or a platform, the document. Empty when it is not there.
ExportSource exportSourceFor(Studio& studio, ExportSubject subject);

}  // namespace loom

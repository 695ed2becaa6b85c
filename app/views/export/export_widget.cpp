#include "app/views/export/export_widget.h"

#include <QCoreApplication>
#include <QPainter>
#include <QWidget>

#include "app/style/theme.h"
#include "app/views/canvas/vector_paintable.h"
#include "app/text/text.h"
#include "core/base/file.h"

namespace loom {

namespace {

Status writeWidget(QWidget* widget, const QString& path) {
    const PictureFormat format = pictureFormatOf(path).value_or(PictureFormat::png);
    const Result<FigurePage> sheet = recordWidget(widget, format, widget->devicePixelRatioF());
    if (!sheet) return sheet.error();
    const Result<std::string> content = encodeFigure(*sheet, format, nullptr);
    if (!content) return content.error();
    return writeFileAtomically(path.toStdString(), *content);
}

}  // namespace

Result<FigurePage> recordWidget(QWidget* widget, PictureFormat format, double scale) {
    constexpr double kPixelsAnInch = 96;
    if (widget->size().isEmpty()) return failure("cannot be written: the picture is empty");
    const auto paint = [&](QPainter& painter) {
        // A view without a background of its own stands on the window's.
        painter.fillRect(widget->rect(), Theme::instance().colors().window);
        if (format == PictureFormat::png && scale == widget->devicePixelRatioF()) painter.drawPixmap(widget->rect(), widget->grab());
        else if (auto* figure = dynamic_cast<VectorPaintable*>(widget)) figure->paintVector(painter, widget->rect());
        else widget->render(&painter);
    };
    return FigurePage{.recording = recordPainting(widget->size(), paint),
                 .size = widget->size(),
                 .inches = widget->width() / kPixelsAnInch,
                 .pixels = qRound(widget->width() * scale),
                 .title = widget->accessibleName(),
                 .creator = "Clusterloom " + QCoreApplication::applicationVersion()};
}

bool exportWidget(QWidget* widget, const QString& path, QString* error) {
    const Status saved = writeWidget(widget, path);
    if (!saved && error != nullptr) *error = errorText(saved.error().in(path.toStdString()));
    return saved.ok();
}

}  // namespace loom

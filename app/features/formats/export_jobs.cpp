#include "app/features/formats/export_jobs.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>

#include "app/views/save/file_jobs.h"
#include "core/base/function.h"

namespace loom {

namespace {

JobResult fillClipboard(const Function<void(QMimeData&)>& fill) {
    QMetaObject::invokeMethod(qApp, [fill] {
        auto* data = new QMimeData;
        fill(*data);
        QGuiApplication::clipboard()->setMimeData(data);
    });
    return Messages();
}

}  // namespace

Exports::Write figureJob(FigurePage paper, PictureFormat format, std::vector<FigureInput> inputs) {
    return [picture = std::move(paper), format, beside = std::move(inputs)](const std::string& path,
                                                                            Progress& progress) -> JobResult {
        const Result<std::string> content = encodeFigure(picture, format, &progress);
        if (!content) return content.error();
        for (const FigureInput& input : beside)
            if (const Status written = input.write(input.path.toStdString()); !written) return written.error();
        return writeContent(path, content);
    };
}

Exports::Write figureCopyJob(FigurePage paper) {
    return [picture = std::move(paper)](const std::string&, Progress& progress) -> JobResult {
        const Result<QImage> image = renderFigure(picture, picture.pixels, &progress);
        if (!image) return image.error();
        // Encoded here, or the GUI thread would do it when another program pastes.
        const Result<std::string> png = encodeFigure(picture, PictureFormat::png, &progress),
                                  svg = encodeFigure(picture, PictureFormat::svg, &progress);
        if (!png || !svg) return (png ? svg : png).error();
        return fillClipboard([image, png, svg](QMimeData& data) {
            data.setImageData(*image);
            data.setData("image/png", QByteArray::fromStdString(*png));
            data.setData("image/svg+xml", QByteArray::fromStdString(*svg));
        });
    };
}

Exports::Write tableCopyJob(TableSnapshot table, TableFormat format) {
    return [cells = std::move(table), format](const std::string&, Progress& progress) -> JobResult {
        const Result<std::string> text = tableText(cells, format, progress);
        if (!text) return text.error();
        return fillClipboard([copied = QString::fromStdString(*text)](QMimeData& data) { data.setText(copied); });
    };
}

}  // namespace loom

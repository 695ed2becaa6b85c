#include "app/features/formats/figure_order.h"

#include <QCommandLineParser>
#include <QDir>
#include <QRegularExpression>

#include "app/common/desktop_options.h"
#include "app/frame/view_table.h"
#include "app/text/text.h"
#include "app/views/export/figure_page.h"
#include "core/base/units.h"
#include "core/io/text/shell_text.h"

namespace loom {

namespace {

QString exactSeconds(Time time) { return toQString(exactNumber(time.seconds())); }

Error badOption(const QCommandLineParser& parser, const QString& name, const QString& expected) {
    return failureOf(QStringLiteral("--%1: expected %2, got '%3'").arg(name, expected, parser.value(name)));
}

std::optional<Time> momentIn(const QString& text) {
    const Result<double> seconds = parseQuantity(text.toStdString(), Dimension::time);
    return seconds && !Time::fromSeconds(*seconds).isNever() ? std::optional(Time::fromSeconds(*seconds)) : std::nullopt;
}

Status readStyle(const QCommandLineParser& parser, FigureStyle& style) {
    for (const std::string name : {"width", "height"}) {
        if (!parser.isSet(toQString(name))) continue;
        const Result<FigureLength> length = parseFigureLength(parser.value(toQString(name)));
        if (!length) return failure("--%1: %2", {name, length.error().message()});
        (name == "width" ? style.width : style.height.emplace()) = *length;
    }
    if (parser.isSet("dpi")) style.dpi = parser.value("dpi").toInt();
    if (style.dpi < FigureStyle::kLeastDpi || style.dpi > FigureStyle::kMaxDpi) return badOption(parser, "dpi", "72 to 1200");
    style.textSize = parser.value("text-size").remove("pt").toDouble();
    if (parser.isSet("text-size") && !(style.textSize >= FigureStyle::kLeastText && style.textSize <= FigureStyle::kMaxTextSize))
        return badOption(parser, "text-size", "4 to 72 points");
    if (parser.isSet("caption")) style.caption = parser.value("caption");
    style.dark = parser.isSet("dark");
    style.showsCommand = parser.isSet("show-command");
    return Done{};
}

Status readScene(const QCommandLineParser& parser, FigureOrder& order) {
    order.at = momentIn(parser.value("at"));
    if (parser.isSet("at") && !order.at) return badOption(parser, "at", "a moment such as 12.5");
    if (parser.isSet("range")) {
        const auto begin = momentIn(parser.value("range").section("..", 0, 0)),
                   end = momentIn(parser.value("range").section("..", 1));
        if (!begin || !end || *end <= *begin) return badOption(parser, "range", "BEGIN..END such as 10..30");
        order.range = {*begin, *end};
    }
    order.frames = parser.value("frames").toInt();
    if (parser.isSet("frames") && (order.frames < 2 || order.frames > 10'000)) return badOption(parser, "frames", "2 to 10000");
    if (order.frames > 0 && order.at) return failureOf("--at does not go with --frames; --range chooses their times");
    order.colouring = parser.value("color-by");
    if (parser.isSet("color-by") && !colouringNames().contains(order.colouring))
        return badOption(parser, "color-by", "one of " + colouringNames().join(", "));
    if (parser.isSet("baseline")) order.baseline = parser.value("baseline") == "none" ? QString() : parser.value("baseline");
    static const QRegularExpression savedRun(R"(^(.*?\.loom)(?:=(.*))?$)");
    for (const QString& pane : parser.values("compare")) {
        const QRegularExpressionMatch run = savedRun.match(pane);
        order.panes << (run.hasMatch() ? FigurePane{run.captured(2), run.captured(1)} : FigurePane{pane});
    }
    if (order.panes.size() == 1 || order.panes.size() > qsizetype{FigureOrder::kMostPanes} ||
        (!order.panes.isEmpty() && !order.key.startsWith("compare")))
        return failure("--compare is given 2 to %1 times, with --figure compare", {FigureOrder::kMostPanes});
    for (const QString& option : parser.values("set")) order.options[option.section('=', 0, 0)] = option.section('=', 1);
    return Done{};
}

}  // namespace

double FigureLength::inches() const {
    static const QMap<QString, double> anInch{{"mm", 25.4}, {"cm", 2.54}, {"in", 1}, {"pt", 72}, {"px", 96}};
    return value / anInch.value(unit, 1);
}

QString FigureLength::text() const { return toQString(exactNumber(value)) + unit; }

Result<FigureLength> parseFigureLength(const QString& text) {
    static const QRegularExpression form(R"(^\s*([0-9.]+)\s*(mm|cm|in|pt|px)\s*$)");
    const QRegularExpressionMatch parts = form.match(text.normalized(QString::NormalizationForm_KC).toLower());
    const FigureLength length{parts.captured(1).toDouble(), parts.captured(2)};
    if (length.inches() >= 20 / 25.4 && length.inches() <= 2000 / 25.4) return length;
    return failure(Message::verbatim(
        QCoreApplication::translate("Export", "'%1' is not a length from 20 mm to 2000 mm, such as 85 mm, 3.3 in or 1920 px")
            .arg(text)
            .toStdString()));
}

QStringList colouringNames() { return {"state", "kind", "node", "workload", "user", "queue", "wait"}; }

QString commandOf(const FigureOrder& order) {
    const QDir folder = QFileInfo(order.output).absoluteDir();
    const auto named = [&](const QString& file) {
        const QString name = folder.relativeFilePath(QFileInfo(file).absoluteFilePath());
        return name.startsWith('-') ? "./" + name : name;
    };
    const FigureStyle& style = order.style;
    QStringList words{"clusterloom-gui"};
    if (!order.input.isEmpty()) words << named(order.input);
    words << "--figure" << order.key << "--out" << named(order.output) << "--width" << style.width.text();
    if (style.height) words << "--height" << style.height->text();
    if (style.dpi != FigureStyle::kUsualDpi) words << "--dpi" << QString::number(style.dpi);
    if (style.textSize > 0) words << "--text-size" << QString::number(style.textSize);
    if (order.at) words << "--at" << exactSeconds(*order.at);
    if (order.range) words << "--range" << exactSeconds(order.range->begin) + ".." + exactSeconds(order.range->end);
    if (!order.colouring.isEmpty()) words << "--color-by" << order.colouring;
    if (order.baseline) words << "--baseline" << (order.baseline->isEmpty() ? "none" : named(*order.baseline));
    for (const FigurePane& pane : order.panes)
        words << "--compare"
              << (pane.file.isEmpty() ? pane.name : named(pane.file) + (pane.name.isEmpty() ? QString() : '=' + pane.name));
    for (const auto& [name, value] : order.options.asKeyValueRange()) words << "--set" << name + '=' + value;
    if (!order.language.isEmpty()) words << "--lang" << order.language;
    if (!order.font.isEmpty()) words << "--font" << order.font;
    if (style.dark) words << "--dark";
    if (style.showsCommand) words << "--show-command";
    if (style.caption) words << "--caption" << *style.caption;
    for (QString& word : words) word = toQString(shellWord(word.toStdString()));
    return words.join(' ');
}

Status checkFigureOptions(const QCommandLineParser& parser) {
    if (parser.isSet("figure")) {
        for (const std::string name : {"screenshot", "size", "select", "network", "view"})
            if (parser.isSet(toQString(name))) return failure("--%1 does not go with --figure", {name});
        return Done{};
    }
    for (bool ofFigures = false; const DesktopOption& option : kDesktopOptions) {
        if (ofFigures && parser.isSet(option.name)) return failure("--%1 needs --figure", {option.name});
        ofFigures = ofFigures || option.name == QLatin1String("figure");
    }
    return Done{};
}

Result<FigureOrder> readFigureOrder(const QCommandLineParser& parser) {
    FigureOrder order{parser.positionalArguments().value(0), parser.value("out"), parser.value("figure")};
    QStringList figures;
    for (const ViewInfo& view : viewTable())
        if (view.kind == ViewKind::figure) figures << view.key;
    if (!figures.contains(order.key)) return badOption(parser, "figure", "one of " + figures.join(", "));
    if (!pictureFormatOf(order.output)) return badOption(parser, "out", "a file ending in .pdf, .svg or .png");
    order.language = parser.value("lang");
    order.font = parser.value("font");
    if (const Status read = readStyle(parser, order.style); !read) return read.error();
    if (const Status read = readScene(parser, order); !read) return read.error();
    return order;
}

}  // namespace loom

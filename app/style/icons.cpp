#include "app/style/icons.h"

#include <QFile>
#include <QIconEngine>
#include <QPainter>
#include <QPixmap>
#include <QPixmapCache>
#include <QSvgRenderer>

#include "app/style/theme.h"

namespace loom {

namespace {

QPixmap render(const QByteArray& svg, const QColor& colour, int pixels) {
    QByteArray coloured = svg;
    coloured.replace("currentColor", colour.name().toLatin1());
    QSvgRenderer renderer(coloured);
    QPixmap pixmap(pixels, pixels);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    renderer.render(&painter);
    return pixmap;
}

QByteArray readIcon(const QString& name) {
    QFile file(QStringLiteral(":/icons/%1.svg").arg(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// Takes its colour from the theme each time it is drawn.
class ThemedIconEngine : public QIconEngine {
public:
    explicit ThemedIconEngine(QString name) : name_(std::move(name)) {}
    [[nodiscard]] QIconEngine* clone() const override { return new ThemedIconEngine(name_); }

    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State) override {
        const ThemeColors& colors = Theme::instance().colors();
        const QColor colour = mode == QIcon::Disabled ? colors.ghost : colors.text;
        const int pixels = std::max(1, std::min(size.width(), size.height()));
        const QString cached = name_ + colour.name() + QString::number(pixels);
        QPixmap drawn;
        if (!QPixmapCache::find(cached, &drawn)) {
            drawn = render(readIcon(name_), colour, pixels);
            QPixmapCache::insert(cached, drawn);
        }
        return drawn;
    }

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State state) override {
        painter->drawPixmap(rect, pixmap(rect.size() * painter->device()->devicePixelRatio(), mode, state));
    }

private:
    QString name_;
};

}  // namespace

QIcon themedIcon(const QString& name) { return QIcon(new ThemedIconEngine(name)); }

QIcon programIcon() {
    const QByteArray svg = readIcon(QStringLiteral("clusterloom"));
    QIcon icon;
    for (int pixels : {16, 32, 64, 128}) icon.addPixmap(render(svg, Qt::black, pixels));
    return icon;
}

}  // namespace loom

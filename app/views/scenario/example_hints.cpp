#include "app/views/scenario/example_hints.h"

#include <QBoxLayout>
#include <QFile>
#include <QLabel>
#include <QLocale>

#include "app/common/markdown/markdown.h"
#include "app/frame/controls.h"
#include "app/session/document/examples.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"

namespace loom {

QStringList exampleHints(const QString& example) {
    QFile readme(":/examples/" + example + (QLocale().language() == QLocale::Chinese ? "/README.zh.md" : "/README.md"));
    if (!readme.open(QIODevice::ReadOnly | QIODevice::Text)) return {};
    QStringList hints;
    for (const QString& paragraph : QString::fromUtf8(readme.readAll()).split("\n\n"))
        if (paragraph.startsWith("**")) hints << toQString(markdownHtml(paragraph.toStdString()));
    return hints;
}

QWidget* makeExampleHints(const Document* document) {
    auto* content = new QWidget;
    auto* row = new QHBoxLayout(content);
    row->setContentsMargins(16, 10, 16, 10);
    row->setSpacing(32);
    for (const int index : {0, 1}) {
        QLabel* label = headingLabel({}, 1.15);
        QFont font = label->font();
        font.setBold(false);
        label->setFont(font);
        label->setTextFormat(Qt::RichText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setAlignment(Qt::AlignTop);
        row->addWidget(label, 1);
        const auto follow = [=] { label->setText(exampleHints(exampleOf(*document)).value(index)); };
        QObject::connect(document, &Document::pathChanged, label, follow,
                         Qt::QueuedConnection);  // the model changes after the path
        follow();
    }
    QScrollArea* area = squeezable(content);
    area->setMaximumHeight(9 * content->fontMetrics().lineSpacing());
    return area;
}

}  // namespace loom

#include "app/views/manual/manual_viewer.h"

#include <QDesktopServices>
#include <QFileInfo>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QScreen>
#include <QTextBrowser>
#include <QToolBar>

#include "app/common/markdown/markdown.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/manual/manual.h"

namespace loom {

// Shows Markdown files. Qt's own import of Markdown gives headings no anchors and ignores style sheets, so pages become HTML.
class ManualBrowser : public QTextBrowser {
public:
    explicit ManualBrowser(const Manual& manual) : manual_(manual) {
        setOpenLinks(false);
        setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);  // so that fitting the pictures cannot change the width again
        document()->setDocumentMargin(kPageMargin);
        connect(this, &QTextBrowser::anchorClicked, this, &ManualBrowser::follow);
        connect(&Theme::instance(), &Theme::changed, this, &QTextBrowser::reload);
    }

    void follow(QUrl url) {
        QString file = url.toLocalFile();
        if (url.isLocalFile() && QFile::exists(file + "/README.md")) file += "/README.md";
        if (!url.isLocalFile() || QFileInfo(file).isDir()) {
            QDesktopServices::openUrl(url);
            return;
        }
        // An anchor exists in one language only, and a translation may link to its original.
        if (!url.hasFragment() && manual_.translated(file) != source().toLocalFile()) file = manual_.translated(file);
        url.setPath(file);
        setSource(url, QTextDocument::HtmlResource);
    }

    void highlight(const QList<QStringList>& queries) {
        QTextCharFormat format;
        format.setBackground(QColor(255, 200, 0, 90));
        QList<ExtraSelection> marks;
        for (const QStringList& phrases : queries)
            for (const QString& phrase : phrases)
                for (QTextCursor at = document()->find(phrase); !at.isNull(); at = document()->find(phrase, at))
                    marks.append({at, format});
        setExtraSelections(marks);
    }

    QVariant loadResource(int type, const QUrl& name) override {
        if (type == QTextDocument::ImageResource) {
            if (!pictures_.contains(name)) pictures_ << name;
            return fitted(name);
        }
        pictures_.clear();
        setExtraSelections({});
        page_ = name;
        const ThemeColors& colors = Theme::instance().colors();
        return QStringLiteral(
                   "<style>a {color: %1} pre {white-space: pre-wrap} pre, th {background: %2} "
                   "table {border-collapse: collapse} td, th {border: 1px solid %3; padding: 4px}</style>")
                   .arg(colors.accent.name(), colors.window.name(), colors.border.name()) +
               htmlOf(name.toLocalFile());
    }

protected:
    void resizeEvent(QResizeEvent* event) override {
        for (const QUrl& name : pictures_) document()->addResource(QTextDocument::ImageResource, name, fitted(name));
        QTextBrowser::resizeEvent(event);
    }

private:
    static constexpr int kPageMargin = 16;

    static QString htmlOf(const QString& path) {
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly)) return ManualViewer::tr("The file %1 is not installed.").arg(path).toHtmlEscaped();
        if (!path.endsWith(".md")) return "<pre>" + QString::fromUtf8(file.readAll()).toHtmlEscaped() + "</pre>";
        const QString html =
            toQString(markdownHtml(file.readAll().toStdString(), MarkdownLinks::all)).replace("\n</code>", "</code>");
        if (const Status built = checkMarkdownIsBuilt(); !built) return errorText(built.error()).toHtmlEscaped() + html;
        const QRegularExpression markup("<[^>]*>|&\\w+;");
        const QRegularExpression heading(path.contains("/glossary.") ? R"((?:<h\d>|<tr>\s*<td>)(.*)</)" : R"(<h\d>(.*)</)");
        QString anchored;
        QStringList anchors;
        qsizetype done = 0;
        for (const QRegularExpressionMatch& match : heading.globalMatch(html)) {
            anchored += html.mid(done, match.capturedStart(1) - done);
            anchored += "<a name=\"" + headingAnchor(match.captured(1).remove(markup), anchors) + "\"></a>";
            done = match.capturedStart(1);
        }
        return anchored + html.mid(done);
    }

    [[nodiscard]] QImage fitted(const QUrl& name) const {
        QImage picture(page_.resolved(name).toLocalFile());
        const int width = viewport()->width() - 2 * kPageMargin - qRound(document()->indentWidth());
        if (picture.width() <= width) return picture;
        picture = picture.scaledToWidth(qRound(width * devicePixelRatioF()), Qt::SmoothTransformation);
        picture.setDevicePixelRatio(devicePixelRatioF());
        return picture;
    }

    const Manual& manual_;
    QUrl page_;  // source() still names the previous page while pictures are loaded
    QList<QUrl> pictures_;
};

ManualViewer::ManualViewer(const Manual& manual, QWidget* parent)
    : QDialog(parent), manual_(manual), query_(new QLineEdit), list_(new QListWidget), browser_(new ManualBrowser(manual)) {
    setObjectName("manualViewer");
    setWindowTitle(tr("Manual"));
    resize(QSize(1180, 820).boundedTo(screen()->availableSize() * 0.92));
    query_->setPlaceholderText(tr("Search the manual"));
    query_->setAccessibleName(query_->placeholderText());
    query_->setClearButtonEnabled(true);
    list_->setAccessibleName(tr("Pages and search results"));
    list_->setWordWrap(true);
    list_->setSpacing(2);
    list_->setAlternatingRowColors(true);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    browser_->setAccessibleName(windowTitle());
    auto* tools = new QToolBar;
    QAction* back = tools->addAction(tr("Back"), QKeySequence::Back, browser_, &QTextBrowser::backward);
    back->setEnabled(false);
    connect(browser_, &QTextBrowser::backwardAvailable, back, &QAction::setEnabled);
    tools->addAction(tr("Index"), this, [this] { goTo("index.md"); });
    tools->addAction(tr("Glossary"), this, [this] { goTo("glossary.md"); });
    addAction(query_->placeholderText(), QKeySequence::Find, this, [this] { query_->setFocus(Qt::ShortcutFocusReason); });
    auto* grid = new QGridLayout(this);
    grid->addWidget(query_, 0, 0);
    grid->addWidget(list_, 1, 0);
    grid->addWidget(tools, 0, 1);
    grid->addWidget(browser_, 1, 1);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 3);
    connect(query_, &QLineEdit::textChanged, this, &ManualViewer::fillList);
    connect(query_, &QLineEdit::returnPressed, this,
            [this] { list_->setCurrentRow((list_->currentRow() + 1) % list_->count()); });
    connect(list_, &QListWidget::itemSelectionChanged, this, [this] {
        if (const QListWidgetItem* item = list_->selectedItems().value(0)) goTo(item->data(Qt::UserRole).toString());
    });
    connect(browser_, &QTextBrowser::anchorClicked, list_, &QListWidget::clearSelection);
    connect(tools, &QToolBar::actionTriggered, list_, &QListWidget::clearSelection);
    fillList();
}

void ManualViewer::showTopic(QWidget* window, const QString& address) {
    auto* viewer = static_cast<ManualViewer*>(window->findChild<QDialog*>("manualViewer"));
    if (viewer == nullptr || &viewer->manual_ != &Manual::installed()) {  // the language may have changed
        delete viewer;
        viewer = new ManualViewer(Manual::installed(), window);
    }
    viewer->show();
    viewer->raise();
    viewer->activateWindow();
    viewer->goTo(address);
}

void ManualViewer::goTo(const QString& address) {
    browser_->follow(QUrl::fromLocalFile(manual_.folder() + u'/').resolved(QUrl(address)));
    browser_->highlight(manual_.expand(query_->text()));
}

void ManualViewer::fillList() {
    constexpr std::size_t kMaxResults = 50;
    list_->clear();
    const auto add = [this](const ManualSection& section) {
        (new QListWidgetItem(section.title, list_))->setData(Qt::UserRole, section.address);
    };
    const auto addCaption = [this](const QString& text) { (new QListWidgetItem(text, list_))->setFlags(Qt::NoItemFlags); };
    if (!query_->text().trimmed().isEmpty()) {
        for (const ManualSection* section : manual_.search(query_->text(), kMaxResults)) add(*section);
        if (list_->count() == 0) addCaption(tr("No results."));
        return;
    }
    for (const auto& [folder, caption] : {std::pair{u"tutorials/", tr("Tutorials")},
                                          {u"how-to/", tr("How-to guides")},
                                          {u"explanations/", tr("Explanations")},
                                          {u"reference/", tr("Reference")}}) {
        addCaption(caption);
        for (const ManualSection& section : manual_.sections())
            if (section.address.startsWith(QStringView(folder)) && !section.address.contains(u'#')) add(section);
    }
}

}  // namespace loom

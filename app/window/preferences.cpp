#include "app/window/preferences.h"

#include <QActionGroup>
#include <QMenu>
#include <QScreen>
#include <QSettings>

#include "app/style/system_motion.h"
#include "app/style/theme.h"
#include "app/text/language.h"
#include "app/window/window_extension.h"

namespace loom {

void Preferences::store(const char* key, const QVariant& value) const {
    if (remember_ == Remember::yes) QSettings().setValue(key, value);
}

void Preferences::setDark(bool dark) {
    Theme::instance().setDark(dark);
    store("dark", dark);
}

void Preferences::setLanguage(const QString& code) {
    if (code == language_) return;
    language_ = code;
    for (WindowExtension* extension : navigator_.extensions()) extension->followLanguage(code);
    navigator_.pages().dropHiddenPages();  // splits the work: the rest follows on the LanguageChange event
    if (!installLanguage(code)) navigator_.say(tr("The translation for %1 is not installed.").arg(languageName(code)));
}

void Preferences::restore() {
    constexpr int kTitleBarHeight = 48;
    navigator_.studio().playback().setAdaptive(remember_ == Remember::no || QSettings().value("adaptiveSpeed", true).toBool());
    if (remember_ == Remember::no) return;
    const QSettings settings;
    QWidget* window = navigator_.window();
    window->restoreGeometry(settings.value("geometry").toByteArray());
    // The screen may be smaller than last time, and the status line's Cancel button must stay visible.
    const QRect available = window->screen()->availableGeometry().adjusted(0, 0, -8, -kTitleBarHeight);
    window->setMinimumSize(window->minimumSize().boundedTo(available.size()));
    const bool fits = window->width() <= available.width() && window->height() <= available.height() &&
                      available.intersects(window->geometry());
    if ((window->windowState() & (Qt::WindowMaximized | Qt::WindowFullScreen)) == 0 && !fits) {
        window->resize(window->size().boundedTo(available.size()));
        window->move(available.topLeft());
    }
    navigator_.pages().setSizes(settings.value("sizes").toMap());
    const QVariant lessMotion = settings.value("lessMotion");
    Theme::instance().setReducedMotion(lessMotion.isValid() ? lessMotion.toBool() : systemAsksForLessMotion());
}

void Preferences::storeSizes() const {
    store("geometry", navigator_.window()->saveGeometry());
    store("sizes", navigator_.pages().sizes());
}

void Preferences::fillMenu(ActionSet& actions, QMenu* menu) {
    QAction* still = actions.add(menu, "lessMotion", tr("Reduce &motion"), {}, [this] {
        Theme& theme = Theme::instance();
        theme.setReducedMotion(!theme.reducedMotion());
        store("lessMotion", theme.reducedMotion());
    });
    still->setCheckable(true);
    connect(menu, &QMenu::aboutToShow, still, [still] { still->setChecked(Theme::instance().reducedMotion()); });
    Playback* playback = &navigator_.studio().playback();
    QAction* adaptive = actions.add(menu, "adaptiveSpeed", tr("&Adaptive playback speed"), {}, [this, playback] {
        playback->setAdaptive(!playback->isAdaptive());
        store("adaptiveSpeed", playback->isAdaptive());
    });
    adaptive->setCheckable(true);
    connect(menu, &QMenu::aboutToShow, adaptive, [adaptive, playback] { adaptive->setChecked(playback->isAdaptive()); });
    QAction* dark = actions.add(
        menu, "dark", tr("&Dark theme"), {QKeySequence("Ctrl+Shift+D")}, [] {}, "theme");
    dark->setCheckable(true);
    dark->setChecked(Theme::instance().isDark());
    connect(dark, &QAction::toggled, this, &Preferences::setDark);
    fillLanguageMenu(actions, menu->addMenu(tr("&Language")));
    fillScaleMenu(actions, menu->addMenu(tr("Interface si&ze")));
    menu->addSeparator();
    actions.add(menu, "fullScreen", tr("F&ull screen"), {Qt::Key_F11},
                [window = navigator_.window()] { window->setWindowState(window->windowState() ^ Qt::WindowFullScreen); });
}

void Preferences::fillLanguageMenu(ActionSet& actions, QMenu* menu) {
    auto* group = new QActionGroup(&actions);
    for (const QString& code : languages()) {
        QAction* action = group->addAction(languageName(code));
        action->setObjectName("language_" + code);
        action->setCheckable(true);
        action->setChecked(code == language_);
        const auto choose = [this, code] {
            setLanguage(code);
            store("language", code);  // without a choice made by hand, the machine's language decides at each start
        };
        // The menu is recreated in the other language, which must wait until its own action has returned.
        connect(action, &QAction::triggered, this, choose, Qt::QueuedConnection);
        menu->addAction(action);
    }
}

void Preferences::fillScaleMenu(ActionSet& actions, QMenu* menu) {
    auto* group = new QActionGroup(&actions);
    const double now = QSettings().value("scale", 1.0).toDouble();
    for (const double scale : {0.8, 1.0, 1.25, 1.5, 2.0}) {
        QAction* action = group->addAction(tr("%1 %").arg(qRound(scale * 100)));
        action->setCheckable(true);
        action->setChecked(remember_ == Remember::yes && scale == now);
        const auto choose = [this, scale] { emit scaleChosen(scale); };
        connect(action, &QAction::triggered, this, choose, Qt::QueuedConnection);
        menu->addAction(action);
    }
}

}  // namespace loom

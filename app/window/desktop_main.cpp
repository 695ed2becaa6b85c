// The desktop's command line: opens the window, or renders it into a picture.
#include "app/window/desktop_main.h"

#include <algorithm>
#include <cassert>
#include <cstdio>
#include <exception>
#include <new>
#include <string_view>
#include <vector>

#include <QApplication>
#include <QCommandLineParser>
#include <QDir>
#include <QException>
#include <QFontDatabase>
#include <QMessageBox>
#include <QProcess>
#include <QSettings>

#include "app/common/desktop_options.h"
#include "app/frame/feature.h"
#include "app/session/engine/open_files.h"
#include "app/session/studio/recovery.h"
#include "app/style/theme.h"
#include "app/text/language.h"
#include "app/text/text.h"
#include "app/window/main_window.h"
#include "app/window/picture.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/schedule/python_files.h"

namespace loom {
namespace {

int fail(const QString& sentence) {
    std::fprintf(stderr, "error: %s\n", sentence.toUtf8().constData());
    return 2;
}

int fail(const Error& error) { return fail(toQString(error.text())); }

// A picture is drawn on Qt's offscreen platform, which remarks on what only a screen would need.
void quietOffscreen(QtMsgType, const QMessageLogContext&, const QString& message) {
    const auto about = [&](const char* word) { return message.contains(QLatin1String(word)); };
    const bool remark = about("propagateSizeHints") || about("raise()") || about("XDG_RUNTIME_DIR");
    if (!remark) std::fprintf(stderr, "%s\n", message.toUtf8().constData());
}

// Fonts that came with the program, for machines without one that has Chinese characters.
void addOwnFonts() {
    const QDir folder(QCoreApplication::applicationDirPath() + QStringLiteral("/../share/clusterloom/fonts"));
    for (const QFileInfo& font : folder.entryInfoList(QDir::Files)) QFontDatabase::addApplicationFont(font.filePath());
}

// Given by the program when it starts itself anew.
QCommandLineOption takeOverOption() {
    QCommandLineOption option(QStringLiteral("take-over"), QStringLiteral("go on with what is kept in FOLDER"), QStringLiteral("FOLDER"));
    option.setFlags(QCommandLineOption::HiddenFromHelp);
    return option;
}

std::vector<const FeatureOptions*> featureOptions() {
    std::vector<const FeatureOptions*> all;
    for (const Feature& feature : features())
        for (const FeatureOptions& options : feature.options) all.push_back(&options);
    return all;
}

// Stops at the first error.
template <class Step, class... Arguments>
Status applyFeatureOptions(Step FeatureOptions::*step, Arguments&... arguments) {
    for (const FeatureOptions* options : featureOptions())
        if (options->*step != nullptr)
            if (Status done = (options->*step)(arguments...); !done) return done;
    return Done{};
}

// Null unless a feature is asked to write a file.
const FeatureOptions* orderedOutput(const QCommandLineParser& parser) {
    for (const FeatureOptions* options : featureOptions())
        if (options->output != nullptr && parser.isSet(options->output)) return options;
    return nullptr;
}

void addDesktopOptions(QCommandLineParser& parser) {
    std::vector<std::string_view> known{"screenshot", "at", "select", "size", "network", "view", "play", "allow", "dark", "lang"};
    for (const FeatureOptions* own : featureOptions()) known.insert(known.end(), own->names.begin(), own->names.end());
    for (const DesktopOption& option : kDesktopOptions) {
        if (ranges::count(known, std::string_view(option.name)) == 0) continue;
        QStringList names{QString::fromLatin1(option.name)};
        if (names[0] == "lang") names << "language";   // as clusterloom spells it
        if (names[0] == "baseline") names << "ghost";  // the name in earlier releases
        parser.addOption({names, QString::fromLatin1(option.help), QString::fromLatin1(option.value)});
    }
}

void addOptions(QCommandLineParser& parser) {
    parser.setApplicationDescription(QStringLiteral("Clusterloom: one scenario, three answers."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("SCENARIO"), QStringLiteral("scenario, workflow or lesson file to open"),
                                 QStringLiteral("[SCENARIO]"));
    addDesktopOptions(parser);
    parser.addOption(takeOverOption());
}

// Empty when the options make sense, else one sentence.
QString readOrder(const QCommandLineParser& parser, PictureOrder& order) {
    order.file = parser.value(QStringLiteral("screenshot"));
    order.select = parser.value(QStringLiteral("select"));
    if (parser.isSet(QStringLiteral("network"))) order.view = QStringLiteral("network");
    if (parser.isSet(QStringLiteral("view"))) {
        order.view = parser.value(QStringLiteral("view"));
        QStringList known;
        for (const ViewInfo& view : viewTable()) known << view.key;
        if (findView(order.view) == nullptr)
            return QStringLiteral("--view: unknown view '%1'; known: %2").arg(order.view, known.join(QStringLiteral(", ")));
    }
    if (parser.isSet(QStringLiteral("at"))) {
        const Result<double> at = parseQuantity(parser.value(QStringLiteral("at")).toStdString(), Dimension::time);
        if (!at) return QStringLiteral("--at: ") + QString::fromStdString(at.error().text());
        order.at = *at;
    }
    if (parser.isSet(QStringLiteral("size"))) {
        const QStringList parts = parser.value(QStringLiteral("size")).split('x');
        bool wideOk = false, highOk = false;
        const int wide = parts.value(0).toInt(&wideOk), high = parts.value(1).toInt(&highOk);
        if (parts.size() != 2 || !wideOk || !highOk || wide < 320 || high < 240 || wide > 8192 || high > 8192) {
            return QStringLiteral("--size: expected WIDTHxHEIGHT between 320x240 and 8192x8192, got '%1'")
                .arg(parser.value(QStringLiteral("size")));
        }
        order.size = {wide, high};
    }
    return {};
}

// `picture`: it writes a file and leaves. Returns the exit status.
int runWindow(const QCommandLineParser& parser, bool picture) {
    const QStringList files = parser.positionalArguments();
    const bool takesOver = parser.isSet(QStringLiteral("take-over")) && !picture;
    if (files.size() > 1 && picture) return fail(QStringLiteral("one scenario at a time, got %1").arg(files.size()));
    PictureOrder order;
    if (const QString wrong = readOrder(parser, order); !wrong.isEmpty()) return fail(wrong);
    if (const Status prepared = applyFeatureOptions(&FeatureOptions::prepare, parser); !prepared) return fail(prepared.error());

    const auto remembered = [&](const char* key) { return picture ? QVariant() : QSettings().value(QLatin1String(key)); };
    QString language = parser.value(QStringLiteral("lang"));
    if (language == "zh") language = "zh_CN";
    if (!language.isEmpty() && !languages().contains(language)) {
        return fail(
            QStringLiteral("--lang: unknown language '%1'; known: %2").arg(language, languages().join(QStringLiteral(", "))));
    }
    if (language.isEmpty()) language = picture ? QStringLiteral("en") : remembered("language").toString();
    if (!languages().contains(language)) language = systemLanguage();
    Theme::instance().setDark(parser.isSet(QStringLiteral("dark")) || remembered("dark").toBool());

    if (orderedOutput(parser) != nullptr) openWorkloadsAsRunDoes();
    MainWindow window(picture ? Remember::no : Remember::yes);
    window.setLanguage(language);
    // Left for later, the change would rebuild the page that is opened next.
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
    if (takesOver)
        window.parts().recovery.takeOver(parser.value(QStringLiteral("take-over")), [&] {
            // A file gets a window of its own where it would replace unsaved work.
            const bool isApart = files.size() == 1 && window.studio().workspace().unsaved() &&
                                 QProcess::startDetached(QApplication::applicationFilePath(), files);
            if (!files.isEmpty() && !isApart) window.openPaths(files);
        });
    else if (!files.isEmpty())
        window.openPaths(files);
    if (const Status opened = applyFeatureOptions(&FeatureOptions::open, window, parser, language); !opened)
        return fail(opened.error());
    if (picture || (!files.isEmpty() && !takesOver) || parser.isSet(QStringLiteral("play"))) {
        if (window.pages().current().tab == MainTab::start) window.showView(QStringLiteral("watch"));
    }
    if (const FeatureOptions* output = orderedOutput(parser)) {
        assert(output->write != nullptr);
        const Status taken = output->write(window, parser);
        return taken ? 0 : fail(taken.error());
    }
    if (picture) {
        QString error;
        return takePicture(window, order, &error) ? 0 : fail(error);
    }
    for (const char* option : {"at", "select"})
        if (parser.isSet(option)) std::fprintf(stderr, "warning: --%s has no effect without --screenshot\n", option);
    if (parser.isSet(QStringLiteral("size"))) window.resize(order.size);
    const auto showOrdered = [&] { window.showView(order.view); };
    if (window.studio().engine().busy())
        QObject::connect(&window.studio().runs(), &RunList::changed, &window, showOrdered, Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
    else
        showOrdered();
    window.show();
    return QApplication::exec();
}

// Why the window had to close.
QString causeOfClosing(const std::exception_ptr& thrown) {
    try {
        std::rethrow_exception(thrown);
    } catch (const QUnhandledException& ofThread) {
        return causeOfClosing(ofThread.exception());
    } catch (const std::bad_alloc&) {
        return QCoreApplication::translate("loom::MainWindow", "Clusterloom has run out of memory and must close.");
    } catch (const std::exception& problem) {
        return QCoreApplication::translate("loom::MainWindow", "Clusterloom must close after an error: %1.").arg(problem.what());
    }
}

// Qt cannot go on after an exception has passed through its event loop. The window has been destroyed by now, which has freed its
// memory and written its unsaved work. Returns the exit status.
int reportClosing(const std::exception_ptr& thrown, bool picture) {
    const QString cause = causeOfClosing(thrown);
    const int status = fail(cause);
    if (!picture) {
        // Restoring the work may fail in the same way, so the files are named, too.
        const QString kept =
            QCoreApplication::translate("loom::MainWindow", "The next start offers your unsaved work. Its scenario files are in %1.")
                .arg(Recovery::root());
        QMessageBox::critical(nullptr, QStringLiteral("Clusterloom"), cause + QLatin1Char('\n') + kept);
    }
    return status;
}

}  // namespace

int desktopMain(int argc, char** argv, const char* version) {
    // Read before the application object exists: it connects to a display, which a picture does not need.
    QStringList arguments;
    for (int i = 0; i < argc; ++i) arguments << QString::fromLocal8Bit(argv[i]);
    allowTypedPythonFiles(std::vector<std::string>(argv + 1, argv + argc));
    QCommandLineParser parser;
    addOptions(parser);
    if (!parser.parse(arguments)) return fail(parser.errorText());
    const bool picture = parser.isSet("screenshot") || orderedOutput(parser) != nullptr;
    if (const Status fitting = applyFeatureOptions(&FeatureOptions::check, parser); !fitting) return fail(fitting.error());
    const bool words =
        parser.isSet(QStringLiteral("help")) || parser.isSet(QStringLiteral("help-all")) || parser.isSet(QStringLiteral("version"));
    const bool display = qEnvironmentVariableIsSet("DISPLAY") || qEnvironmentVariableIsSet("WAYLAND_DISPLAY");
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        if (!picture && !words && !display) {
            return fail(QStringLiteral("there is no display; use --screenshot FILE, or the command line program clusterloom"));
        }
        if (picture || words) qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    if (picture || words) qInstallMessageHandler(quietOffscreen);
    QApplication::setApplicationName(QStringLiteral("clusterloom"));
    QApplication::setOrganizationName(QStringLiteral("clusterloom"));
    QGuiApplication::setDesktopFileName(QStringLiteral("org.clusterloom.Clusterloom"));  // the window's icon under Wayland
    // Chosen in the window's menu; read by Qt as it starts.
    if (const QVariant scale = QSettings().value(QStringLiteral("scale")); scale.isValid() && !picture)
        qputenv("QT_SCALE_FACTOR", QByteArray::number(std::clamp(scale.toDouble(), 0.5, 3.0)));
    QApplication application(argc, argv);
    QApplication::setApplicationVersion(QString::fromLatin1(version));
    if (words) parser.process(arguments);  // prints them and ends
    addOwnFonts();
    try {
        return runWindow(parser, picture);
    } catch (const std::exception&) {
        return reportClosing(std::current_exception(), picture);
    }
}

}  // namespace loom

#include "app/style/system_motion.h"

#include <QProcess>
#include <QSettings>
#include <QStandardPaths>

namespace loom {

namespace {

bool isSwitchedOff(const char* file, const char* key) {
    const QString path = QStandardPaths::locate(QStandardPaths::GenericConfigLocation, file);
    if (path.isEmpty()) return false;
    const QString value = QSettings(path, QSettings::IniFormat).value(key).toString().toLower();
    return value == "0" || value == "false";
}

// The key is defined in gsettings-desktop-schemas, org.gnome.desktop.interface.gschema.xml.
bool gnomeAsksForLessMotion() {
    if (!qEnvironmentVariable("XDG_CURRENT_DESKTOP").contains("GNOME")) return false;
    QProcess query;
    query.start("gsettings", {"get", "org.gnome.desktop.interface", "enable-animations"});
    return query.waitForFinished(200) && query.readAllStandardOutput().trimmed() == "false";
}

}  // namespace

// The keys are those of MDN's page on prefers-reduced-motion ("User preferences").
bool systemAsksForLessMotion() {
    return isSwitchedOff("kdeglobals", "KDE/AnimationDurationFactor") ||
           isSwitchedOff("gtk-3.0/settings.ini", "Settings/gtk-enable-animations") || gnomeAsksForLessMotion();
}

}  // namespace loom

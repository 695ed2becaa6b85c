// Whether the desktop asks for less motion. Qt 6.4 does not tell.
#pragma once

namespace loom {

// Reads the settings of KDE, GTK and GNOME; waits at most 0.2 s for the last.
bool systemAsksForLessMotion();

}  // namespace loom

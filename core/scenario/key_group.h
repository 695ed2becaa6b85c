// The keys of an object to which features add their own.
#pragma once

#include <utility>

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

// Keys that stand together in the canonical text.
template <class Object>
struct KeyGroup {
    const char* name;  // by which other groups follow it; usually its last key
    void (*describe)(Fields&, Object&);
    const char* slidersAfter = nullptr;  // the key whose sliders those of the key `name` follow; null: they are among the last
};

// Declares a feature's settings. Threads share the file that they write as text, so absent settings are added only if they
// change.
template <class Settings, void (*describe)(Fields&, Settings&)>
void describeSettings(Fields& f, ScenarioFile& file) {
    Settings absent = Settings();
    if (std::as_const(file).of<Settings>() != absent) return describe(f, file.of<Settings>());
    describe(f, absent);
    if (absent != Settings()) file.of<Settings>() = std::move(absent);
}

}  // namespace loom

// What other features add to lessons, through Feature::of().
#pragma once

#include <cstdint>
#include <vector>

#include <QString>

class QWidget;

namespace loom {

class LessonPlayer;
class RunPane;
struct Run;

// When a lesson shows a view that its text names. No view may tell an answer that is still to be guessed.
enum class LessonSight : std::uint8_t {
    always,
    begun,      // the curtain does not hide the whole run
    fewRuns,    // beside at most two runs, or in a large window
    uncovered,  // the run has no curtain
    answered,   // no curtain and no open question; for views that compute from the scenario and could reveal the answer
    editable,
};

enum class LessonSlot : std::uint8_t { top, aboveRuns, side };

struct LessonViewInfo {
    const char* key = nullptr;
    LessonSight sight = LessonSight::always;
    LessonSlot slot = LessonSlot::aboveRuns;
    int height = 3, width = 2;                  // relative sizes; a run below the view has height 5
    QWidget* (*make)(LessonPlayer&) = nullptr;  // if null, ViewInfo::make creates the view

    bool operator==(const LessonViewInfo&) const = default;
};

struct LessonHooks {
    std::vector<LessonViewInfo> views{};
    // Replaces the schedule in a lesson's pane, through RunPane::setPicture().
    bool (*fillPane)(RunPane&, LessonPlayer&) = nullptr;
    // What a lesson says beside the title of a run that has been watched.
    QString (*remark)(const Run&, bool isOneOfSeveral) = nullptr;

    bool operator==(const LessonHooks&) const = default;
};

}  // namespace loom

#include "app/views/timeline/schedule_looks.h"

#include <algorithm>

#include "app/session/engine/job_ledger.h"
#include "app/style/theme.h"
#include "app/views/canvas/pixels.h"
#include "app/views/timeline/phase_looks.h"

namespace loom {

std::vector<BarLook> ScheduleLooks::all(const StageBand* stages, const QueueRows* jobs, const AttemptStyle* style) {
    const Theme& theme = Theme::instance();
    const ThemeColors& colors = theme.colors();
    const auto fill = [&](TaskState state) { return theme.style(state).fill; };
    const auto pale = [&](const QColor& color, unsigned share) { return QColor(mixRgb(colors.panel.rgb(), color.rgb(), share)); };
    const QColor running = fill(TaskState::running), future = pale(fill(TaskState::waiting), 120);
    std::vector<BarLook> looks(kJobLooks);
    const auto of = [&](SlotUse use) -> BarLook& { return looks[static_cast<std::size_t>(use)]; };
    of(SlotUse::compute) = {fill(TaskState::done), {}, BarShape::box, running, future};
    of(SlotUse::repeated) = {fill(TaskState::retry), {}, BarShape::box, {}, pale(fill(TaskState::retry), 70)};
    of(SlotUse::lost) = {colors.down.fill, theme.isDark() ? colors.down.outline : colors.down.fill, BarShape::dashed,
                         colorBy() == ColorBy::state ? running : QColor()};
    of(SlotUse::held) = {pale(fill(TaskState::transfer), 120), {}, BarShape::slim};
    of(SlotUse::stopped) = {colors.warning, colors.warning, BarShape::dashed, running, future};
    of(SlotUse::work) = {pale(colors.text, 180), {}, BarShape::box, {}, future};
    looks[kDownLook] = looks[kSchedulerDownLook] = {colors.down.fill, {}, BarShape::hatched};
    looks[kOffLook] = {pale(colors.border, 110)};
    looks[kStartingLook] = {pale(colors.accent, 150), {}, BarShape::hatched};
    looks[kThinLook] = {colors.border, pale(colors.ghost, 200)};
    looks[kThinDownLook] = {colors.ghost, {}, BarShape::hatched};
    looks[kSaveLook] = {colors.panel, colors.text, BarShape::triangle};
    looks[kTransferLook] = {fill(TaskState::transfer), {}, BarShape::box, {}, pale(fill(TaskState::transfer), 110)};
    looks[kSchedulerLook] = {pale(colors.accent, 50)};
    looks[kLostMessageLook] = {colors.warning, {}, BarShape::cross};
    looks[kWrongLook] = {fill(TaskState::ready), colors.warning, BarShape::box, running, future};
    looks[kPathWaitLooks] = {colors.ghost, {}, BarShape::hatched};
    looks[kPathWaitLooks + 1] = {fill(TaskState::ready), {}, BarShape::hatched};
    looks[kPathWaitLooks + 2] = of(SlotUse::held);
    for (std::size_t phase = 0; phase < kAttemptPhases; ++phase)
        looks[kPhaseLooks + phase] = phaseLook(static_cast<AttemptPhase>(phase));
    if (stages != nullptr) std::ranges::copy(stages->looks(), looks.begin() + kStageLooks);
    std::ranges::copy(TroubleRows::looks(), looks.begin() + kTroubleLooks);
    if (style != nullptr)
        for (std::size_t look = kStyleLooks; const TimeLegendEntry& entry : style->looks()) looks.at(look++) = entry.look;
    looks[kAdditionLook] = {colors.text, {}, BarShape::triangle};
    for (std::uint8_t group = 0; group <= kOtherGroup; ++group) {
        const QColor color = colorBy() == ColorBy::wait ? waitColor(group) : groupColor(group);
        looks[std::size_t{kGroupLooks} + group] = {color, {}, BarShape::box, {}, pale(color, jobs != nullptr ? 150 : 80)};
        looks[std::size_t{kPaleGroupLooks} + group] = {paleColor(color)};
        looks[std::size_t{kAdditionGroupLooks} + group] = {groupColor(group), {}, BarShape::triangle};
    }
    if (jobs != nullptr)
        for (const BarLook& look : jobs->looks()) looks.push_back(look);
    return looks;
}

}  // namespace loom

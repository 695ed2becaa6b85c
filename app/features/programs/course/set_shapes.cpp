#include "app/features/programs/course/set_shapes.h"

#include <algorithm>
#include <map>

#include "app/features/programs/course/program_words.h"
#include "core/base/ranges.h"

namespace loom::picture {

namespace {

struct OutlinedSet {
    DrawnHistory::NodeSet set;
    const DeclaredPicture* picture = nullptr;
    ProcessId owner;  // none() if several processes have this set
    Ink ink = Ink::none;
};

// Those of the process `only`, or of all if that is none(). The variables share three outlines, but each gets at least one.
std::vector<OutlinedSet> newestSets(const std::vector<DeclaredPicture>& pictures, const DrawnHistory& drawn, ProcessId only,
                                    Time now) {
    constexpr std::size_t kOutlines = 3, kMaxAsked = 64;
    const std::size_t each = std::max<std::size_t>(1, kOutlines / pictures.size());
    std::vector<OutlinedSet> all;
    for (std::size_t inks = 0; const DeclaredPicture& picture : pictures) {
        std::vector<OutlinedSet> own;
        for (std::size_t member = 0; member < picture.instance.count; ++member) {
            const ProcessId process = picture.instance.process(member);
            if (only.valid() ? process != only : picture.instance.count > kMaxAsked) continue;
            DrawnHistory::NodeSet set = drawn.setAt(process, picture.variable, now);
            const auto equal = ranges::find_if(own, [&](const OutlinedSet& other) { return other.set.members == set.members; });
            if (equal != own.end()) {
                equal->owner = ProcessId::none();
                equal->set.since = std::max(equal->set.since, set.since);
            } else if (!set.members.empty()) {
                own.push_back({std::move(set), &picture, process});
            }
        }
        const auto isOlder = [](const OutlinedSet& a, const OutlinedSet& b) { return a.set.since < b.set.since; };
        while (own.size() > each) own.erase(std::min_element(own.begin(), own.end(), isOlder));
        for (std::size_t i = 0; i < own.size(); ++i) all.emplace_back(std::move(own[i])).ink = seriesInk(inks + i);
        inks += each;
    }
    return all;
}

// Prefers the side that faces away from the middle, where no messages fly.
bool labelOutline(const ClusterFrame& frame, const Rect& box, const std::string& text, Fill fill) {
    const double reach = box.h / 2 + 0.6 * frame.line(),
                 outward = box.centre().y < frame.out.bounds().centre().y ? -reach : reach;
    return frame.out.label(box.centre() + Point{0, outward}, text, fill) ||
           frame.out.label(box.centre() - Point{0, outward}, text, fill);
}

}  // namespace

void drawNodeSets(const ClusterFrame& frame, const DrawnHistory& drawn) {
    const std::vector<DeclaredPicture> pictures = declaredPictures(*frame.run.scenario, DrawnVariable::As::set);
    if (pictures.empty()) return;
    std::vector<OutlinedSet> sets = newestSets(pictures, drawn, frame.selected.process(), frame.now());
    if (sets.empty() && frame.selected.process().valid()) sets = newestSets(pictures, drawn, ProcessId::none(), frame.now());
    Drawing& out = frame.out;
    const Population& population = *frame.run.scenario->population;
    const auto boxOf = [&](ProcessId member) { return frame.layout.box(population.processes[member.index()].node.value); };
    const bool isRing = frame.layout.request().isRing;
    const double width = (isRing ? 0.2 : 0.12) * frame.line();
    std::map<std::uint32_t, std::uint32_t> outlines;  // by process
    for (const OutlinedSet& each : sets) {
        for (const ProcessId member : each.set.members) {
            const double gap =
                (isRing ? 0.55 * frame.line() : width) + width * outlines[member.value]++;  // beyond the timer's arc
            const Rect box = boxOf(member).inset(-gap, -gap);
            out.box(box, {}, {each.ink, width}, isRing ? box.w : 4);
        }
    }
    for (const auto& [member, count] : outlines)
        if (count > 1) labelOutline(frame, boxOf(ProcessId(member)), out.say(Text("overlap", "sets")), {Ink::text});
    for (const OutlinedSet& each : sets) {
        Message name = programWord(population, *each.picture->instance.program, each.picture->variable.name, out.aliases());
        if (each.owner.valid() && pictures.size() == 1)
            name = Message("%1: %2", {out.nameOf(shortNameOf(each.owner, *frame.run.scenario)), name});
        name = Message("%1 (%2 of %3)", {name, each.set.members.size(), each.picture->instance.count});
        // A member that is in no other set shows best which outline is meant.
        for (const bool isShared : {false, true}) {
            const auto takesName = [&](ProcessId member) {
                return (outlines[member.value] > 1) == isShared && labelOutline(frame, boxOf(member), out.say(name), {each.ink});
            };
            if (ranges::count(each.set.members, each.owner) > 0 && takesName(each.owner)) break;
            if (ranges::any_of(each.set.members, takesName)) break;
        }
    }
}

}  // namespace loom::picture

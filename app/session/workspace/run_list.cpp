#include "app/session/workspace/run_list.h"

#include "core/base/ranges.h"
#include "core/scenario/operations/saved_questions.h"

#include <algorithm>

namespace loom {

void RunList::clear() {
    entries_.clear();
    nextSerial_ = 0;
    current_ = -1;
    emit changed();
}

int RunList::add(RunEntry entry) {
    const auto awaited = ranges::find_if(entries_, [&](const RunEntry& e) { return !e.run && e.model == entry.model; });
    const bool sameDrag = !entries_.empty() && entry.mergeKey >= 0 && entries_.back().mergeKey == entry.mergeKey && !entries_.back().kept();
    if (awaited != entries_.end() && entry.run && entry.run->world == WorldKind::simulated) {
        awaited->run = entry.run;
        awaited->digest = entry.digest;
        current_ = awaited->serial;
        emit changed();
        return current_;
    }
    if (RunEntry* from = find(entry.parent); from != nullptr && from->mergeKey < 0 && entry.mergeKey >= 0) from->beforeSlider = true;
    if (sameDrag) {
        RunEntry& last = entries_.back();
        entry.serial = last.serial;
        entry.label = last.label;
        entry.parent = last.parent;
        last = std::move(entry);
    } else {
        entry.serial = nextSerial_++;
        entry.label = letters(entry.serial);
        entries_.push_back(std::move(entry));
    }
    current_ = entries_.back().serial;
    forgetOld();
    emit changed();
    return current_;
}

int RunList::addBeside(RunEntry entry) {
    const int shown = current_;
    entry.parent = shown;
    QSignalBlocker quiet(this);
    const int serial = add(std::move(entry));
    current_ = shown;
    quiet.unblock();
    emit changed();
    return serial;
}

void RunList::restore(std::vector<RunEntry> entries) {
    entries_ = std::move(entries);
    nextSerial_ = 0;
    for (RunEntry& entry : entries_) {
        nextSerial_ = std::max(nextSerial_, entry.serial + 1);
        entry.label = letters(entry.serial);
    }
    current_ = -1;
    emit changed();
}

RunEntry* RunList::find(int serial) {
    const auto found = ranges::find_if(entries_, [&](const RunEntry& e) { return e.serial == serial; });
    return found == entries_.end() ? nullptr : &*found;
}

void RunList::fill(int serial, RunPtr run, DigestPtr digest) {
    RunEntry* entry = find(serial);
    if (entry == nullptr || entry->run) return;
    entry->run = std::move(run);
    entry->digest = std::move(digest);
    emit changed();
}

void RunList::setName(int serial, const QString& name) {
    RunEntry* entry = find(serial);
    if (entry == nullptr || entry->name == name) return;
    entry->name = name;
    forgetOld();
    emit changed();
}

void RunList::setPinned(int serial, bool pinned) {
    RunEntry* entry = find(serial);
    if (entry == nullptr || entry->pinned == pinned) return;
    entry->pinned = pinned;
    forgetOld();
    emit changed();
}

const RunEntry* RunList::bySerial(int serial) const {
    const auto found = ranges::find_if(entries_, [&](const RunEntry& e) { return e.serial == serial; });
    return found == entries_.end() ? nullptr : &*found;
}

void RunList::followQuestion(const Model& model) {
    RunEntry* shown = find(current_);
    if (shown != nullptr && shown->model.file && shown->model.whatIf == model.whatIf && differOnlyInQuestions(*shown->model.file, *model.file)) shown->model = model;
}

const RunEntry* RunList::byModel(const Model& model) const {
    const auto found = ranges::find_if(entries_,
                                       [&](const RunEntry& e) { return e.run && e.model == model && e.run->world == WorldKind::simulated; });
    return found == entries_.end() ? nullptr : &*found;
}

const RunEntry* RunList::byRun(const RunPtr& run) const {
    const auto found = ranges::find_if(entries_, [&](const RunEntry& e) { return run && e.run == run; });
    return found == entries_.end() ? nullptr : &*found;
}

void RunList::setCurrent(int serial) {
    if (current_ == serial) return;
    current_ = serial;
    emit changed();
}

void RunList::forgetOld() {
    const RunEntry* current = bySerial(current_);
    const int parent = current == nullptr ? -1 : current->parent;
    // How long a run is held on to: a slider's step, any other, one that a slider's step was made from.
    const auto worth = [&](const RunEntry& entry) {
        return entry.beforeSlider ? 2 : entry.mergeKey >= 0 ? 0 : 1;
    };
    for (auto loose = ranges::count_if(entries_, [](const RunEntry& e) { return !e.kept(); });
         loose > static_cast<std::ptrdiff_t>(kMost); --loose) {
        auto goes = entries_.end();
        for (auto each = entries_.begin(); each != entries_.end(); ++each) {
            if (each->kept() || each->serial == current_ || each->serial == parent) continue;
            if (goes == entries_.end() || worth(*each) < worth(*goes)) goes = each;
        }
        if (goes == entries_.end()) return;
        entries_.erase(goes);
    }
}

// A ... Z, AA, AB ...
QString RunList::letters(int number) {
    QString text;
    for (++number; number > 0; number = (number - 1) / 26) text.prepend(QChar('A' + (number - 1) % 26));
    return text;
}

}  // namespace loom

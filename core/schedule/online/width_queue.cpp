#include "core/schedule/online/width_queue.h"

#include <algorithm>
#include <cassert>

#include "core/base/function.h"

namespace loom {

void WidthQueue::insert(CoreWidth width, const Entry& entry) {
    Group& group = byWidth_[width];
    if (entry.smallest.valid()) {
        Entries& alike = group.classes[entry.smallest];
        const auto at = alike.insert(alike.end(), entry);
        if (at != alike.begin()) return;
        if (alike.size() > 1) group.heads.erase(*std::next(at));
    }
    group.heads.insert(group.heads.end(), entry);
}

void WidthQueue::eraseFrom(Group& group, const Entry& entry) {
    const bool wasHead = group.heads.erase(entry) > 0;
    const auto alike = group.classes.find(entry.smallest);
    if (alike == group.classes.end()) return;
    alike->second.erase(entry);
    if (alike->second.empty())
        group.classes.erase(alike);
    else if (wasHead)
        group.heads.insert(*alike->second.begin());
}

void WidthQueue::erase(CoreWidth width, const Entry& entry) {
    const auto group = byWidth_.find(width);
    assert(group != byWidth_.end());
    eraseFrom(group->second, entry);
    if (group->second.heads.empty()) byWidth_.erase(group);
}

void WidthQueue::erase(const Entry& entry) {
    for (const auto& [width, group] : byWidth_) {
        const auto alike = group.classes.find(entry.smallest);
        if ((alike != group.classes.end() ? alike->second : group.heads).contains(entry)) return erase(width, entry);
    }
}

TaskId WidthQueue::first(CoreWidth free, const Test& fits) const {
    const Entry* best = nullptr;
    const auto isEarlier = [&](const Entry& entry) { return best == nullptr || entry < *best; };
    for (const auto& [width, group] : byWidth_) {
        if (width.total > free.total) break;
        if (width.onNode > free.onNode) continue;
        for (auto head = group.heads.begin(); head != group.heads.end() && isEarlier(*head); ++head) {
            if (!head->smallest.valid()) {
                if (fits(head->task)) best = &*head;
            } else if (fits(head->smallest)) {
                const Entries& alike = group.classes.at(head->smallest);
                for (auto at = alike.begin(); at != alike.end() && isEarlier(*at); ++at)
                    if (fits(at->task)) best = &*at;
            }
        }
    }
    return best != nullptr ? best->task : TaskId::none();
}

WidthQueue::Entries* WidthQueue::offerAt(Cursor& cursor, const Test& fits, const Test& take) {
    Group& group = cursor.group->second;
    const Entry entry = *cursor.at;
    const bool leadsClass = entry.smallest.valid() && cursor.list == &group.heads;
    if (!take(entry.task)) {
        const bool goesOn = !entry.smallest.valid() || fits(entry.smallest);
        cursor.at = goesOn || leadsClass ? std::next(cursor.at) : cursor.list->end();
        return goesOn && leadsClass ? &group.classes.at(entry.smallest) : nullptr;
    }
    if (leadsClass) eraseFrom(group, entry);  // the next task of the class joins the heads
    cursor.at = leadsClass ? group.heads.upper_bound(entry) : cursor.list->erase(cursor.at);
    return nullptr;
}

void WidthQueue::serve(const Function<std::uint32_t()>& free, const Test& fits, const Test& take) {
    const auto later = [](const Cursor& a, const Cursor& b) { return *b.at < *a.at; };
    const auto push = [&](const Cursor& cursor) {
        if (cursor.at == cursor.list->end()) return;
        cursors_.push_back(cursor);
        std::push_heap(cursors_.begin(), cursors_.end(), later);
    };
    const std::uint32_t most = free();
    for (auto group = byWidth_.begin(); group != byWidth_.end() && group->first.total <= most; ++group)
        push({group, &group->second.heads, group->second.heads.begin()});
    while (!cursors_.empty()) {
        std::pop_heap(cursors_.begin(), cursors_.end(), later);
        Cursor cursor = cursors_.back();
        cursors_.pop_back();
        if (cursor.group->first.total > free()) continue;
        if (Entries* alike = offerAt(cursor, fits, take)) push({cursor.group, alike, std::next(alike->begin())});
        push(cursor);
        // A refused head stays, so no cursor is left in a group without heads.
        if (cursor.group->second.heads.empty()) byWidth_.erase(cursor.group);
    }
}

}  // namespace loom

// An ordered queue of tasks, grouped by core count and by request class so that those that cannot fit are skipped at once.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "core/base/function.h"
#include "core/base/id.h"

namespace loom {

// Cores that a task needs at least, or that are free.
struct CoreWidth {
    std::uint32_t total = 1;   // cores on all nodes together
    std::uint32_t onNode = 1;  // cores on one node
    friend auto operator<=>(const CoreWidth&, const CoreWidth&) = default;
};

class WidthQueue {
public:
    struct Entry {
        double order = 0;  // the smallest goes first, and ties to the lowest index
        TaskId task;
        TaskId smallest = TaskId::none();  // RequestClasses::smallestLike(task), or none()
        friend bool operator<(const Entry& a, const Entry& b) { return a.order != b.order ? a.order < b.order : a.task < b.task; }
    };
    using Test = Function<bool(TaskId)>;

    void insert(CoreWidth width, const Entry& entry);
    void erase(CoreWidth width, const Entry& entry);
    // For callers that do not know the entry's width. Takes O(widths).
    void erase(const Entry& entry);
    [[nodiscard]] bool empty() const { return byWidth_.empty(); }

    // The first task that is no wider than `free` and that fits; none() when there is none.
    [[nodiscard]] TaskId first(CoreWidth free, const Test& fits) const;
    // Offers in order the tasks whose total width is at most free(), which may only fall, and erases those that take() takes.
    // After a refusal, the rest of the task's class is passed over unless fits() holds for its smallest task.
    void serve(const Function<std::uint32_t()>& free, const Test& fits, const Test& take);

private:
    using Entries = std::set<Entry>;
    struct Group {
        Entries heads;                      // the first task of each class, and all tasks without a class
        std::map<TaskId, Entries> classes;  // all tasks of each class, by Entry::smallest
    };
    using Groups = std::map<CoreWidth, Group>;
    struct Cursor {
        Groups::iterator group;
        Entries* list;  // the group's heads, or one of its classes
        Entries::iterator at;
    };

    static void eraseFrom(Group& group, const Entry& entry);
    // Offers the cursor's task and advances the cursor. Returns the task's class if that has to be searched further.
    static Entries* offerAt(Cursor& cursor, const Test& fits, const Test& take);

    Groups byWidth_;
    std::vector<Cursor> cursors_;  // a heap; scratch space for serve()
};

}  // namespace loom

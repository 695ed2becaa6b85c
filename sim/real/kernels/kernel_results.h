// What the real kernels computed: one answer an item, and how it was reduced.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/message.h"

namespace loom {

// The answer for one image (or other item).
struct ItemAnswer {
    std::uint32_t item = 0;
    std::int32_t label = -1;  // class the kernel chose
    std::int32_t truth = -1;  // known class, -1 = unknown
    float score = 0;          // probability of `label`
    friend bool operator==(const ItemAnswer&, const ItemAnswer&) = default;
};

// Sums over the images that went through a step. Reading is timed by the clock, and the others in processor time.
struct ImageTimes {
    double read = 0, decode = 0, infer = 0;  // s; decoding includes the preprocessing
    double bytes = 0;                        // of the files
    std::uint64_t decoded = 0, inferred = 0;
    double tensorBytes = 0;
    double waited = 0;  // s of `read` in which the thread did not compute

    void operator+=(const ImageTimes& more) {
        *this = {read + more.read, decode + more.decode, infer + more.infer, bytes + more.bytes, decoded + more.decoded, inferred + more.inferred, tensorBytes + more.tensorBytes, waited + more.waited};
    }
    // Of one image.
    [[nodiscard]] ImageTimes mean() const {
        const double files = static_cast<double>(decoded > 0 ? decoded : 1);
        return {read / files, decode / files, infer / static_cast<double>(inferred > 0 ? inferred : 1), bytes / files, 1, 1, tensorBytes / files, waited / files};
    }
};

// One run of a command or a function on one input.
struct ItemRun {
    std::uint32_t item = 0;
    double elapsed = 0, processor = 0;  // s
    double memory = 0;                  // B at its peak
    bool failed = false;
    bool isFromDisk = false;  // the input was not in the page cache
};

// An image that cannot be read, or an input on which a command fails. It gets no answer, and stops nothing.
struct UnreadableImage {
    std::uint32_t item = 0;
    Message cause;
};

// Gathered and reduced by the tasks of the workload that reduce; empty for kernels without answers.
struct KernelResults {
    std::vector<ItemAnswer> answers;         // ascending by item; each readable item exactly once in a finished run
    std::vector<std::uint64_t> labelCounts;  // by label: the reduced answer
    std::vector<std::string> labelNames;     // may be empty
    Message summary;                     // one sentence: "200 images, 99.5 % right"
    std::uint64_t duplicates = 0;            // answers that came in more than once and were dropped
    std::vector<UnreadableImage> unreadable;  // ascending by item
    std::vector<std::string> files;           // ImageSet::files()
    ImageTimes times;
    Messages notes;  // Kernel::notes()
    std::vector<ItemRun> runs;  // of a command, as they ended

    // Empty for a built-in image.
    [[nodiscard]] std::string fileOf(std::uint32_t item) const { return files.empty() ? std::string() : files[item % files.size()]; }
    // The name or else the number; empty for -1.
    [[nodiscard]] std::string nameOf(std::int32_t label) const {
        const auto index = static_cast<std::size_t>(label);
        return label < 0 ? std::string() : index < labelNames.size() ? labelNames[index] : std::to_string(label);
    }
};

}  // namespace loom

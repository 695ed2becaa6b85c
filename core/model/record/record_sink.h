// Readers of a run's records, and the violations that they find.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/base/message.h"
#include "core/model/record/record.h"

namespace loom {

// Reads a run's records in order, independently of the code that wrote them.
class RecordSink {
public:
    virtual ~RecordSink() = default;
    virtual void read(std::size_t index, const Record& record) = 0;
};

struct RuleBreach {
    std::size_t record = 0;
    std::string rule;      // "election safety"
    std::string text;      // continues a sentence that begins "at 4 s"
    Message message = {};  // the same for translation; may be empty
};
class RuleFold : public RecordSink {
public:
    virtual void finish() {}
    std::vector<RuleBreach> breaches;
    std::vector<RuleBreach> undecided;  // rules that the run neither keeps nor breaks for certain
};

}  // namespace loom

// Any value of the key "storage", inside a RapidCheck property.
#pragma once

#include <rapidcheck.h>

#include <cstdint>
#include <string>

#include "core/features/storage/storage.h"

namespace loom::test {

inline Storage anyStorage() {
    const auto flag = [] { return *rc::gen::arbitrary<bool>(); };
    const auto nodes = [] { return *rc::gen::element<std::string>("", "n1", "rack0 n2..n4"); };
    const auto moment = [] { return Time::fromNanoseconds(*rc::gen::inRange<std::int64_t>(0, 4000) * 125'000'000); };
    Storage out;
    if (flag()) return out;
    out.use = Spec{"hdfs", {{"replicas", std::to_string(*rc::gen::inRange(1, 9))}}};
    if (flag()) return out;
    out.on = nodes();
    out.nameServers.resize(*rc::gen::inRange<std::size_t>(0, 3), "n0");
    out.files.resize(*rc::gen::inRange<std::size_t>(0, 3));
    for (StoredFileSpec& file : out.files) {
        file = {"logs", *rc::gen::inRange(0, 1'000'000) * 12.5, *rc::gen::inRange(1U, 5U), {}, nodes(), nodes()};
        if (flag()) file.at = moment();
    }
    out.reads.resize(*rc::gen::inRange<std::size_t>(0, 3));
    for (StoredReadSpec& read : out.reads) read = {"logs", "n3", moment()};
    out.inputs = flag();
    out.outputs = static_cast<StoredOutputs>(*rc::gen::inRange(0, 3));
    out.through = flag();
    return out;
}

}  // namespace loom::test

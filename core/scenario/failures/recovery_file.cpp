#include "core/scenario/failures/recovery_file.h"

#include <string>
#include <vector>

#include "core/io/fields/json_values.h"

namespace loom {

namespace {

constexpr double kLongestRecoveryTime = 1e9;  // s; a few of them add up to less than simulated time can count

void declareSaveInterval(FieldDef field, CheckpointSpec& save) {
    const auto read = [&](const Json& value) -> Status {
        Status time = readQuantity(value, Dimension::time, save.every);
        const std::string* text = field.givenText();
        if (!time && text != nullptr && text->find_first_of("0123456789") == std::string::npos)
            return failure("must be a time, 'young' or 'daly'");
        return time;
    };
    field.required().orWord("young", save.rule == SaveRule::young).orWord("daly", save.rule == SaveRule::daly).readBy(read);
    if (field.slider(Text("time between checkpoints"), kPositiveTime).seconds(save.every) && save.every > 0)
        save.rule = SaveRule::fixed;
}

// The keys that "save" and "savePoints" share. Only the latter has `ofMemory`; else it is null.
void describeCheckpointKeys(Fields& f, CheckpointSpec& save, bool* ofMemory) {
    const bool isMemory = ofMemory != nullptr && *ofMemory;
    const auto declareBytes = [&] {
        FieldDef bytes =
            f.key("bytes", ofMemory != nullptr ? "size of a checkpoint; 'memory' means the memory of the task's parts"
                                               : "size of a checkpoint");
        if (ofMemory != nullptr) bytes.orWord("memory", isMemory);
        bytes.slider(Text("size of a checkpoint")).slidersIf(save.isOn() && !isMemory).quantity(save.bytes, Dimension::bytes);
        if (ofMemory != nullptr && f.says("bytes", "memory")) *ofMemory = true;
    };
    const bool bytesComeLast = isMemory && save.bytes == 0;  // saved runs have this order of keys
    declareSaveInterval(f.key("every", "computing time between two checkpoints, or the formula that gives it").alias("interval"),
                        save);
    if (f.says("every", "young")) save.rule = SaveRule::young;
    if (f.says("every", "daly")) save.rule = SaveRule::daly;
    f.key("cost", "time for which a checkpoint pauses the task")
        .slider(Text("time for a checkpoint"))
        .slidersIf(save.isOn())
        .seconds(save.cost);
    if (!bytesComeLast) declareBytes();
    f.key("to", "the node that stores the checkpoint; default: the storage node, or else the task's own")
        .names(Referent::place)
        .text(save.to);
    f.key("restart", "time to restart from a checkpoint")
        .since(kWithFailures)
        .slider(Text("time to restart from a checkpoint"))
        .slidersIf(save.isOn())
        .seconds(save.restart, 0, kLongestRecoveryTime);
    f.key("last", "whether a checkpoint is also written when the work is done").since(kWithFailures).boolean(save.last);
    if (bytesComeLast) declareBytes();
    if (!save.isOn()) f.fail("every", Message("must be positive"));
}

void describeCheckpointPolicy(Fields& f, CheckpointPolicy& saving) {
    describeCheckpointKeys(f, saving.save, &saving.ofMemory);
    f.key("coordinated", "all tasks of a workload checkpoint and roll back together").boolean(saving.coordinated);
    f.title(Text());
    f.key("mtbf", "mean time between failures for young and daly; default: from 'failures'")
        .notZero(Text("must be positive; leave it out to take it from the failures"))
        .slider(Text("Time between failures in the formula"), kPositiveTime)
        .slidersIf(saving.save.isOn())
        .seconds(saving.mtbf);
}

}  // namespace

void describeTaskCheckpoints(Fields& f, CheckpointSpec& save) { describeCheckpointKeys(f, save, nullptr); }

void describeStandby(Fields& f, Standby& standby) {
    const auto declareTime = [&](FieldDef field, const Text& title, double Standby::*member) {
        field.byDefault(Standby().*member).slider(title).seconds(standby.*member, 0, kLongestRecoveryTime);
    };
    f.key("kind", "a hot standby mirrors the state, a warm one loads it, and a cold one must also boot")
        .byDefault(Standby::Kind::warm)
        .alwaysWritten()
        .choice(standby.kind, {"none", "cold", "warm", "hot"});
    f.key("on", "node of the standby; default: the first other node that is up").names(Referent::place).text(standby.on);
    declareTime(f.key("detect", "time to detect the failure, unless 'detection' is set"), Text("detection time"),
                &Standby::detect);
    declareTime(f.key("elect", "time for the election, or for the lease to expire"), Text("election time"), &Standby::elect);
    declareTime(f.key("boot", "boot time of a cold standby"), Text("start-up time"), &Standby::boot);
    declareTime(f.key("load", "time to load the state, unless the standby is hot"), Text("time to load the state"),
                &Standby::load);
    declareTime(f.key("redirect", "time until the nodes have found the standby"), Text("redirection time"), &Standby::redirect);
    if (f.reads() && standby.kind == Standby::Kind::none) standby = {};
}

void describeRecovery(Fields& f, ScenarioFile& file) {
    f.key("savePoints", "checkpoints for every task that has no 'checkpoint' of its own")
        .alias("checkpoints")
        .since(kWithFailures)
        .orWord("none")
        .writtenIf(file.savePoints.save.isOn())
        .title(Text("Checkpoints"))
        .object("savePoints", file.savePoints, describeCheckpointPolicy);
    f.key("lineage", "whether a lost output is recomputed; if false, its whole workload restarts")
        .since(kWithFailures)
        .byDefault(true)
        .boolean(file.lineage);
}

}  // namespace loom

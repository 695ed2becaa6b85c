// The entry point that resources/player/engine.js calls in a worker.
#include <cassert>
#include <utility>

#include "app/features/browser/live_lab.h"
#include "app/features/browser/live_lesson.h"
#include "core/io/report/write_data.h"

namespace loom::browser {

namespace {

class PageEngine {
public:
    std::string answer(std::string_view json) {
        JsonPicker reader(4);
        const Result<ReportValue> value =
            reader.read(json, true) == JsonPicker::Outcome::whole ? dispatch(reader.value()) : failure(reader.cause());
        return writeJson(
            value ? ReportValue::object({{"value", *value}}) : ReportValue::object({{"error", value.error().message()}}), false,
            {.language = language_, .showsHints = false});
    }

private:
    Result<ReportValue> dispatch(const JsonValue& request) {
        const std::string call = request["call"].text();
        if (call == "frame" || call == "press") {
            LiveRun* run = stage_.find(request);
            return run == nullptr ? ReportValue() : call == "frame" ? run->frame(request) : run->press(request);
        }
        if (lesson_) return call == "show" ? lesson_->show(request) : lesson_->judge(request);
        if (lab_) return call == "run" ? lab_->run(request) : call == "search" ? lab_->search(request) : lab_->grade(request);
        assert(call == "lesson" || call == "lab");
        language_ = request["chinese"].isTrue() ? Language::chinese : Language::english;
        const std::string path = request["path"].text(), text = request["text"].text();
        return call == "lesson" ? openLesson(path, text) : openLab(path, text);
    }

    Result<ReportValue> openLesson(const std::string& path, const std::string& text) {
        Result<Lesson> lesson = parseLesson(text, path);
        Result<PlayedLesson> played = lesson ? PlayedLesson::play(std::move(*lesson)) : lesson.error();
        if (!played) return played.error();
        lesson_.emplace(std::move(*played), stage_);
        return ReportValue();
    }

    Result<ReportValue> openLab(const std::string& path, const std::string& text) {
        const Result<ScenarioFile> file = parseScenario(text, path);
        const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error();
        Result<GradedAssignment> assignment = scenario ? prepareAssignment(*scenario, {}) : scenario.error();
        if (!assignment) return assignment.error();
        lab_.emplace(std::move(*assignment), language_, stage_);
        return ReportValue();
    }

    Language language_ = Language::english;
    LiveStage stage_;
    std::optional<LiveLesson> lesson_;  // the first request opens one of these two
    std::optional<LiveLab> lab_;
};

}  // namespace

// Both texts are JSON objects. The answer has a `value` or an `error`, and is valid until the next call.
extern "C" const char* answerRequest(const char* request) {
    static PageEngine engine;
    static std::string answer;
    answer = engine.answer(request);
    return answer.c_str();
}

}  // namespace loom::browser

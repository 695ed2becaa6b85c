// `clusterloom course`: a track's lessons and labs as a folder for a course site.
#include <filesystem>
#include <utility>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/common/markdown/markdown.h"
#include "app/features/exercises/course/problem_set.h"
#include "app/features/lessons/cli/commands.h"
#include "app/features/lessons/course/pages/lesson_pages.h"
#include "app/features/programs/cli/lab_page.h"
#include "app/features/tracks/course/track_page.h"
#include "core/base/ranges.h"
#include "core/features/formats/export/player/player.h"

namespace loom {

namespace cli {

namespace {

using problems::writeClassFile;

struct CourseOptions {
    std::string track, folder, teacher, language = "en";
    bool json = false, noReal = false;
};

class TrackWriter {
public:
    TrackWriter(const CourseOptions& options, CourseTrack plan)
        : options_(options), track_{std::move(plan), options.language == "zh" ? Language::chinese : Language::english} {}

    // The index comes last, so that a folder which has one is whole.
    Status write() {
        if (const Result<std::string> engine = sharedEngine())
            if (Status written = writeClassFile(options_.folder, "engine.js", engine); !written) return written;
        for (const CourseWeek& week : track_.plan.weeks) {
            for (const CourseEntry& entry : week.entries)
                if (Status written = writeLesson(entry); !written) return written;
            for (const std::string& lab : week.labs)
                if (Status written = writeLab(lab); !written) return written;
            if (Status written = writeProblems(week); !written) return written;
        }
        if (!options_.teacher.empty())
            if (Status written = writeClassFile(options_.teacher, "index.html", trackPage(track_, TrackReader::teacher));
                !written)
                return written;
        return writeClassFile(options_.folder, "index.html", trackPage(track_, TrackReader::student));
    }

    [[nodiscard]] ReportSection report() const {
        const auto indexOf = [](const std::string& folder) { return (std::filesystem::path(folder) / "index.html").string(); };
        ReportSection section;
        section.line(
            Message("wrote %1 for the students: %2 %plural{lesson|lessons}2 (%3 live) and %4 %plural{lab|labs}4 (%5 live)",
                    {indexOf(options_.folder), track_.lessons.size(), liveLessons_, track_.labs.size(), liveLabs_}));
        section.line(options_.teacher.empty()
                         ? Message("--teacher FOLDER also writes the notes and the solutions.")
                         : Message("wrote %1 for the teacher; keep that folder off the site", {indexOf(options_.teacher)}));
        section.lines(notes_);
        section.data = ReportValue::object({{"index", indexOf(options_.folder)},
                                            {"lessons", track_.lessons.size()},
                                            {"liveLessons", liveLessons_},
                                            {"labs", track_.labs.size()},
                                            {"liveLabs", liveLabs_},
                                            {"notes", notes_}});
        return section;
    }

private:
    Status writeLesson(const CourseEntry& entry) {
        const Result<Lesson> read = readLesson(entry.path);
        const Result<PlayedLesson> played = read ? PlayedLesson::play(*read) : read.error();
        if (!played) return played.error();
        const Lesson& lesson = track_.lessons.emplace(entry.number, *read).first->second;
        const PlayedLesson whole = options_.noReal ? *played : withRecordedRealRuns(*played);
        const Result<ExportedLesson> page = exportedLesson(whole, {}, LessonExport::liveIfPossible, "../engine.js");
        if (!page) return page.error();
        liveLessons_ += page->isLive ? 1 : 0;
        if (!page->isLive) addOnce(notes_, page->note);
        Status written = writeClassFile(options_.folder, lessonPagePath(lesson), page->html);
        if (written)
            written = writeClassFile(options_.folder, worksheetPath(lesson), printedLesson(*played, PrintedAnswers::none, {}));
        if (!written || options_.teacher.empty()) return written;
        return writeClassFile(options_.teacher, solutionsPath(lesson), printedLesson(*played, PrintedAnswers::end, {}));
    }

    Status writeLab(const std::string& name) {
        const Result<ScenarioFile> file = parseScenario(embeddedText(assignmentFiles(), name + ".json"), name);
        if (!file) return file.error();
        TrackLab& lab = track_.labs[name] = {wordsIn(*file, options_.language).description, handoutsOfAssignment(name, *file)};
        for (const std::string& each : lab.files)
            if (Status written =
                    writeClassFile(options_.folder, labFilePath(name, each), std::string(embeddedText(assignmentFiles(), each)));
                !written)
                return written;
        // A small lab has its tasks in the comment with which its skeleton begins.
        const std::string_view skeleton = embeddedText(assignmentFiles(), lab.files[1]);
        std::string tasks = labTasks(lab.files[1], name);
        if (tasks.empty()) tasks = markdownHtml("```\n" + std::string(skeleton.substr(0, skeleton.find("\nprogram"))) + "\n```");
        const std::string handout = pageOpening(name, Language::english, {"paper.css", "prose.css"}) +
                                    markdownHtml("# " + name + "\n" + lab.task) + tasks + labReference() + "</body>\n</html>\n";
        const Status written = writeClassFile(options_.folder, labHandoutPath(name), handout);
        return written ? writeLabPage(name, lab) : written;
    }

    // These are for practice, so their seed need not be secret.
    [[nodiscard]] Status writeProblems(const CourseWeek& week) const {
        if (week.problems.empty()) return Done{};
        const auto kinds = problems::kindsNamed(week.problems);
        if (!kinds) return kinds.error();
        problems::ProblemSet set(*kinds, 1, track_.language);
        const Result<problems::Sheets> sheets = set.sheetsOf({});
        if (!sheets) return sheets.error();
        Status written = writeClassFile(options_.folder, problemsPath(week), set.page(sheets->question));
        if (!written || options_.teacher.empty()) return written;
        return writeClassFile(options_.teacher, problemsPath(week), set.page(sheets->solution));
    }

    Status writeLabPage(const std::string& name, TrackLab& lab) {
        const std::string path = std::filesystem::path(options_.folder) / labFilePath(name, lab.files.front());
        const Result<ScenarioPtr> scenario = loadScenario(path, {});
        const Result<GradedAssignment> assignment = scenario ? prepareAssignment(*scenario, {}) : scenario.error();
        if (!assignment) return assignment.error();
        const Result<LivePage> page = labPage(*assignment, path, options_.language, "../../engine.js");
        lab.hasPage = static_cast<bool>(page);
        if (!page) {
            addOnce(notes_, Message("A lab has its files but no page, because %1.", {page.error().message()}));
            return Done{};
        }
        ++liveLabs_;
        return writeClassFile(options_.folder, labFilePath(name, "index.html"), page->html);
    }

    const CourseOptions& options_;
    WrittenTrack track_;
    int liveLessons_ = 0, liveLabs_ = 0;
    Messages notes_;
};

int writeCourse(const CourseOptions& options) {
    if (const Status built = checkMarkdownIsBuilt(); !built) return reportError(built.error());
    const Result<CourseTrack> track = findTrack(options.track, options.language);
    if (!track) return reportError(track.error());
    if (const Status free = problems::checkClassFolders(options.folder, options.teacher); !free) return reportError(free.error());
    TrackWriter writer(options, *track);
    if (const Status written = writer.write(); !written) return reportError(written.error(), kRunFailed);
    printReport({writer.report()}, options.json);
    return kDone;
}

CommandAction declareCourse(CLI::App& command) {
    static CourseOptions options;
    command.add_option("TRACK", options.track, "its name, as 'lesson list' gives it")->required();
    command.add_option("FOLDER", options.folder, "a new folder for all that students may read")->required()->check(notEmpty());
    addText(command, "--teacher", options.teacher, "another new folder, for the notes and the solutions");
    addLanguage(command, options.language);
    command.add_flag("--no-real", options.noReal, "do not record the lessons' real runs on this computer");
    addJson(command, options.json);
    return [](const CLI::App&) { return writeCourse(options); };
}

constexpr CommandRow kCourseCommands[]{
    {"course", declareCourse, "Write a track's lessons, worksheets and labs as a folder for a course site",
     "clusterloom course TRACK site --teacher private"},
};

}  // namespace

}  // namespace cli

CliFeature tracksCliFeature() {
    CliFeature feature;
    feature.addCommands = [](Listing<cli::CommandRow>& commands) {
        commands.add("grade", cli::inGroup(cli::kTeachingGroup, cli::kCourseCommands));
    };
    return feature;
}

}  // namespace loom

// `exercise` solves and draws a teacher's script, and `problems` writes a sheet for each student.
#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/arguments.h"
#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/exercises/course/exercise_figure.h"
#include "app/features/exercises/course/problem_set.h"
#include "app/features/programs/secret_seed.h"
#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/typed_text.h"
#include "core/features/readers/table/sheet_rows.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"

namespace loom {

namespace cli {

namespace {

struct ExerciseOptions {
    std::string input, out, language = "en";
    bool question = false, source = false, json = false;
};

// A file, or else the example of that name.
Result<std::string> exerciseText(const std::string& name) {
    Result<std::string> text = readWholeFile(name == "-" ? "/dev/stdin" : name, kMaxExerciseBytes);
    if (text) return plainText(std::move(*text));
    if (const std::string_view example = embeddedText(exerciseFiles(), name + ".exercise"); !example.empty())
        return std::string(example);
    const auto nameOf = [](const EmbeddedFile& file) { return file.name.substr(0, file.name.find('.')); };
    return failure("%1; the examples are %2", {text.error().cause, joinTexts(exerciseFiles(), ", ", nameOf)});
}

Report reportOnExercise(const picture::SolutionPtr& solution, bool isQuestion) {
    const picture::ExerciseFigure figure(solution, isQuestion, Language::english);
    ReportSection section;
    section.data = ReportValue::object({{"events", figure.sentences()}, {"questions", solution->exercise.questions}});
    if (!isQuestion) {
        section.lines({solution->conclusion.answer, solution->conclusion.detail});
        const ReportTable table = figure.table();
        if (table.size() > 0) section.table(table);
        section.data.merge(ReportValue::object({{"answer", solution->conclusion.answer}, {"table", table.data()}}));
    }
    if (isQuestion) section.lines(verbatim(solution->exercise.statements));
    section.paragraphOfLines(figure.sentences());
    for (const std::string& question : solution->exercise.questions)
        if (isQuestion) section.paragraph(Message::verbatim(question));
    return {section};
}

int runExercise(const ExerciseOptions& options) {
    const bool isSvg = lowerCase(options.out).ends_with(".svg");
    if (!options.out.empty() && !isSvg && !lowerCase(options.out).ends_with(".html"))
        return reportError(Error{"--out", {}, Message("the file's name must end in .svg or .html")});
    const Result<std::string> text = exerciseText(options.input);
    if (!text) return reportError(text.error().in(options.input));
    if (options.source) {
        printRaw(*text);
        return kDone;
    }
    const auto solution = std::make_shared<const ExerciseSolution>(solveExercise(*text, folderOf(options.input)));
    if (const std::optional<ExerciseMistake>& mistake = solution->exercise.mistake)
        return reportError(Error{options.input, "line " + std::to_string(mistake->line), mistake->why});
    const Language language = options.language == "en" ? Language::english : Language::chinese;
    const picture::ExerciseFigure figure(solution, options.question, language);
    if (figure.empty()) return reportError(failure("the exercise is empty").in(options.input));
    if (options.out.empty() && language != Language::english)
        reportWarning(Message("--lang applies only to the file of --out; the command line is in English"));
    if (options.out.empty()) printReport(reportOnExercise(solution, options.question), options.json);
    if (options.out.empty()) return kDone;
    const Status written = writeFileAtomically(
        options.out, isSvg ? figure.svgFile() : picture::exerciseSheet(solution, !options.question, language));
    return written ? kDone : reportError(written.error(), kRunFailed);
}

CommandAction declareExercise(CLI::App& command) {
    static ExerciseOptions options;
    command.add_option("FILE", options.input, "a script, a history of Jepsen's events, or an example such as paxos")->required();
    command.add_flag("--question", options.question, "leave out the solution");
    command.add_option("--out", options.out, "write the figure as SVG, or a sheet as HTML")->transform(outputFile());
    addLanguage(command, options.language, "language of the figure or sheet");
    command.add_flag("--source", options.source, "print the script");
    addJson(command, options.json);
    return [](const CLI::App&) { return runExercise(options); };
}

struct ProblemsOptions {
    std::string kinds, folder, teacher, students, language = "en";
    std::optional<std::uint64_t> seed;
    bool json = false;
};

Result<std::vector<std::string>> studentsOfFile(const std::string& path) {
    const Result<std::string> content = readWholeFile(path, kMaxExerciseBytes);
    const Result<std::string> text = content ? plainText(*content) : content;
    if (!text) return text.error();
    const std::string encoding = guessEncoding(*text);
    std::string decoded;
    const Result<std::string_view> utf8 = sheetAsUtf8(*text, encoding, decoded);
    if (!utf8) return utf8.error();
    if (encoding != "UTF-8")
        reportWarning(Message("%1 is not UTF-8, and is read as %2; if names come out wrong, save it as UTF-8", {path, encoding}));
    return problems::studentsIn(*utf8);
}

int writeProblems(const ProblemsOptions& options) {
    const auto kinds = problems::kindsNamed(options.kinds);
    if (!kinds) return reportError(kinds.error());
    const bool isCount = finiteNumber(options.students).has_value();
    const auto students = isCount ? problems::studentsIn(options.students) : studentsOfFile(options.students);
    if (!students) return reportError(students.error().in(isCount ? "--students" : options.students));
    if (const Status free = problems::checkClassFolders(options.folder, options.teacher); !free) return reportError(free.error());
    const std::uint64_t seed = options.seed.value_or(secretSeed());
    problems::ProblemSet set(*kinds, seed, options.language == "en" ? Language::english : Language::chinese);
    Progress progress;
    Status written = Done{};
    watching(progress, "writing", [&] { written = set.write(*students, options.folder, options.teacher, progress); });
    if (!written) return reportError(written.error(), kRunFailed);
    ReportSection section;
    section.line(Message("wrote %1 %plural{sheet|sheets}1 to %2, and their solutions to %3",
                         {students->size(), options.folder, options.teacher}));
    section.line(Message("Keep that folder and the seed %1 from the students.", {std::to_string(seed)}));
    section.data = ReportValue::object({{"sheets", students->size()}, {"seed", seed}});
    printReport({section}, options.json);
    return kDone;
}

CommandAction declareProblems(CLI::App& command) {
    static ProblemsOptions options;
    command
        .add_option("KINDS", options.kinds,
                    "between commas: " + joinTexts(problems::problemKinds(), ", ", &problems::ProblemKind::name))
        ->required()
        ->check(notEmpty());
    command.add_option("FOLDER", options.folder, "a new folder for the students' sheets")->required()->check(notEmpty());
    addText(command, "--teacher", options.teacher, "another new folder, for the solutions")->required();
    addText(command, "--students", options.students, "their number, or a file with a name in each line")->required();
    command.add_option("--seed", options.seed, "secret seed of the numbers (default: a random one)")
        ->transform(wholeNumber(0, UINT64_MAX));
    addLanguage(command, options.language, "language of the sheets");
    addJson(command, options.json);
    return [](const CLI::App&) { return writeProblems(options); };
}

constexpr CommandRow kExerciseCommands[]{
    {"exercise", declareExercise, "Solve and draw an exercise on Paxos, clocks, a snapshot or a history",
     "clusterloom exercise paxos --source > my.exercise\n"
     "clusterloom exercise my.exercise --out sheet.html"},
    {"problems", declareProblems, "Write a sheet of problems for each student, and the worked solutions",
     "clusterloom problems clocks,paxos sheets --teacher solutions --students 30"},
};

}  // namespace

}  // namespace cli

CliFeature exercisesCliFeature() {
    CliFeature feature;
    feature.addCommands = [](Listing<cli::CommandRow>& commands) {
        commands.add("grade", cli::inGroup(cli::kTeachingGroup, cli::kExerciseCommands));
    };
    return feature;
}

}  // namespace loom

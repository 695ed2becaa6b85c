#include "app/features/lessons/session/lesson_player.h"

#include <algorithm>
#include <utility>

#include <QDateTime>
#include <QFileInfo>

#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr int kHelpAfter = 60'000, kFileWatchPause = 500;  // ms
constexpr qint64 kLongestCountedPause = 300'000;           // ms that count as work on the lesson

Result<PlayedLesson> readAndPlayLesson(const std::string& path, const Progress& progress) {
    Result<Lesson> lesson = readLesson(path);
    if (!lesson) return lesson.error();
    return PlayedLesson::play(std::move(*lesson), &progress);
}

}  // namespace

LessonPlayer::LessonPlayer() : patience_(this) {
    patience_.setSingleShot(true);
    patience_.setInterval(kHelpAfter);
    connect(&patience_, &QTimer::timeout, this, &LessonPlayer::stateChanged);
    // Polling also notices editors that replace the file, and network folders.
    connect(&fileWatch_, &QTimer::timeout, this, [this] {
        if (const QString now = fileStamp(); now.isEmpty() || now == stamp_) return;
        load({});
    });
    connect(&progress_, &LessonProgress::failed, this, &LessonPlayer::message);
}

LessonPlayer::~LessonPlayer() = default;

LessonStage& LessonPlayer::stage() {
    if (stage_) return *stage_;
    stage_ = std::make_unique<LessonStage>();
    Studio& studio = stage_->studio();
    connect(stage_.get(), &LessonStage::watchedToEnd, this, [this] {
        revealed_ = true;
        judgeRequest();
        store();
    });
    connect(stage_.get(), &LessonStage::edited, this, [this] {
        keepEdit();
        judgeRequest();
    });
    connect(&studio.view(), &ViewState::selectionChanged, this, &LessonPlayer::judgeRequest);
    connect(&studio, &Studio::failed, this, &LessonPlayer::message);
    connect(&studio, &Studio::notice, this, [this](const QString& sentence) {
        if (!moving_) emit message(sentence);
    });
    connect(&studio.document(), &Document::editRefused, this,
            [this] { emit message(tr("The run cannot be changed at this point of the lesson.")); });
    return *stage_;
}

void LessonPlayer::work(Function<Finish(const Progress&)> job) {
    job_.compute([job = std::move(job)](RunControl& control, const BackgroundJob::Post&) { return job(control.progress); });
}

void LessonPlayer::open(const QString& path, std::optional<LessonPlace> place) {
    const bool shipped = isShippedLesson(path.toStdString());
    path_ = shipped ? path : QFileInfo(path).absoluteFilePath();
    record_ = progress_.record(path_);
    drop({});
    sinceStored_.start();
    fileWatch_.start(kFileWatchPause);
    load(place);
}

void LessonPlayer::followLanguage(const QString& code) {
    if (!played_) return;
    const QString stem = path_.left(path_.lastIndexOf('/') + 1) + toQString(played_->lesson().id);
    for (const QString& ending : QStringList{'.' + code.left(2), '.' + code, {}}) {
        const QString other = stem + ending + ".md";
        if (other == path_) return;
        if (!findLesson(other.toStdString())) continue;
        path_ = other;
        return load({});
    }
}

void LessonPlayer::close() {
    store();
    path_.clear();
    fileWatch_.stop();
    job_.cancel();
    drop({});
}

void LessonPlayer::drop(const QString& problem) {
    problem_ = problem;
    moving_ = true;
    patience_.stop();
    stop_.reset();
    stops_.clear();
    played_.reset();
    attempt_.reset();
    if (stage_) stage_->show({});
    emit stopChanged();
}

void LessonPlayer::startAgain() {
    if (path_.isEmpty()) return;
    progress_.store(path_, {});
    open(path_);
}

QString LessonPlayer::fileStamp() const {
    const QFileInfo file(path_);
    return file.exists() ? QStringLiteral("%1 %2").arg(file.lastModified().toMSecsSinceEpoch()).arg(file.size()) : QString();
}

void LessonPlayer::load(std::optional<LessonPlace> place) {
    stamp_ = fileStamp();
    moving_ = true;
    work([this, place, path = path_.toStdString()](const Progress& progress) -> Finish {
        const Result<PlayedLesson> made = readAndPlayLesson(path, progress);
        if (!made) return [this, error = made.error().in(path)] { drop(errorText(error)); };
        return [this, place, made] { take(*made, place); };
    });
}

void LessonPlayer::take(const PlayedLesson& played, std::optional<LessonPlace> place) {
    drop({});
    played_ = played;
    stops_ = lessonStops(played.lesson());
    for (const AskBlock* ask : played.lesson().asks())
        if (!record_.guessOf(ask).fits(*ask)) record_.guesses.erase(ask->name);
    for (const auto& [name, kept] : record_.guesses) countsHands_ = countsHands_ || !kept.hands.empty();
    if (!place) return goTo(std::min(static_cast<std::size_t>(record_.step), stops_.size() - 1));
    const std::size_t first = firstStopOf(place->step - 1), end = firstStopOf(place->step);
    if (first == end)
        return drop(
            tr("%1 has no step %2; its last is %3.").arg(path_, countText(place->step), countText(stops_.back().step + 1)));
    prepare(std::min(first + place->stop, end) - 1);
}

// Stops at the first unanswered question on the way to `index`.
void LessonPlayer::goTo(std::size_t index) {
    while (stops_[index].pending != nullptr && !record_.guessOf(stops_[index].pending).first) --index;
    prepare(index);
}

void LessonPlayer::prepare(std::size_t index, bool withRealRuns) {
    moving_ = !withRealRuns;
    work([this, index, withRealRuns, before = *played_, planned = stops_[index],
          given = record_.guessOf(stops_[index].judged)](const Progress& progress) -> Finish {
        const std::vector<std::string> real = realRunsOfStop(before, planned);
        const Result<PlayedLesson> measured = withRealRuns ? before.withRealRuns(real, &progress) : before;
        const PlayedLesson& after = measured ? *measured : before;
        auto made = std::make_shared<PreparedStop>(prepareStop(after, planned, given, progress));
        made->index = index;
        made->measuring = !withRealRuns && !real.empty();
        if (!measured) made->problem = errorText(measured.error());
        return [this, after, made] {
            played_ = after;
            enter(made);
        };
    });
}

void LessonPlayer::enter(const PreparedStopPtr& stop) {
    const int index = static_cast<int>(stop->index);
    const bool onwards = stop_ && stop_->index <= stop->index;
    // A run that was shown up to a moment goes on from there.
    const bool resumes = onwards && stop_->ask && stop->reveal && stop_->runs.size() == 1 && stop->runs.size() == 1;
    const Time shownUpTo = resumes ? stop_->runs.front().cut : Time::zero();
    moving_ = true;
    stop_ = stop;
    attempt_.reset();
    missed_ = false;
    committed_ = guess().first ? guess().value : std::nullopt;
    countsHands_ = countsHands_ || !guess().hands.empty();
    record_.step = index;
    record_.furthest = std::max(record_.furthest, index);
    patience_.start();
    stage().show(stop->runs, stageUseOf(*stop, stop->runs));
    stage_->reach(stop_->latestMoment(guess()));
    revealed_ = stage_->watched();
    emit stopChanged();
    if (stop->measuring) return prepare(stop->index, true);
    moving_ = false;
    if (shownUpTo > Time::zero()) stage_->studio().view().setCursor(shownUpTo);
    if (stop->reveal && onwards)
        stage_->unveil();
    else if (!stage_->watched() && (stop->reveal || settled()))
        stage_->finish();
    restoreEdit();
    judgeRequest();
    store();
}

void LessonPlayer::store() {
    if (!stop_) return;
    if (sinceStored_.elapsed() >= 1000)
        record_.seconds += static_cast<int>((std::min(sinceStored_.restart(), kLongestCountedPause) + 500) / 1000);
    record_.finished = record_.finished || (atEnd() && settled());
    progress_.store(path_, record_);
    emit stateChanged();
}

std::size_t LessonPlayer::furthestStep() const {
    return stops_[std::min(static_cast<std::size_t>(record_.furthest), stops_.size() - 1)].step;
}

bool LessonPlayer::settled() const {
    if (stop_->measuring) return false;
    if (stop_->request) return record_.requestsDone.contains(requestKey());
    return !stop_->reveal || revealed_;
}

void LessonPlayer::next() {
    if (moving_ || atEnd() || (stop_->request && !settled()) || (stop_->ask && !guess().value)) return;
    if (stop_->ask) commitGuess();
    prepare(stop_->index + 1);
}

void LessonPlayer::back() {
    if (!moving_ && stop_->index > 0) goTo(stop_->index - 1);
}

void LessonPlayer::goToStep(std::size_t step) {
    if (moving_ || step > furthestStep()) return;
    goTo(firstStopOf(step));
}

std::size_t LessonPlayer::firstStopOf(std::size_t step) const {
    return static_cast<std::size_t>(ranges::lower_bound(stops_, step, {}, &LessonStop::step) - stops_.begin());
}

const StudentGuess& LessonPlayer::guess() const {
    const LessonStop& planned = stops_[stop_->index];
    return record_.guessOf(planned.ask != nullptr ? planned.ask : planned.judged);
}

void LessonPlayer::changeGuess(const Function<void(StudentGuess&)>& change) {
    if (moving_ || !stop_->ask) return;
    StudentGuess& changed = record_.guesses[stop_->ask->name];
    changed.form = formOfAsk(*stop_->ask);
    change(changed);
    stage_->reach(stop_->latestMoment(guess()));
    store();
}

void LessonPlayer::setGuess(std::optional<double> value) {
    changeGuess([&](StudentGuess& own) { own.value = value; });
}

// The confidence cannot change once the guess has been judged.
void LessonPlayer::setSure(int sure) {
    changeGuess([&](StudentGuess& own) { own.sure = own.first ? own.sure : sure; });
}

void LessonPlayer::setCountsHands(bool counts) {
    countsHands_ = counts;
    if (stop_) emit stateChanged();
}

void LessonPlayer::addHands(double value, std::size_t count) {
    changeGuess([&](StudentGuess& own) { own.resizeHands(*stop_->ask, own.hands.size() + count, value); });
}

void LessonPlayer::undoHand() {
    if (!guess().hands.empty()) changeGuess([&](StudentGuess& own) { own.resizeHands(*stop_->ask, own.hands.size() - 1); });
}

std::vector<double> LessonPlayer::favourites() const {
    return guess().value ? guess().favourites(stop_->ask ? *stop_->ask : *stop_->judged) : std::vector<double>();
}

void LessonPlayer::commitGuess() {
    changeGuess([&](StudentGuess& own) {
        if (!own.first) own.first = own.value;
        if (std::exchange(committed_, own.value) != own.value) ++own.tries;
    });
}

void LessonPlayer::checkGuess() {
    if (moving_ || busy() || !stop_->ask || !guess().value) return;
    commitGuess();
    work([this, before = *played_, ask = stops_[stop_->index].ask, value = *guess().value](const Progress& progress) -> Finish {
        const Result<PlayedLesson> after = before.withRealRuns(before.missingRealRuns(*ask), &progress);
        const Result<GuessVerdict> verdict = after ? after->judge(*ask, value) : after.error();
        if (!verdict) return [this, verdict] { emit message(errorText(verdict.error())); };
        return [this, after, verdict] {
            played_ = *after;
            emit guessChecked(verdict->right, toQString(verdict->reply));
        };
    });
}

QString LessonPlayer::requestKey() const {
    return QString::number(stop_->index) + ':' + toQString(stop_->request->until.code).remove(' ');
}

void LessonPlayer::tickOff() {
    missed_ = false;
    record_.requestsDone.insert(requestKey());
    store();
}

void LessonPlayer::keepEdit() {
    if (!stop_ || moving_ || !stop_->request) return;
    const Document& document = stage_->studio().document();
    if (document.modified())
        record_.edits[record_.step] = {stop_->startHash, toQString(formatScenario(*document.effective()))};
    else
        record_.edits.erase(record_.step);
    store();
}

void LessonPlayer::restoreEdit() {
    Document& document = stage_->studio().document();
    const auto edit = record_.edits.find(record_.step);
    if (document.locked() || edit == record_.edits.end() || edit->second.start != stop_->startHash) return;
    Result<ScenarioFile> file = parseScenario(edit->second.scenario.toStdString(), {});
    if (!file) return;
    file->baseFolder = document.effective()->baseFolder;
    document.edit({std::make_shared<const ScenarioFile>(std::move(*file)), {}}, tr("your changes"));
}

void LessonPlayer::judgeRequest() {
    if (moving_ || !stop_->solution || stop_->measuring || !stage_->studio().view().run()) return;
    const DoBlock* request = stops_[stop_->index].request;
    const RunPtr run = stage_->studio().view().run();
    const bool hidden = stage_->runs().front().sight == RunSight::hidden;
    const LessonRunPtr known = hidden ? played_->run(request->opened) : attempt_ && attempt_->run == run ? attempt_ : nullptr;
    work([this, lesson = *played_, request, run, hidden, known, repeat = stop_->solution->repeat, watched = stage_->watched(),
          selected = stage_->selectedName()](const Progress& progress) -> Finish {
        const Result<LessonRunPtr> made = known ? known : adoptLessonRun(run, repeat, &progress);
        // A condition may name a task that the student's run lacks. It does not hold then.
        const Result<bool> done = made ? lesson.isDone(*request, {*made, watched, selected}) : false;
        return [this, made, hidden, done] {
            attempt_ = made && !hidden ? *made : nullptr;
            // A condition on watching or selecting only has to hold once.
            const std::string& until = stop_->request->until.code;
            const bool byRunAlone = !codeMentions(until, "watched") && !codeMentions(until, "selected");
            missed_ = !(done && *done) && byRunAlone && !stage_->studio().document().locked();
            if (done && *done && !settled()) return tickOff();
            emit stateChanged();
        };
    });
}

void LessonPlayer::offerHelp() {
    patience_.stop();
    emit stateChanged();
}

void LessonPlayer::showMe() {
    if (moving_ || !stop_->request) return;
    Document& document = stage_->studio().document();
    if (stop_->solution && !document.locked() && *document.effective() != stop_->solution->file)
        document.edit({std::make_shared<const ScenarioFile>(stop_->solution->file), {}}, tr("the solution"));
    stage_->select(stop_->request->play.select);
    stage_->unveil();
    tickOff();
}

void LessonPlayer::tryRun(std::size_t index) {
    if (moving_ || stop_->measuring) return;
    work([this, lesson = *played_, stop = stop_, tried = stop_->reveal->tries[index]](const Progress& progress) -> Finish {
        return [this, tried, runs = stageVariant(lesson, *stop, tried, progress)] {
            if (!runs) return emit message(errorText(runs.error()));
            stage_->show(*runs, stageUseOf(*stop_, *runs));
            stage_->reach(stop_->latestMoment(guess()));
            stage_->select(tried.recipes.front().select);
            stage_->unveil();
        };
    });
}

bool LessonPlayer::showsOwnRuns() const {
    return std::ranges::equal(stop_->runs, stage_->runs(), {}, &StagedRun::run, &StagedRun::run);
}

void LessonPlayer::showOwnRuns() {
    if (moving_) return;
    stage_->show(stop_->runs, stageUseOf(*stop_, stop_->runs));
    stage_->reach(stop_->latestMoment(guess()));
    if (!stage_->watched()) stage_->finish();
}

}  // namespace loom

#include "app/features/crowd/labels/label_set_study.h"

#include <QFileInfo>
#include <QRegularExpression>

#include "app/features/crowd/run_ledger.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/features/crowd/workload/label_file.h"

namespace loom {

namespace {

bool isLabelOption(const QString& key, const QString& text) {
    static const QRegularExpression kOrders("^(worst|answers|name|class-[1-9][0-9]{0,4})$");
    if (key == LabelSetStudy::kSort) return kOrders.match(text).hasMatch();
    if (key == LabelSetStudy::kWorker) return !text.isEmpty();
    if (key == LabelSetStudy::kMore) return text.toUInt() >= 1 && text.toUInt() <= kMaxFurtherAnswers;
    bool isNumber = false;
    const double value = text.toDouble(&isNumber);
    return (key == LabelSetStudy::kPay || key == LabelSetStudy::kFee) && isNumber && value >= 0 && value <= 1e9;
}

Result<StudiedLabelsPtr> studiedLabelsOf(Result<LabelSet> set, const LabelStudySettings& settings, const Progress& progress) {
    if (!set) return set.error();
    if (set->votes.empty()) return failureOf(LabelSetStudy::tr("Nobody has answered in this run."));
    LabelStudy study = studyLabels(*set, settings, &progress);
    return std::make_shared<const StudiedLabels>(std::move(*set), std::move(study));
}

}  // namespace

LabelSetStudy::LabelSetStudy(Studio* studio) : studio_(studio) {
    connect(&job_, &BackgroundJob::busyChanged, this, &LabelSetStudy::changed);
    connect(studio, &Studio::answersChanged, this, &LabelSetStudy::followSource);
}

void LabelSetStudy::setWanted(bool wanted) {
    wanted_ = wanted;
    followSource();
}

void LabelSetStudy::open(const QString& path) {
    path_ = QFileInfo(path).absoluteFilePath();
    prefersRun_ = false;
    stale_ = true;
    options_.remove(kSort);
    options_.remove(kWorker);
    followSource();
}

bool LabelSetStudy::crowdOnShow() const {
    const RunEntry* entry = studio_->runs().byRun(studio_->view().run());
    return entry != nullptr && crowdLedgerIn(*entry->digest) != nullptr;
}

void LabelSetStudy::preferRun(bool prefers) {
    prefersRun_ = prefers;
    followSource();
}

void LabelSetStudy::followSource() {
    if (!wanted_ && !stale_) return;
    const RunPtr run = ofRun() ? studio_->view().run() : nullptr;
    if (std::exchange(stale_, false) || run != run_) {
        digest_ = run ? studio_->runs().byRun(run)->digest : nullptr;
        run_ = run;
        labels_ = nullptr;
        error_.reset();
        takePayOfRun();
        compute();
    }
    emit changed();
}

void LabelSetStudy::takePayOfRun() {
    defaults_ = {};
    currency_.clear();
    if (!run_) return;
    const CrowdPlan& plan = *crowdPlanOf(run_->scenario->system.get());
    double paid = 0, answers = 0;
    for (const CrowdAnswer& answer : crowdLedgerIn(*digest_)->answers) {
        paid += answer.paid;
        answers += answer.end == CrowdAnswer::End::answered ? 1 : 0;
    }
    if (answers > 0) defaults_.pay = QString::number(paid / answers, 'g', 3).toDouble();
    defaults_.fee = plan.settings.fee;
    currency_ = plan.currency;
}

QMap<QString, QString> LabelSetStudy::options() const {
    QMap<QString, QString> options = options_;
    if (!run_ && !path_.isEmpty()) options.insert(kFile, path_);
    return options;
}

void LabelSetStudy::setOptions(const QMap<QString, QString>& options) {
    const std::uint32_t more = settings().more;
    options_ = options;
    options_.removeIf([](const auto& option) { return !isLabelOption(option.key(), option.value()); });
    if (settings().more != more) compute();
    emit changed();
}

void LabelSetStudy::setOption(const QString& key, const QString& value) {
    QMap<QString, QString> options = options_;
    options.insert(key, value);
    setOptions(options);
}

LabelStudySettings LabelSetStudy::settings() const {
    LabelStudySettings settings = defaults_;
    if (options_.contains(kPay)) settings.pay = options_[kPay].toDouble();
    if (options_.contains(kFee)) settings.fee = options_[kFee].toDouble();
    if (options_.contains(kMore)) settings.more = options_[kMore].toUInt();
    return settings;
}

LabelResults LabelSetStudy::results() const {
    const LabelStudySettings chosen = settings();
    return {labels_, forecast_, chosen, ReportMedium::window, chosen.price(1), currency_};
}

std::optional<std::uint32_t> LabelSetStudy::worker() const {
    if (!labels_ || !options_.contains(kWorker)) return std::nullopt;
    const std::vector<Labeller>& workers = labels_->set.workers;
    const auto found = ranges::find(workers, options_[kWorker].toStdString(), &Labeller::name);
    return found == workers.end() ? std::nullopt : std::optional(static_cast<std::uint32_t>(found - workers.begin()));
}

void LabelSetStudy::compute() {
    forecast_ = nullptr;
    const LabelStudySettings inAnswers{.more = settings().more, .pay = 1, .fee = 0};
    job_.start([this, inAnswers, known = labels_, path = path_, run = run_, digest = digest_](Progress& progress,
                                                                                              const BackgroundJob::Post& post) {
        if (!run && path.isEmpty()) return;
        const auto read = [&]() -> Result<LabelSet> {
            if (run) return crowdLedgerIn(*digest)->labelSet(true);
            return readLabelSet(path.toStdString());
        };
        const Result<StudiedLabelsPtr> labels =
            known ? Result<StudiedLabelsPtr>(known) : studiedLabelsOf(read(), inAnswers, progress);
        if (progress.cancelled()) return;
        if (!labels) return post([this, error = labels.error()] { error_ = error; });
        post([this, labels = *labels] {
            if (!labels_ && !run_) studio_->recent().add(path_);
            labels_ = labels;
            emit changed();
        });
        auto forecast =
            std::make_shared<const LabelForecast>(forecastAnswers((*labels)->set, (*labels)->study, inAnswers, &progress));
        if (!progress.cancelled()) post([this, forecast] { forecast_ = forecast; });
    });
}

}  // namespace loom

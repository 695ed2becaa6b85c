// A label set under study: that of a file, or the answers of the crowd's current run. It is no part of the document.
#pragma once

#include <memory>
#include <optional>

#include <QMap>
#include <QObject>

#include "app/session/engine/background_job.h"
#include "app/session/engine/digest.h"
#include "app/session/studio/file_holder.h"
#include "core/base/result.h"
#include "core/features/crowd/model/label_results.h"

namespace loom {

class Studio;

// GUI thread only.
class LabelSetStudy : public QObject, public FileHolder {
    Q_OBJECT

public:
    // The keys of the options. `sort` is "worst", "answers", "name" or "class-N", counted from 1.
    static constexpr const char *kFile = "labels", *kPay = "pay", *kFee = "fee", *kMore = "more", *kSort = "sort",
                                *kWorker = "worker";

    explicit LabelSetStudy(Studio* studio);

    // A run is analysed only while the page is shown.
    void setWanted(bool wanted);
    void open(const QString& path);
    [[nodiscard]] QString heldFile() const override { return path_; }
    [[nodiscard]] bool crowdOnShow() const;
    // The current run is studied where it is of a crowd, and no file is open or the run was asked for.
    [[nodiscard]] bool ofRun() const { return crowdOnShow() && (path_.isEmpty() || prefersRun_); }
    void preferRun(bool prefers);

    [[nodiscard]] QMap<QString, QString> options() const;
    // Ignores unknown keys and invalid values.
    void setOptions(const QMap<QString, QString>& options);
    void setOption(const QString& key, const QString& value);
    // The settings with the options applied. A run supplies its own pay and fee unless the options set them.
    [[nodiscard]] LabelStudySettings settings() const;
    // The worker that the options select.
    [[nodiscard]] std::optional<std::uint32_t> worker() const;

    // Null until the analysis has finished.
    [[nodiscard]] const StudiedLabelsPtr& labels() const { return labels_; }
    // The results at the prices of settings(). The forecast arrives later than the rest.
    [[nodiscard]] LabelResults results() const;
    [[nodiscard]] const std::optional<Error>& error() const { return error_; }
    [[nodiscard]] bool busy() const { return job_.busy(); }

signals:
    void changed();

private:
    void followSource();
    void takePayOfRun();
    void compute();

    Studio* studio_;
    QString path_;
    bool wanted_ = false, prefersRun_ = false, stale_ = false;
    RunPtr run_;  // null while a file is analysed
    DigestPtr digest_;
    QMap<QString, QString> options_;
    LabelStudySettings defaults_;
    std::string currency_;
    StudiedLabelsPtr labels_;  // prices here and in the forecast are counted in paid answers
    std::shared_ptr<const LabelForecast> forecast_;
    std::optional<Error> error_;
    BackgroundJob job_;
};

}  // namespace loom

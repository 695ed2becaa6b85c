#include "app/text/file_filters.h"

#include <QCoreApplication>
#include <QStringList>

namespace loom {

namespace {

struct FileFilters {
    Q_DECLARE_TR_FUNCTIONS(FileFilters)
};

struct Format {
    QString name;
    QStringList patterns;
    bool packed = true;  // also inside gzip or zstd
};

QStringList patternsOf(const Format& format) {
    QStringList patterns = format.patterns;
    if (!format.packed) return patterns;
    for (const char* packing : {".gz", ".zst", ".zstd"})
        for (const QString& plain : format.patterns) patterns << plain + QLatin1String(packing);
    return patterns;
}

QString filterOf(const QString& name, const QStringList& patterns) {
    return QStringLiteral("%1 (%2)").arg(name, patterns.join(' '));
}

// `all` names what the formats have in common.
QString filters(const QString& all, const QList<Format>& formats) {
    QStringList every, each;
    for (const Format& format : formats) {
        const QStringList patterns = patternsOf(format);
        every << patterns;
        each << filterOf(format.name, patterns);
    }
    every.removeDuplicates();
    each.prepend(filterOf(all, every));
    each << filterOf(FileFilters::tr("All files"), {QStringLiteral("*")});
    return each.join(QStringLiteral(";;"));
}

QList<Format> platforms() {
    return {{FileFilters::tr("SimGrid platforms"), {QStringLiteral("*.xml")}},
            {FileFilters::tr("Nodes from Slurm's scontrol or sinfo"), {QStringLiteral("*.txt")}},
            {FileFilters::tr("Clusterloom platforms"), {QStringLiteral("*.json")}}};
}

QList<Format> jobLogs() {
    return {{FileFilters::tr("Logs in the Standard Workload Format"), {QStringLiteral("*.swf")}},
            {FileFilters::tr("Slurm sacct, Nextflow traces and tables of jobs"),
             {QStringLiteral("*.txt"), QStringLiteral("*.csv"), QStringLiteral("*.tsv"), QStringLiteral("*.xlsx")}},
            {FileFilters::tr("Batsim workloads"), {QStringLiteral("*.json")}},
            {FileFilters::tr("Alibaba batch tasks"), {QStringLiteral("*.csv")}},
            {FileFilters::tr("Spark event logs"),
             {QStringLiteral("*eventlog*"), QStringLiteral("app-*"), QStringLiteral("application_*"), QStringLiteral("local-*")},
             false},
            {FileFilters::tr("Dask task streams and Chrome traces"), {QStringLiteral("*.json")}}};
}

Format labelSets() {
    return {FileFilters::tr("Label sets"), {QStringLiteral("*.csv"), QStringLiteral("*.tsv"), QStringLiteral("*.txt"), QStringLiteral("*.xlsx")}};
}

}  // namespace

QString openFilters() {
    const auto one = [](const char* pattern) { return QStringList{QLatin1String(pattern)}; };
    return filters(
        FileFilters::tr("Everything that can be opened"),
        QList<Format>{
            {FileFilters::tr("Scenarios"), one("*.json"), false},
            {FileFilters::tr("Saved runs"), one("*.loom"), false},
            {FileFilters::tr("Lessons"), one("*.md"), false},
            {FileFilters::tr("Spreadsheets of tasks"), one("*.xlsx") + one("*.csv") + one("*.tsv"), false},
            {FileFilters::tr("Recorded builds and tests"), one("*.ninja_log") + one("*.test_durations") + one("*.xml"), false},
            labelSets(),
            {FileFilters::tr("ONNX models"), one("*.onnx"), false},
            {FileFilters::tr("WfFormat workflows"), one("*.json")},
            {FileFilters::tr("Pegasus workflows"), {QStringLiteral("*.dax"), QStringLiteral("*.xml"), QStringLiteral("*.yml")}},
            {FileFilters::tr("Argo workflows"), {QStringLiteral("*.yaml"), QStringLiteral("*.yml"), QStringLiteral("*.json")}},
            {FileFilters::tr("Task graphs in DOT"), {QStringLiteral("*.dot"), QStringLiteral("*.gv")}},
            {FileFilters::tr("Task graphs in GraphML"), one("*.graphml")},
            {FileFilters::tr("Mermaid flowcharts"), one("*.mmd")},
            {FileFilters::tr("Standard Task Graphs"), one("*.stg")},
            {FileFilters::tr("Workflows of the Cloud Workflow Simulator"), one("*.dag")},
            {FileFilters::tr("Edge lists and other graphs of vertices"),
             one("*.txt") + one("*.edges") + one("*.el") + one("*.e") + one("*.mtx") + one("*.gr") + one("*.graph")},
            {FileFilters::tr("Programs of MPI ranks"), one("*.ranks") + one("*.lua"), false},
            {FileFilters::tr("Traces of MPI ranks (SimGrid, OTF2)"), one("*.ti") + one("*.txt") + one("*.otf2")},
            {FileFilters::tr("Task lists"), one("*.txt")},
            {FileFilters::tr("Schedulers' scripts"), one("*.lua"), false}} +
            jobLogs() + platforms());
}

QString labelSetFilters() {
    return filterOf(labelSets().name, patternsOf(labelSets())) + ";;" + filterOf(FileFilters::tr("All files"), {"*"});
}

QString platformFilters() { return filters(FileFilters::tr("Platforms"), platforms()); }

}  // namespace loom

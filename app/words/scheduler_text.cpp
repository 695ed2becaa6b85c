#include "app/words/scheduler_text.h"

#include <QStringList>

#include "app/words/text.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload_sources.h"
#include "core/schedule/scheduler.h"

namespace loom {

Result<Spec> readScheduler(const QString& text) {
    Result<Spec> spec = parseSpec(text.toStdString());
    if (!spec || namesScript(*spec)) return spec;
    if (const Result<std::unique_ptr<Scheduler>> known = makeScheduler(*spec); !known) return known.error();
    return asRegistered(*spec, schedulerRegistry(), "scheduler");
}

QString runTitle(const ScenarioFile& file) {
    if (file.programs.empty() || !hasNoTasks(file)) return toQString(schedulersText(file));
    QStringList names;
    for (const ProgramSpec& program : file.programs) names << toQString(program.run.name);
    names.removeDuplicates();
    return names.join(QStringLiteral(" + "));
}

}  // namespace loom

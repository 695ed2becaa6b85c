// Which nodes a task asks for, in the window's language.
#pragma once

#include <QString>
#include <QStringList>

#include "core/trace/task_account.h"

namespace loom {

QString inWords(Sentence sentence);

// Why other nodes were out of the question for the task; nothing where it may run anywhere.
QStringList placeTexts(const Scenario& scenario, TaskId task);

}  // namespace loom

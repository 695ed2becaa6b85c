// The key "person" of a node, and the key "yourAnswers".
#pragma once

#include "core/features/crowd/model/given_answer.h"
#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeNodePerson(Fields& f, InlineNode& node);
Status checkNodePerson(const InlineNode& node);
void describeYourAnswers(Fields& f, YourAnswers& answers);

}  // namespace loom

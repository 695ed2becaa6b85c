#include "core/scenario/autoscaling_file.h"

namespace loom {

void readAutoscaling(ObjectReader&, Autoscaling&) {}
void putAutoscaling(Json&, const Autoscaling&) {}
std::vector<KeyTable> autoscalingKeyTables() { return {}; }
Status resolveAutoscaling(Scenario&) { return Done{}; }

}  // namespace loom

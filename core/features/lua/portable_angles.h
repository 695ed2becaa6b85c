// Trigonometric functions that give the same bits on every processor, as those of core/base/portable.h do. The result is nearly
// always the closest double. Angles are in radians.
#pragma once

namespace loom {

double portableSin(double angle);
double portableCos(double angle);
double portableTan(double angle);
double portableAsin(double x);
double portableAcos(double x);
double portableAtan2(double y, double x);

}  // namespace loom

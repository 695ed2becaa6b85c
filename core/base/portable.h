// Results of log, exp and pow that are the same with every compiler and processor.
#pragma once

namespace loom {

// Rounded to 24 bits, which hides the last bit in which log, exp and pow differ between maths libraries.
inline double portable(double value) { return static_cast<double>(static_cast<float>(value)); }

// These use only the four basic operations, so they give the same bits on every processor; the C library's functions differ with
// and without FMA. The result is nearly always the closest double. They take about ten times as long as the library's.
double portableLog(double x);
double portableExp(double x);
double portablePow(double base, double exponent);

}  // namespace loom

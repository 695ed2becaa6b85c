// The few special functions the laws share. Pure; arguments outside a domain give nan or infinity.
#pragma once

#include <vector>

namespace loom::laws {

double binomial(int n, int k);                      // n choose k, as a double
double binomialTail(int n, int atLeast, double p);  // P(X >= atLeast), X ~ Binomial(n, p)
double harmonic(int n);                             // H_n = 1 + 1/2 + ... + 1/n

// P(X = k) for k from 0 to n, X ~ Binomial(n, p).
std::vector<double> binomialChances(int n, double p);
// P(exactly `hits` of `draws` things drawn from `all` are among the `marked` ones).
double hypergeometric(int all, int marked, int draws, int hits);

}  // namespace loom::laws

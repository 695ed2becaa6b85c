// Power, money and service level objectives. Units in each comment; prices are inputs, never facts.
#pragma once

#include <span>
#include <utility>

namespace loom::laws {

double powerLinear(double idle, double peak, double load);     // W: Pi + (Pp - Pi) u
double powerEmpirical(double idle, double peak, double load);  // W: Pi + (Pp - Pi)(2u - u^1.4); Fan et al. 2007
// W: straight lines between two or more values at equal steps of the load from 0 to 1, as SPECpower_ssj2008 publishes eleven.
double powerFromTable(std::span<const double> watts, double load);

// Tiers of (size, price per unit): each unit costs its tier's price; beyond the last tier the last price holds.
double tieredCost(double amount, std::span<const std::pair<double, double>> tiers);

double errorBudget(double objective, double window);                 // (1 - SLO) window
double burnConsumed(double burn, double window, double period);      // share of the budget: burn window / period
double burnExhausts(double burn, double period);                     // period / burn
double burnThreshold(double burn, double objective);                 // error rate: burn (1 - SLO)
double burnDetection(double burn, double objective, double window);  // at 100 % errors: threshold * window

}  // namespace loom::laws

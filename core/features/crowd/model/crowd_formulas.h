// Answers of people: how many votes, at what price, and how to combine them.
#pragma once

#include <span>

namespace loom::laws {

double majorityAccuracy(double accuracy, int voters);  // independent voters; a tie counts half; Condorcet 1785
int votersFor(double accuracy, double target);         // smallest odd n; 0 when 10,001 would not do
// Ask until one answer leads by k: P = 1/(1 + (q/p)^k), E[N] = k (2P - 1)/(2p - 1); Wald 1945.
struct Sequential {
    double accuracy = 0;
    double answers = 0;
};
Sequential leadBy(double accuracy, int lead);
Sequential firstTo(double accuracy, int quorum);  // stop when q agree; as accurate as a majority of 2q - 1

// reCAPTCHA (von Ahn et al., Science 2008): the answers until right ones, at a point each, make up what is `missing`. Wrong
// answers never agree.
double answersForPoints(double accuracy, double missing);

// BOINC's adaptive replication: after v >= `needed` valid results in a row a host is trusted with probability 1 - 1/v. Its result
// then stands alone, and leaves v as it is (sched/validator.cpp). The mean share of a host's first `results` that are trusted, if one that is checked is
// found valid with probability `valid`.
double trustedShare(double valid, int results, int needed = 10);

// s; `answers` that take `mean` each, by people who work all the time. The n-th of a person takes n^-learning of the first
// (Wright 1936).
double answeringTime(double answers, double people, double mean, double learning = 0);

// Votes weighted by ln(p/(1-p)) (Nitzan, Paroush 1982).
// Among K classes the weight is ln((K-1) p/(1-p)) (Li, Yu 2014).
double voteWeight(double accuracy, int classes = 2);

double goldPass(double accuracy, int questions, int needed);                             // P(at least t of g known answers right)
double costPerItem(double answers, double fee, double platformShare, double goldShare);  // n fee (1+s) / (1-g)

}  // namespace loom::laws

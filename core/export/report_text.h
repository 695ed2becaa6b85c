// The words of the report in both languages. Inside core/export only.
#pragma once

#include <string>

#include "core/export/report.h"

namespace loom {

enum class Phrase : std::uint8_t {
    languageCode, title, summary, workload, platform, scheduler, network, models, world, outcome, simulated, real,
    finished, failed, stuck, cancelled, timeUp, tasksAndEdges, nodesAndCores, answers, answer, makespan, difference, formulaSerial,
    formulaParallel, formulaBound, thisSimulation, thisRealRun, recorded, lawsNote, law, value, formula, notHere, metrics,
    measure, committed, attempts, failedAttempts, stoppedAttempts, bytesMoved, transfers, busy, wasted, stoppedTime, down, utilisation, throughput,
    meanReady, peakReady, serial, speedup, efficiency, criticalBound, areaBound, lengthRatio, timeline, timelineNote,
    timelineBinned, kinds, lost, stopped, computedWork, nodeDown, otherKinds, course, utilisationCourse, throughputCourse, chain, chainNote, task,
    node, begin, end, duration, waitedFor, gap, causeStart, causeInput, causeCore, links, linksNote, link, bandwidth,
    busyShare, peak, noTransfers, attemptTable, attempt, lane, ended, endCommitted, endLost, endStopped, endOpen, leftOut, reproduce,
    seed, fingerprintOf, version, command, records, wall, scenarioText, scenarioCut, warnings, nothingRan,
    search, searchNote, evaluations, incumbent, aboveBound, lowerBound, provedOptimal,
    fact, show, laws, speedupOn, aboveLeast, lostWork, boundSentence, chainSentence, idleSentence, nodes, tasksDone, received, sent,
    crashes, computedShare, labelled, counted, percentage, answersNote,
    causeAdded, workloads, workloadsNote, priority, mostCores, submitted, response, coreTime, additions, addition, tasks,
    addedAt, notAdded, tasksAdded, hosts, schedulerDown, lostOrders, lostReports, timelineByWorkload, stateSaved, goesOn,
    backupCopy, endGroup, endScheduler, savePoints, restoredTime,
    count  // how many there are
};

// UTF-8 text, not escaped.
std::string phrase(Phrase phrase, ReportLanguage language);

}  // namespace loom

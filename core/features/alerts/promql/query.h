// Evaluates one expression over a store, at one time after another.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/result.h"
#include "core/features/alerts/promql/expression.h"
#include "core/features/alerts/promql/series_store.h"

namespace loom::promql {

struct Element {
    LabelsId labels = 0;
    double value = 0;
};
using Vector = std::vector<Element>;  // a number is one element without labels

struct QueryOptions {
    Time step = Time::fromNanoseconds(15'000'000'000);  // the default step of a subquery
    bool anchored = false;                              // treats every range as anchored
};

// Remembers which series its selectors match, and what becomes of their labels. Expression and store must outlive it; the store
// may grow.
class Query {
public:
    Query(const Expression& expression, SeriesStore& store, QueryOptions options = {})
        : expression_(&expression), store_(&store), options_(options) {}

    // Fails where an operator finds several series for one, or subqueries take too many steps.
    Result<Vector> at(Time time);
    // An estimate of the work so far, in series visited.
    [[nodiscard]] std::uint64_t work() const { return work_; }

private:
    static constexpr LabelsId kUnknown = 0xFFFFFFFF;
    struct Memory {
        std::size_t seen = 0;  // how many series of the selector's name have been matched so far
        std::vector<const StoredSeries*> matched;
        std::vector<LabelsId> keys;  // by LabelsId: its group, or what it is matched by
        std::vector<double> bounds;  // by LabelsId: the number in `le`
    };
    struct Group {
        LabelsId key = 0;
        Vector members;
    };

    Vector evaluate(const Expression& node, Time time);
    double number(const Expression& node, Time time);
    const std::vector<const StoredSeries*>& select(const Expression& selector);
    Vector newest(const Expression& selector, Time time);
    Vector ofRange(const Expression& call, Time time);
    std::vector<StoredSeries> subquery(const Expression& range, Time from, Time to);
    Vector ofValues(const Expression& call, Time time);
    Vector absent(const Expression& call, Time time);
    Vector relabel(const Expression& call, Time time);
    Vector histogram(const Expression& call, Time time);
    Vector aggregate(const Expression& call, Time time);
    Vector withNumber(const Expression& joined, Time time);
    Vector asSets(const Expression& joined, Time time);
    Vector matched(const Expression& joined, Time time);
    LabelsId joinedLabels(const Expression& joined, LabelsId ofMany, LabelsId ofOne, LabelsId key);
    LabelsId keyOf(const Expression& node, Memory& memory, LabelsId id);
    std::vector<Group> groups(const Expression& node, const Vector& elements);
    Vector nameless(Vector elements);
    void fail(const Expression& node, Message cause);

    const Expression* expression_;
    SeriesStore* store_;
    QueryOptions options_;
    std::map<const Expression*, Memory> memories_;  // looked up, never walked
    std::uint64_t work_ = 0, workLimit_ = 0;
    std::optional<Error> error_;
};

}  // namespace loom::promql

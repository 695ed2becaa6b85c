#include "core/features/alerts/promql/query.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/alerts/promql/functions.h"

namespace loom::promql {

namespace {

constexpr std::uint64_t kMaxWorkOfSubqueries = 5'000'000;  // in one evaluation
constexpr std::size_t kLongestMadeLabel = 4096;

// NaN sorts last in both directions.
void sortByValue(Vector& elements, bool descending) {
    stableSort(elements, [descending](const Element& a, const Element& b) {
        if (std::isnan(b.value)) return !std::isnan(a.value);
        return descending ? a.value > b.value : a.value < b.value;
    });
}

}  // namespace

Result<Vector> Query::at(Time time) {
    error_.reset();
    workLimit_ = work_ + kMaxWorkOfSubqueries;
    Vector result = evaluate(*expression_, time);
    if (error_) return *error_;
    return result;
}

void Query::fail(const Expression& node, Message cause) {
    if (!error_) error_ = failureAtColumn(node.begin, std::move(cause));
}

Vector Query::evaluate(const Expression& node, Time time) {
    ++work_;
    const Op op = node.op;
    if (op == Op::number || op == Op::time) return {{0, op == Op::number ? node.number : store_->origin() + time.seconds()}};
    if (op == Op::selector) return newest(node, time);
    if (isSetOperator(op)) return asSets(node, time);
    if (isBetween(op, Op::add, Op::atMost))
        return node.arguments[0].type == node.arguments[1].type && node.type == Type::vector ? matched(node, time)
                                                                                             : withNumber(node, time);
    if (isBetween(op, Op::sum, Op::bottomk)) return aggregate(node, time);
    if (isBetween(op, Op::rate, Op::lastOverTime)) return ofRange(node, time);
    if (op == Op::negate || isBetween(op, Op::abs, Op::clampMax)) return ofValues(node, time);
    if (op == Op::absent || op == Op::absentOverTime) return absent(node, time);
    if (op == Op::histogramQuantile || op == Op::histogramFraction) return histogram(node, time);
    if (op == Op::labelReplace) return relabel(node, time);
    Vector inner = evaluate(node.arguments[0], time);
    if (op == Op::scalar) return {{0, inner.size() == 1 ? inner[0].value : std::numeric_limits<double>::quiet_NaN()}};
    if (op != Op::vector) sortByValue(inner, op == Op::sortDescending);
    return inner;
}

double Query::number(const Expression& node, Time time) {
    return node.op == Op::number ? node.number : evaluate(node, time)[0].value;
}

const std::vector<const StoredSeries*>& Query::select(const Expression& selector) {
    Memory& memory = memories_[&selector];
    for (const std::span<const StoredSeries* const> all = store_->named(selector.name); memory.seen < all.size(); ++memory.seen)
        if (matchesAll(selector.matchers, store_->labels(all[memory.seen]->labels))) memory.matched.push_back(all[memory.seen]);
    work_ += memory.matched.size();
    return memory.matched;
}

Vector Query::newest(const Expression& selector, Time time) {
    Vector result;
    for (const StoredSeries* series : select(selector))
        if (const Sample* sample = series->at(time - selector.offset, store_->lookback()))
            result.push_back({series->labels, sample->value});
    return result;
}

Vector Query::nameless(Vector elements) {
    for (Element& element : elements) element.labels = store_->withoutName(element.labels);
    return elements;
}

// Evaluates at the multiples of the step in (from, to], but not before time zero.
std::vector<StoredSeries> Query::subquery(const Expression& range, Time from, Time to) {
    const std::int64_t step = (range.step > Time::zero() ? range.step : options_.step).nanoseconds();
    std::vector<StoredSeries> all;
    std::unordered_map<LabelsId, std::size_t> places;
    const Time first = Time::fromNanoseconds(from < Time::zero() ? 0 : (from.nanoseconds() / step + 1) * step);
    for (Time time = first; time <= to && !error_; time += Time::fromNanoseconds(step)) {
        if (work_ > workLimit_) fail(range, Message("the subquery has too many steps; give it a longer step, as in [1h:1m]"));
        for (const Element& element : evaluate(range.arguments[0], time)) {
            const auto [place, added] = places.try_emplace(element.labels, all.size());
            if (added) all.push_back({element.labels});
            StoredSeries& series = all[place->second];
            if (added || series.samples.back().time < time) series.append(time, element.value);
        }
    }
    return all;
}

Vector Query::ofRange(const Expression& call, Time time) {
    const bool rangeFirst = call.arguments[0].type == Type::range;
    const Expression& range = call.arguments[rangeFirst ? 0 : 1];
    const double parameter = call.arguments.size() > 1 ? number(call.arguments[rangeFirst ? 1 : 0], time) : 0;
    const Window window{time - range.offset - range.range, time - range.offset, time, range.anchored || options_.anchored,
                        store_->lookback()};
    Vector result;
    const auto add = [&](const StoredSeries& series) {
        if (const std::optional<double> value = applyToRange(call, series, window, parameter, work_))
            result.push_back({series.labels, *value});
    };
    if (range.op == Op::subquery)
        std::ranges::for_each(subquery(range, window.from, window.to), add);
    else
        for (const StoredSeries* series : select(range)) add(*series);
    return call.op == Op::lastOverTime ? result : nameless(std::move(result));
}

Vector Query::ofValues(const Expression& call, Time time) {
    const double first = call.arguments.size() > 1 ? number(call.arguments[1], time) : 1;
    const double second = call.arguments.size() > 2 ? number(call.arguments[2], time) : 1;
    if (call.op == Op::clamp && second < first) return {};
    Vector result = nameless(evaluate(call.arguments[0], time));
    for (Element& element : result)
        element.value = call.op == Op::negate ? -element.value : applyToValue(call.op, element.value, first, second);
    return result;
}

// The answer has the labels that the selector asks for by one equality each.
Vector Query::absent(const Expression& call, Time time) {
    const Expression& inner = call.arguments[0];
    if (!(call.op == Op::absent ? evaluate(inner, time) : ofRange(call, time)).empty()) return {};
    Labels labels;
    for (const LabelMatcher& matcher : inner.matchers)
        if (!matcher.negated && !matcher.pattern && ranges::count(inner.matchers, matcher.label, &LabelMatcher::label) == 1)
            setLabel(labels, matcher.label, matcher.value);
    return {{store_->intern(std::move(labels)), 1}};
}

Vector Query::relabel(const Expression& call, Time time) {
    Vector result = evaluate(call.arguments[0], time);
    std::vector<LabelsId>& known = memories_[&call].keys;
    known.resize(store_->labelSets(), kUnknown);
    const LabelMatcher& source = call.matchers[0];
    for (Element& element : result) {
        LabelsId& made = known[element.labels];
        if (made == kUnknown && source.pattern) {
            Labels labels = store_->labels(element.labels);
            if (const std::optional<std::string> value =
                    source.pattern->replace(labelValue(labels, source.label), call.arguments[2].name))
                setLabel(labels, call.arguments[1].name, value->substr(0, kLongestMadeLabel));
            made = store_->intern(std::move(labels));
        }
        element.labels = made;
    }
    return result;
}

LabelsId Query::keyOf(const Expression& node, Memory& memory, LabelsId id) {
    if (node.only && node.labels.empty()) return 0;
    if (id >= memory.keys.size()) memory.keys.resize(store_->labelSets(), kUnknown);
    if (memory.keys[id] != kUnknown) return memory.keys[id];
    const bool ofBuckets = node.op == Op::histogramQuantile || node.op == Op::histogramFraction;
    Labels labels = store_->labels(id);
    ranges::erase_if(labels, [&](const Label& label) {
        const bool listed = ofBuckets ? label.first == "le" : ranges::count(node.labels, label.first) > 0;
        return node.only ? !listed : listed || label.first == kNameLabel;
    });
    return memory.keys[id] = store_->intern(std::move(labels));
}

// Groups are in the order of their first members.
std::vector<Query::Group> Query::groups(const Expression& node, const Vector& elements) {
    Memory& memory = memories_[&node];
    std::vector<Group> all;
    std::unordered_map<LabelsId, std::size_t> places;
    std::size_t place = 0;
    for (const Element& element : elements) {
        if (const LabelsId key = keyOf(node, memory, element.labels); all.empty() || all[place].key != key) {
            place = places.try_emplace(key, all.size()).first->second;
            if (place == all.size()) all.push_back({key, {}});
        }
        all[place].members.push_back(element);
    }
    return all;
}

Vector Query::histogram(const Expression& call, Time time) {
    const bool isQuantile = call.op == Op::histogramQuantile;
    const double first = number(call.arguments[0], time), second = isQuantile ? 0 : number(call.arguments[1], time);
    Vector elements = evaluate(call.arguments.back(), time), result;
    std::vector<double>& bounds = memories_[&call].bounds;
    const double none = std::numeric_limits<double>::quiet_NaN();
    bounds.resize(store_->labelSets(), none);
    ranges::erase_if(elements, [&](const Element& element) {
        double& bound = bounds[element.labels];
        if (std::isnan(bound)) bound = parseSample(labelValue(store_->labels(element.labels), "le")).value_or(none);
        return std::isnan(bound);
    });
    for (const Group& group : groups(call, elements)) {
        std::vector<Bucket> buckets;
        buckets.reserve(group.members.size());
        for (const Element& member : group.members) buckets.push_back({bounds[member.labels], member.value});
        result.push_back({group.key, isQuantile ? bucketQuantile(first, buckets) : bucketFraction(first, second, buckets)});
    }
    return result;
}

Vector Query::aggregate(const Expression& call, Time time) {
    const double parameter = call.arguments.size() > 1 ? number(call.arguments[0], time) : 0;
    Vector result;
    std::vector<double> values;
    for (Group& group : groups(call, evaluate(call.arguments.back(), time))) {
        if (call.op == Op::topk || call.op == Op::bottomk) {
            sortByValue(group.members, call.op == Op::topk);
            for (std::size_t i = 0; i < group.members.size() && static_cast<double>(i + 1) <= parameter; ++i)
                result.push_back(group.members[i]);
            continue;
        }
        values.clear();
        for (const Element& member : group.members) values.push_back(member.value);
        result.push_back({group.key, reduce(call.op, values, parameter)});
    }
    return result;
}

// A comparison keeps the series for which it holds, with their values.
Vector Query::withNumber(const Expression& joined, Time time) {
    const bool numberFirst = joined.arguments[1].type == Type::vector;
    const double other = number(joined.arguments[numberFirst ? 0 : 1], time);
    Vector result = evaluate(joined.arguments[numberFirst ? 1 : 0], time);
    const auto apply = [&](const Element& element) {
        return numberFirst ? applyOperator(joined.op, other, element.value) : applyOperator(joined.op, element.value, other);
    };
    if (isComparison(joined.op) && !joined.asBool) {
        ranges::erase_if(result, [&](const Element& element) { return apply(element) == 0; });
        return result;
    }
    for (Element& element : result) element.value = apply(element);
    return nameless(std::move(result));
}

Vector Query::asSets(const Expression& joined, Time time) {
    Vector left = evaluate(joined.arguments[0], time);
    if (left.empty() && joined.op != Op::either) return left;
    const Vector right = evaluate(joined.arguments[1], time);
    Memory& memory = memories_[&joined];
    std::unordered_set<LabelsId> keys;
    for (const Element& element : joined.op == Op::either ? std::as_const(left) : right)
        keys.insert(keyOf(joined, memory, element.labels));
    const auto isKnown = [&](const Element& element) { return keys.contains(keyOf(joined, memory, element.labels)); };
    if (joined.op == Op::either)
        std::ranges::remove_copy_if(right, std::back_inserter(left), isKnown);
    else
        ranges::erase_if(left, [&](const Element& element) { return isKnown(element) == (joined.op == Op::unless); });
    return left;
}

// resultMetric of promql/engine.go
LabelsId Query::joinedLabels(const Expression& joined, LabelsId ofMany, LabelsId ofOne, LabelsId key) {
    const bool keepsName = isComparison(joined.op) && !joined.asBool;
    if (joined.many == Many::none && (!keepsName || joined.only)) return keepsName ? key : store_->withoutName(key);
    const LabelsId base = keepsName ? ofMany : store_->withoutName(ofMany);
    const std::vector<std::string>& changed = joined.many == Many::none ? joined.labels : joined.copied;
    if (changed.empty()) return base;
    Labels labels = store_->labels(base);
    for (const std::string& name : changed)
        setLabel(labels, name, joined.many == Many::none ? "" : labelValue(store_->labels(ofOne), name));
    return store_->intern(std::move(labels));
}

Vector Query::matched(const Expression& joined, Time time) {
    const bool swapped = joined.many == Many::right;
    const Vector many = evaluate(joined.arguments[swapped ? 1 : 0], time),
                 one = evaluate(joined.arguments[swapped ? 0 : 1], time);
    if (many.empty()) return {};
    Memory& memory = memories_[&joined];
    struct Partner {
        const Element* element;
        bool taken = false;
    };
    std::unordered_map<LabelsId, Partner> partners;
    for (const Element& element : one)
        if (const LabelsId key = keyOf(joined, memory, element.labels); !partners.try_emplace(key, Partner{&element}).second)
            fail(joined.arguments[swapped ? 0 : 1],
                 Message("several series here match %1; aggregate them, or name more labels in on()",
                         {labelsText(store_->labels(key))}));
    Vector result;
    for (const Element& element : many) {
        const LabelsId key = keyOf(joined, memory, element.labels);
        const auto partner = partners.find(key);
        if (partner == partners.end()) continue;
        const Element& other = *partner->second.element;
        const double left = swapped ? other.value : element.value;
        const double value = applyOperator(joined.op, left, swapped ? element.value : other.value);
        const bool filters = isComparison(joined.op) && !joined.asBool;
        if (filters && value == 0) continue;
        if (std::exchange(partner->second.taken, true) && joined.many == Many::none)
            fail(joined, Message("several series on the left match %1; write group_left, or aggregate them",
                                 {labelsText(store_->labels(key))}));
        result.push_back({joinedLabels(joined, element.labels, other.labels, key), filters ? left : value});
    }
    return result;
}

}  // namespace loom::promql

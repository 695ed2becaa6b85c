// Where the outputs of the maps of one shuffle lie.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "core/base/id.h"

namespace loom {

// A number of maps, and the bytes of their outputs.
struct OutputSum {
    std::uint32_t maps = 0;
    double bytes = 0;

    void add(OutputSum more) { *this = {maps + more.maps, bytes + more.bytes}; }
    void take(OutputSum part) { *this = {maps - part.maps, maps == part.maps ? 0 : std::max(0.0, bytes - part.bytes)}; }
};

// Some positions of a log of outputs.
class LogExtract {
public:
    // Positions must be added in ascending order.
    void add(std::uint32_t position, double bytes);
    // The positions in [first, end). O(log n).
    [[nodiscard]] std::span<const std::uint32_t> between(std::uint32_t first, std::uint32_t end) const;
    [[nodiscard]] OutputSum sum(std::uint32_t first, std::uint32_t end) const;

private:
    std::vector<std::uint32_t> positions_;
    std::vector<double> sums_{0};  // prefix sums of bytes
};

// Maps are numbered from 0. The first output of each is also entered in a log, in the order of arrival, so that a fetch knows
// what it has by one position there, and the bytes of any stretch are a difference of sums.
class MapOutputs {
public:
    struct Holder {
        double bytes = 0;                   // bytes that it holds now
        std::set<std::uint32_t> maps = {};  // maps whose output it holds now
        LogExtract entries = {};            // log entries that name it
    };

    explicit MapOutputs(std::uint32_t maps) : rows_(maps), missing_(maps) {}

    // The map must have no output.
    void add(std::uint32_t map, NodeId node, double bytes);
    // The map must have an output.
    void remove(std::uint32_t map);

    [[nodiscard]] std::uint32_t maps() const { return static_cast<std::uint32_t>(rows_.size()); }
    [[nodiscard]] std::uint32_t missing() const { return missing_; }
    [[nodiscard]] bool complete() const { return missing_ == 0; }
    [[nodiscard]] bool has(std::uint32_t map) const { return rows_[map].there; }
    [[nodiscard]] NodeId node(std::uint32_t map) const { return has(map) ? rows_[map].node : NodeId::none(); }
    // Where its output is, or was last.
    [[nodiscard]] NodeId lastNode(std::uint32_t map) const { return rows_[map].node; }
    [[nodiscard]] double bytes(std::uint32_t map) const { return rows_[map].bytes; }
    [[nodiscard]] double bytes() const { return bytes_; }  // the total of all current outputs
    [[nodiscard]] double bytesOn(NodeId node) const;
    [[nodiscard]] std::vector<std::uint32_t> on(NodeId node) const;  // ascending
    // Includes nodes that no longer hold anything.
    [[nodiscard]] const std::map<NodeId, Holder>& holders() const { return holders_; }

    [[nodiscard]] std::uint32_t logged() const { return static_cast<std::uint32_t>(log_.size()); }
    [[nodiscard]] std::uint32_t mapAt(std::uint32_t position) const { return log_[position]; }
    // At least logged() where the map has never had an output.
    [[nodiscard]] std::uint32_t positionOf(std::uint32_t map) const { return rows_[map].position; }
    [[nodiscard]] double bytesBetween(std::uint32_t first, std::uint32_t end) const { return sums_[end] - sums_[first]; }
    // Positions whose output was lost, whether or not there is a new one.
    [[nodiscard]] const std::set<std::uint32_t>& outdated() const { return outdated_; }
    // The node that the log has at this position.
    [[nodiscard]] NodeId firstNodeAt(std::uint32_t position) const { return rows_[log_[position]].firstNode; }

private:
    struct Row {
        NodeId node = {}, firstNode = {};
        std::uint32_t position = ~std::uint32_t{0};
        bool there = false;
        double bytes = 0;
    };

    std::vector<Row> rows_;
    std::map<NodeId, Holder> holders_;
    std::vector<std::uint32_t> log_;
    std::vector<double> sums_{0};
    std::set<std::uint32_t> outdated_;
    std::uint32_t missing_;
    double bytes_ = 0;
};

}  // namespace loom

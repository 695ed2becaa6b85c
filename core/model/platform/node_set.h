// A set of nodes with one bit for each, visited in ascending order.
#pragma once

#include <bit>
#include <cassert>
#include <cstdint>
#include <iterator>
#include <span>
#include <vector>

#include "core/base/id.h"

namespace loom {

class NodeSet {
public:
    // Visits the nodes that two sets have in common, and is its own range. Any change of a set invalidates it.
    class Iterator {
    public:
        Iterator(const NodeSet& a, const NodeSet& b)
            : a_(a.words_.data()), b_(b.words_.data()), wordCount_(a.size_ > 0 ? a.words_.size() : 0) {
            assert(a.words_.size() == b.words_.size());
            skipEmptyWords();
        }
        NodeId operator*() const { return NodeId(64 * (nextWord_ - 1) + static_cast<std::size_t>(std::countr_zero(bits_))); }
        void operator++() {
            bits_ &= bits_ - 1;
            skipEmptyWords();
        }
        bool operator==(std::default_sentinel_t) const { return bits_ == 0; }
        [[nodiscard]] Iterator begin() const { return *this; }
        [[nodiscard]] static std::default_sentinel_t end() { return {}; }

    private:
        void skipEmptyWords() {
            for (; bits_ == 0 && nextWord_ < wordCount_; ++nextWord_) bits_ = a_[nextWord_] & b_[nextWord_];
        }

        const std::uint64_t *a_, *b_;
        std::size_t wordCount_, nextWord_ = 0;
        std::uint64_t bits_ = 0;  // the members of the current word that are still to be visited
    };

    NodeSet() = default;
    // An empty set for ids below `nodes`.
    explicit NodeSet(std::size_t nodes) : words_((nodes + 63) / 64) {}

    [[nodiscard]] std::uint32_t size() const { return size_; }
    [[nodiscard]] bool empty() const { return size_ == 0; }
    [[nodiscard]] bool contains(NodeId node) const { return (words_[node.index() / 64] >> (node.value % 64) & 1U) != 0; }
    [[nodiscard]] std::span<const std::uint64_t> words() const { return words_; }
    void set(NodeId node, bool isMember = true) {
        if (contains(node) == isMember) return;
        words_[node.index() / 64] ^= std::uint64_t{1} << (node.value % 64);
        size_ = isMember ? size_ + 1 : size_ - 1;
    }
    void clear() {
        if (!empty()) words_.assign(words_.size(), 0);
        size_ = 0;
    }

    [[nodiscard]] Iterator begin() const { return {*this, *this}; }
    [[nodiscard]] static std::default_sentinel_t end() { return {}; }
    [[nodiscard]] Iterator alsoIn(const NodeSet& other) const { return {*this, other}; }
    [[nodiscard]] NodeId first() const { return empty() ? NodeId::none() : *begin(); }
    // The first member not before `from`; none() when there is none.
    [[nodiscard]] NodeId next(NodeId from) const {
        std::uint64_t wanted = ~std::uint64_t{0} << (from.value % 64);
        for (std::size_t word = from.index() / 64; word < words_.size(); ++word, wanted = ~std::uint64_t{0})
            if (const std::uint64_t bits = words_[word] & wanted; bits != 0)
                return NodeId(word * 64 + static_cast<std::size_t>(std::countr_zero(bits)));
        return NodeId::none();
    }

private:
    std::vector<std::uint64_t> words_;
    std::uint32_t size_ = 0;
};

}  // namespace loom

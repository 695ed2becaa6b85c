// A few blocks of a file system with the nodes that hold their replicas, as pictures of a placement show them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/features/storage/storage_state.h"

namespace loom {

struct BlockSample {
    struct Column {
        NodeId node;
        bool live = true;
    };
    struct Rack {
        std::string name;                  // empty for nodes without a group
        std::size_t first = 0, count = 0;  // the rack's range of columns
    };
    struct Row {
        std::uint32_t block = 0;
        bool lost = false;
        std::vector<std::size_t> replicas;  // column indices; replicas on nodes that are not live cannot be read
    };

    std::vector<Column> columns;  // the data nodes, rack by rack
    std::vector<Rack> racks;
    std::vector<Row> rows;
    std::uint32_t blocks = 0, lost = 0;  // counted over all blocks, not the sample
};

// Picks at most `most` blocks, ascending. Up to a third are blocks lost in `atEnd`; the rest are the first blocks.
std::vector<std::uint32_t> blocksToSample(const StorageLayout& layout, const StorageState& atEnd, std::size_t most);
// The layout must have a file system.
BlockSample sampleBlocks(const StorageLayout& layout, const StorageState& state, const std::vector<std::uint32_t>& blocks);

}  // namespace loom

// What a prediction rests on, so that its reader can tell how far to trust it.
#pragma once

#include <string>
#include <vector>

namespace loom {

// Sentences in English; resources/translations/registry_zh_CN.ts has their Chinese. An empty one does not apply.
struct Evidence {
    std::string recorded{};                  // what really happened
    std::string backtest{};                  // the model's error on data that it was not fitted to
    std::vector<std::string> assumptions{};  // that the input cannot confirm

    // All that apply, in this order.
    [[nodiscard]] std::vector<std::string> sentences() const {
        std::vector<std::string> all{recorded, backtest};
        all.insert(all.end(), assumptions.begin(), assumptions.end());
        std::erase(all, "");
        return all;
    }
};

}  // namespace loom

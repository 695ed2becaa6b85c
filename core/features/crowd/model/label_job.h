// Items that people are to label.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/features/crowd/model/label_set.h"
#include "core/workloads/job_form_kind.h"

namespace loom {

struct LabelItem {
    std::string name;
    Label truth = kNoLabel;  // kNoLabel only in a recorded set without it
    double difficulty = 0;   // on the scale of a person's skill; 0: people are as right as their accuracy says
    double length = 1;       // factor of the time that an answer takes
};

// What a model says of an item: a model-labelled answer.
struct ModelGuess {
    Label label = kNoLabel;  // kNoLabel if the model gives no label for this item
    double confidence = 0;   // its probability for that label, 0 to kMaxConfidence
};
// No model is certain, so that a threshold of 1 leaves every item to people.
inline constexpr double kMaxConfidence = 1 - 1e-9;

struct ModelLabels {
    std::string name;                 // "digit network"
    std::vector<ModelGuess> guesses;  // by item
    double work = 0;                  // flop per item
    // Makes a guess from an item's picture, on any thread. Empty: the model is simulated, or its guesses were read from a file.
    Function<ModelGuess(std::span<const std::uint8_t> picture)> recognise = {};
};

// A square greyscale image for each item.
struct ItemPictures {
    std::uint32_t side = 0;           // pixels; 0: the items have no pictures
    std::vector<std::uint8_t> ink{};  // item by item, row by row; 0 is paper, 255 is full ink
};

// A model's accuracy on held-out examples, which are neither items nor training data.
struct Retraining {
    double before = 0, after = 0;
};

// Immutable.
struct LabelJob {
    static constexpr JobFormKind kForm{Text("a set of items to label"), Text("'labelling' or 'digits'")};

    std::vector<std::string> classes;
    std::vector<LabelItem> items;
    std::vector<ModelLabels> models = {};  // models see every item before people do
    ItemPictures pictures = {};
    // The recorded set, if any, with the same items and classes. A person named like one of its workers replays exactly that
    // worker's answers.
    std::shared_ptr<const LabelSet> recorded = {};
    // Retrains the model on its earlier data plus these labels, one per item or kNoLabel. Empty if the model cannot learn.
    Function<Retraining(std::span<const Label>)> retrain = {};
};

// The job of labelling a recorded set again. Its workers that are models become the job's models, unless it has no others. Their
// confidence is their accuracy as weighted votes estimate it.
[[nodiscard]] LabelJob labelJobOf(std::shared_ptr<const LabelSet> recorded);

}  // namespace loom

#include "core/features/readers/column_matcher.h"

#include <algorithm>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"

namespace loom {
namespace {

constexpr std::size_t kUnlisted = std::string_view::npos;

std::size_t placeInWordList(std::string_view word, std::string_view list) {
    for (std::size_t at = word.empty() ? kUnlisted : list.find(word, 1); at != kUnlisted; at = list.find(word, at + 1))
        if (list[at - 1] == ' ' && list.substr(at + word.size()).starts_with(' ')) return at;
    return kUnlisted;
}

std::size_t rankOfSynonym(std::string_view key, const ColumnDef& def) {
    std::size_t rank = placeInWordList(key, def.synonyms);
    for (std::size_t cut = 1; rank == kUnlisted && !def.endings.empty() && cut < key.size(); ++cut)
        if (isListedWord(key.substr(cut), def.endings)) rank = placeInWordList(key.substr(0, cut), def.synonyms);
    return rank;
}

bool isUnitOf(std::string_view unit, Dimension dimension) { return parseQuantity("1 " + withTimeSymbol(unit), dimension).ok(); }

bool isUnitWord(std::string_view word) {
    return isListedWord(word, " utc unix epoch ts timestamp ") || isUnitOf(word, Dimension::time) ||
           isUnitOf(word, Dimension::memory);
}

// `key` is the words joined. A name that is a unit itself, such as "Minutes", overrides `unit`.
std::optional<TitleMatch> matchTitleWords(const std::vector<std::string>& words, std::string_view key, std::string_view unit,
                                          std::span<const ColumnDef> defs) {
    if (unit.starts_with("in ")) unit.remove_prefix(3);
    for (std::size_t def = 0; def < defs.size(); ++def)
        if (const std::size_t rank = rankOfSynonym(key, defs[def]); rank != kUnlisted)
            return TitleMatch{def, rank, std::string(words.size() == 1 && isUnitWord(key) ? key : unit)};
    for (std::size_t def = 0; words.size() > 1 && def < defs.size(); ++def) {
        if (defs[def].isQualifier == nullptr || !defs[def].isQualifier(words[0])) continue;
        if (const std::size_t rank = rankOfSynonym(key.substr(words[0].size()), defs[def]); rank != kUnlisted)
            return TitleMatch{def, defs[def].synonyms.size() + rank, std::string(unit)};
    }
    return std::nullopt;
}

}  // namespace

ColumnTitle::ColumnTitle(std::string_view written, const TitleSyntax& syntax) : syntax_(syntax) {
    if (written.size() > kLongestColumnTitle) return;
    name_ = plainTyped(written);
    if (const std::size_t open = name_.find_first_of(syntax.unitMarks); open != std::string::npos) {
        unit_.emplace(trim(std::string_view(name_).substr(open + 1, name_.find_first_of(")]", open) - open - 1)));
        name_.resize(open);
    }
    words_ = wordsOfTitle(name_, syntax);
    key_ = joinTexts(words_, "");
}

std::optional<TitleMatch> ColumnTitle::match(std::span<const ColumnDef> defs) const {
    const auto allows = [&](UnitSuffix suffix) { return ranges::find(defs, suffix, &ColumnDef::unitSuffix) != defs.end(); };
    std::optional<TitleMatch> found = matchTitleWords(words_, key_, unit_.value_or(""), defs);
    if (!found && allows(UnitSuffix::word)) found = matchBeforeUnitWord(defs);
    if (!found && !unit_ && allows(UnitSuffix::attached)) found = matchBeforeAttachedUnit(defs);
    return found;
}

std::optional<TitleMatch> ColumnTitle::matchBeforeUnitWord(std::span<const ColumnDef> defs) const {
    if (words_.size() < 2 || !isUnitWord(words_.back())) return std::nullopt;
    std::vector<std::string> words(words_.begin(), words_.end() - 1);
    if (words.back() == "in") words.pop_back();
    const std::optional<TitleMatch> found = matchTitleWords(words, joinTexts(words, ""), {}, defs);
    if (!found || defs[found->def].unitSuffix != UnitSuffix::word) return std::nullopt;
    return TitleMatch{found->def, found->rank, words_.back()};
}

std::optional<TitleMatch> ColumnTitle::matchBeforeAttachedUnit(std::span<const ColumnDef> defs) const {
    const std::string_view name = name_;
    for (std::size_t cut = 1; cut < name.size(); ++cut) {
        std::string_view unit = name.substr(cut);
        const bool isPlural = unit == "s";
        const auto skipMarks = [&] { unit.remove_prefix(std::min(unit.find_first_not_of(" \r\n_-/,"), unit.size())); };
        skipMarks();
        if (lowerCase(unit).starts_with("in")) unit.remove_prefix(2);
        skipMarks();
        const std::vector<std::string> words = wordsOfTitle(name.substr(0, cut), syntax_);
        std::optional<TitleMatch> found = matchTitleWords(words, joinTexts(words, ""), isPlural ? "" : unit, defs);
        if (!found || defs[found->def].unitSuffix != UnitSuffix::attached) continue;
        if (unit.find(':') != std::string_view::npos || isUnitOf(unit, defs[found->def].dimension)) return found;
    }
    return std::nullopt;
}

MatchedColumns matchColumns(std::span<const std::string> titles, std::span<const ColumnDef> defs, const TitleSyntax& syntax) {
    MatchedColumns matched{std::vector<MatchedColumn>(defs.size()), {}};
    std::vector<std::size_t> ranks(defs.size(), kUnlisted);
    for (std::size_t index = 0; index < titles.size(); ++index) {
        std::size_t loser = index;
        if (const std::optional<TitleMatch> found = ColumnTitle(titles[index], syntax).match(defs);
            found && found->rank < ranks[found->def]) {
            ranks[found->def] = found->rank;
            loser = std::exchange(matched.columns[found->def], {index, found->unit}).index;
        }
        if (loser < titles.size() && !titles[loser].empty()) matched.ignored.push_back(titles[loser]);
    }
    return matched;
}

std::vector<std::string> wordsOfTitle(std::string_view title, const TitleSyntax& syntax) {
    std::vector<std::string> words;
    bool isInWord = false;
    for (std::size_t i = 0; i < title.size(); ++i) {
        const char c = title[i];
        const bool separates = static_cast<unsigned char>(c) <= ' ' || syntax.punctuation.find(c) != std::string_view::npos;
        const bool isCapital = c >= 'A' && c <= 'Z';
        if (!separates && (!isInWord || (isCapital && title[i - 1] >= 'a' && title[i - 1] <= 'z'))) {
            if (words.size() == kLongestColumnTitle) break;
            words.emplace_back();
        }
        isInWord = !separates;
        if (isInWord) words.back() += isCapital ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return words;
}

bool isListedWord(std::string_view word, std::string_view list) { return placeInWordList(word, list) != kUnlisted; }

std::string withTimeSymbol(std::string_view unit) {
    static constexpr std::pair<const char*, std::string_view> kWords[]{
        {"s", " sek sekunde sekunden seconde secondes segundo segundos "},
        {"min", " minuten minuto minutos "},
        {"h", " std stunde stunden heure heures hora horas "},
        {"d", " tag tage tagen jour jours día días "}};
    const std::string word = lowerCase(unit.substr(0, unit.find_last_not_of('.') + 1));
    for (const auto& [symbol, words] : kWords)
        if (isListedWord(word, words)) return symbol;
    return std::string(unit);
}

}  // namespace loom

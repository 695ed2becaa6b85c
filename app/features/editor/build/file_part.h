// A place in a scenario file, and the blanks of sentences that edit it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/features/editor/build/editable_sentence.h"
#include "core/base/function.h"
#include "core/base/spec.h"

namespace loom {

// The path from the root of any scenario file to a member. It is untyped, so that all kinds of parts share its code.
class PartPath {
public:
    using Step = void* (*)(void* outer, std::size_t argument);  // null where `outer` has no such place

    [[nodiscard]] PartPath then(Step step, std::size_t argument) const;
    // Extends the path to the member at address `member` of the object at `outer`.
    [[nodiscard]] PartPath toMember(const void* outer, const void* member) const;
    [[nodiscard]] void* follow(ScenarioFile& file) const;

private:
    std::vector<std::pair<Step, std::size_t>> steps_;
};

template <class Value>
struct TypedPartPath : PartPath {
    Value* operator()(ScenarioFile& file) const { return static_cast<Value*>(follow(file)); }
};

// Valid as long as its file. Its blanks and changes apply to any file, and ignore one that lacks this part.
template <class Value>
struct FilePart {
    std::string key{};  // the part's path; an empty member name adds nothing to it
    const Value* now = nullptr;
    TypedPartPath<Value> reach{};
    bool stated = false;  // the value differs from its default

    const Value* operator->() const { return now; }
    [[nodiscard]] std::string keyOf(const std::string& name) const {
        return key + (key.empty() || name.empty() ? "" : ".") + name;
    }

    template <class Member, class Owner>
    [[nodiscard]] FilePart<Member> at(const std::string& name, Member Owner::*member) const {
        static const Owner absent{};
        const Member& held = now->*member;
        return {keyOf(name), &held, {reach.toMember(now, &held)}, held != absent.*member};
    }
    // A feature's settings. The part must be the whole file.
    template <class Settings>
    [[nodiscard]] FilePart<Settings> of(const std::string& name) const {
        const PartPath::Step step = [](void* outer, std::size_t) -> void* {
            return &static_cast<Value*>(outer)->template of<Settings>();
        };
        const Settings& held = now->template of<Settings>();
        return {keyOf(name), &held, {reach.then(step, 0)}, held != Settings()};
    }
    // The part must be a list.
    [[nodiscard]] auto element(std::size_t i) const {
        const PartPath::Step step = [](void* outer, std::size_t index) -> void* {
            Value& list = *static_cast<Value*>(outer);
            return index < list.size() ? &list[index] : nullptr;
        };
        return FilePart<typename Value::value_type>{keyOf(std::to_string(i)), &(*now)[i], {reach.then(step, i)}, true};
    }
    [[nodiscard]] ScenarioChange removalOf(std::size_t i) const {
        return change([i](Value& list) {
            if (i < list.size()) list.erase(list.begin() + static_cast<std::ptrdiff_t>(i));
        });
    }
    // The part must be an optional with a value.
    [[nodiscard]] auto value() const {
        const PartPath::Step step = [](void* outer, std::size_t) -> void* {
            Value& held = *static_cast<Value*>(outer);
            return held ? &*held : nullptr;
        };
        return FilePart<typename Value::value_type>{key, &**now, {reach.then(step, 0)}, true};
    }

    [[nodiscard]] ScenarioChange change(Function<void(Value&)> how) const {
        return [find = reach, how = std::move(how)](ScenarioFile& file) {
            if (Value* found = find(file)) how(*found);
        };
    }
    [[nodiscard]] SentenceBlank blank(const QString& title, const QString& text,
                                      Function<void(Value&, const QString&)> set) const {
        SentenceBlank made{.title = title, .text = text, .stated = stated};
        made.set = [find = reach, set = std::move(set)](ScenarioFile& file, const QString& typed) {
            if (Value* found = find(file)) set(*found, typed.trimmed());
        };
        return made;
    }
    // A choice for a bool or an enumeration, with a word for each value in order.
    [[nodiscard]] SentenceBlank choice(const QString& title, const QStringList& words) const {
        SentenceBlank made = blank(title, words.value(static_cast<qsizetype>(*now)), [words](Value& chosen, const QString& word) {
            if (words.contains(word)) chosen = static_cast<Value>(words.indexOf(word));
        });
        made.choices = words;
        return made;
    }
    // A choice of whether an optional has a value.
    [[nodiscard]] SentenceBlank presence(const QString& title, const QString& without, const QString& with) const {
        SentenceBlank made = blank(title, *now ? with : without, [with](Value& held, const QString& word) {
            held = word == with ? Value(held.value_or(typename Value::value_type())) : std::nullopt;
        });
        made.choices = {without, with};
        return made;
    }

    // A number of scenario_numbers.h below this place; in a detail, with the member that tells whether it is stated.
    [[nodiscard]] SentenceBlank number(const std::string& name, const QString& unsetWord = {}) const {
        return {keyOf(name), unsetWord};
    }
    template <class Member, class Owner>
    [[nodiscard]] SentenceBlank number(const std::string& name, Member Owner::*member, const QString& unsetWord = {}) const {
        static const Owner absent{};
        return {.path = keyOf(name), .unsetWord = unsetWord, .stated = now->*member != absent.*member};
    }
    [[nodiscard]] EditableSentence sentence(const std::string& name, const QString& pattern,
                                            std::vector<SentenceBlank> blanks) const {
        return {keyOf(name), pattern, std::move(blanks)};
    }
};

FilePart<ScenarioFile> wholeFile(const ScenarioFile& file);

// `word` stands for the text `meaning`, and for an empty field. Without a word the text may not be empty.
SentenceBlank textBlank(const FilePart<std::string>& part, const QString& title, NameKind names = NameKind::none,
                        const QString& word = {}, const std::string& meaning = {});
// A comma-separated list; `none` stands for an empty one.
SentenceBlank wordsBlank(const FilePart<std::vector<std::string>>& part, const QString& title, const QString& none,
                         NameKind names = NameKind::none);
SentenceBlank timesBlank(const FilePart<std::vector<double>>& part, const QString& title, const QString& none);

// A choice among a registry's entries. A newly chosen entry starts with its defaults.
SentenceBlank entryBlank(const FilePart<Spec>& part, const QString& title, const std::vector<RegistryEntry>& registry);
SentenceBlank entryBlank(const FilePart<std::optional<Spec>>& part, const QString& title,
                         const std::vector<RegistryEntry>& registry, const QString& none);
SentenceBlank parameterBlank(const FilePart<Spec>& part, const ParamDef& param);
// A sentence for each parameter of the entry, with its help as a note.
std::vector<EditableSentence> parameterSentences(const FilePart<Spec>& part, const std::vector<RegistryEntry>& registry);

inline void appendSentences(std::vector<EditableSentence>& all, std::vector<EditableSentence> more) {
    for (EditableSentence& sentence : more) all.push_back(std::move(sentence));
}

// The sentence that says how many entries of a list are left to the page Text.
EditableSentence restOfList(const std::string& key, std::size_t count);

// A removable sentence for each of the first entries of a list.
template <class Entry, class Say>
std::vector<EditableSentence> entrySentences(const FilePart<std::vector<Entry>>& list, const QString& removal, Say say) {
    constexpr std::size_t kMaxShownEntries = 40;
    std::vector<EditableSentence> all;
    for (std::size_t i = 0; i < list->size() && i < kMaxShownEntries; ++i) {
        EditableSentence& sentence = all.emplace_back(say(list.element(i)));
        sentence.remove = list.removalOf(i);
        sentence.removal = removal;
    }
    if (list->size() > kMaxShownEntries) all.push_back(restOfList(list.key, list->size() - kMaxShownEntries));
    return all;
}

}  // namespace loom

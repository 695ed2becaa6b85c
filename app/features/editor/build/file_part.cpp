#include "app/features/editor/build/file_part.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/session/document/number_range.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/io/fields/number_walk.h"

namespace loom {

namespace {

struct BlankPhrases {
    Q_DECLARE_TR_FUNCTIONS(BlankWords)
};

QStringList partsOfTypedList(const QString& typed, const QString& none) {
    static const QRegularExpression comma(R"(\s*[,，、]\s*)");
    return typed.trimmed() == none ? QStringList() : typed.trimmed().split(comma, Qt::SkipEmptyParts);
}

// A name that the registry does not know stays on offer, so that the field shows what the file says.
void offerEntries(SentenceBlank& blank, const std::vector<RegistryEntry>& registry) {
    for (const RegistryEntry& entry : registry) blank.choices << toQString(entry.name);
    if (!blank.choices.contains(blank.text)) blank.choices << blank.text;
}

}  // namespace

PartPath PartPath::then(Step step, std::size_t argument) const {
    PartPath longer = *this;
    longer.steps_.emplace_back(step, argument);
    return longer;
}

PartPath PartPath::toMember(const void* outer, const void* member) const {
    const Step step = [](void* object, std::size_t offset) -> void* { return static_cast<char*>(object) + offset; };
    return then(step, static_cast<const char*>(member) - static_cast<const char*>(outer));
}

void* PartPath::follow(ScenarioFile& file) const {
    void* place = &file;
    for (const auto& [step, argument] : steps_)
        if (place != nullptr) place = step(place, argument);
    return place;
}

FilePart<ScenarioFile> wholeFile(const ScenarioFile& file) { return {{}, &file}; }

SentenceBlank textBlank(const FilePart<std::string>& part, const QString& title, NameKind names, const QString& word,
                        const std::string& meaning) {
    const QString shown = !word.isEmpty() && *part.now == meaning ? word : toQString(*part.now);
    SentenceBlank blank = part.blank(title, shown, [word, meaning](std::string& text, const QString& typed) {
        text = typed.isEmpty() || typed.compare(word, Qt::CaseInsensitive) == 0 ? meaning : typed.toStdString();
    });
    blank.names = names;
    if (word.isEmpty())
        blank.check = [](const QString& typed) {
            return typed.trimmed().isEmpty() ? BlankPhrases::tr("It cannot be empty.") : QString();
        };
    return blank;
}

SentenceBlank wordsBlank(const FilePart<std::vector<std::string>>& part, const QString& title, const QString& none,
                         NameKind names) {
    QStringList shown;
    for (const std::string& word : *part.now) shown << toQString(word);
    SentenceBlank blank = part.blank(title, shown.isEmpty() ? none : shown.join(", "), [none](auto& words, const QString& typed) {
        words.clear();
        for (const QString& word : partsOfTypedList(typed, none)) words.push_back(word.toStdString());
    });
    blank.names = names;
    return blank;
}

SentenceBlank timesBlank(const FilePart<std::vector<double>>& part, const QString& title, const QString& none) {
    QStringList shown;
    for (const double seconds : *part.now) shown << fieldText(seconds, kAnyTime);
    SentenceBlank blank = part.blank(title, shown.isEmpty() ? none : shown.join(", "), [none](auto& times, const QString& typed) {
        const std::vector<double> before = std::exchange(times, {});
        for (const QString& time : partsOfTypedList(typed, none)) {
            // A time that was not retyped keeps the digits that the field does not show.
            const auto kept = ranges::find_if(before, [&](double old) { return fieldText(old, kAnyTime) == time; });
            if (const Result<double> read = readField(time, kAnyTime)) times.push_back(kept != before.end() ? *kept : *read);
        }
    });
    blank.check = [none](const QString& typed) {
        for (const QString& time : partsOfTypedList(typed, none))
            if (const Result<double> read = readField(time, kAnyTime); !read) return messageText(read.error().cause);
        return QString();
    };
    return blank;
}

SentenceBlank entryBlank(const FilePart<Spec>& part, const QString& title, const std::vector<RegistryEntry>& registry) {
    SentenceBlank blank = part.blank(title, toQString(part->name), [](Spec& spec, const QString& chosen) {
        if (toQString(spec.name) != chosen) spec = {chosen.toStdString(), {}};
    });
    offerEntries(blank, registry);
    return blank;
}

SentenceBlank entryBlank(const FilePart<std::optional<Spec>>& part, const QString& title,
                         const std::vector<RegistryEntry>& registry, const QString& none) {
    const std::optional<Spec>& now = *part.now;
    SentenceBlank blank =
        part.blank(title, now ? toQString(now->name) : none, [none](std::optional<Spec>& spec, const QString& chosen) {
            if (chosen == none)
                spec.reset();
            else if (!spec || toQString(spec->name) != chosen)
                spec = Spec{chosen.toStdString(), {}};
        });
    blank.choices = {none};
    offerEntries(blank, registry);
    return blank;
}

SentenceBlank parameterBlank(const FilePart<Spec>& part, const ParamDef& param) {
    const std::string* written = part->find(param.name);
    SentenceBlank blank;
    if (param.type == ParamType::integer || param.type == ParamType::number || param.type == ParamType::quantity) {
        blank = part.number(param.name, param.defaultValue.empty() ? BlankPhrases::tr("not set") : QString());
    } else {
        const auto set = [name = param.name, usual = param.defaultValue](Spec& spec, const QString& typed) {
            if (spec.find(name) != nullptr || typed != toQString(usual)) spec.set(name, typed.toStdString());
        };
        blank = part.blank(toQString(param.name), toQString(written != nullptr ? *written : param.defaultValue), set);
        blank.check = [](const QString& typed) {
            const Result<Spec> read = parseSpec("rule[value=" + typed.toStdString() + "]");
            const bool good = !typed.trimmed().isEmpty() && read && read->arguments.size() == 1;
            return good ? QString() : BlankPhrases::tr("Write some text without commas or brackets.");
        };
        if (param.type == ParamType::boolean) blank.choices = {"true", "false"};
        for (const std::string& choice : param.choices) blank.choices << toQString(choice);
    }
    blank.stated = written != nullptr;
    return blank;
}

std::vector<EditableSentence> parameterSentences(const FilePart<Spec>& part, const std::vector<RegistryEntry>& registry) {
    std::vector<EditableSentence> sentences;
    const Result<const RegistryEntry*> entry = findEntry(registry, part->name, Message("entry"));
    if (!entry) return sentences;
    for (const ParamDef& param : (*entry)->params)
        sentences.push_back({.key = part.keyOf(param.name),
                             .pattern = messageText(parameterTitle(param.name)) + " %1",
                             .blanks = {parameterBlank(part, param)},
                             .note = registryText(param.help)});
    return sentences;
}

EditableSentence restOfList(const std::string& key, std::size_t count) {
    return {key + "/rest", BlankPhrases::tr("%n more can be seen on the Text page.", nullptr, static_cast<int>(count))};
}

}  // namespace loom

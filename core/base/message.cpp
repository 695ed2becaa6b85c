#include "core/base/message.h"

#include <cassert>
#include <cstdlib>
#include <ostream>
#include <utility>

#include "core/base/catalogue.h"
#include "core/base/pattern.h"
#include "core/base/ranges.h"
#include "core/base/units.h"

namespace loom {

struct Message::Parts {
    enum class Kind : std::uint8_t { pattern, verbatim, whole, stored, sequence };
    Kind kind = Kind::pattern;
    std::string text = {};
    const char* context = "";
    Messages arguments = {};              // of a sequence: its clauses
    std::vector<std::string> names = {};  // of the last arguments
    MessageTag tag = MessageTag::none;
};

class Message::Renderer {
public:
    explicit Renderer(const Locale& locale) : locale_(locale) {}

    void add(const Message& message) {
        if (message.empty()) return;
        const Parts& parts = *message.parts_;
        const bool isChinese = locale_.language == Language::chinese;
        if (parts.kind == Parts::Kind::sequence) {
            for (const Message& clause : parts.arguments) add(clause);
        } else if (parts.kind == Parts::Kind::pattern) {
            const std::string* chinese = isChinese ? chineseOf(parts.text, parts.context) : nullptr;
            addPattern(chinese != nullptr ? *chinese : parts.text, parts);
        } else if (parts.kind == Parts::Kind::whole && isChinese) {
            const std::string* chinese = chineseOf(parts.text, "");
            append(chinese != nullptr ? *chinese : parts.text);
        } else if (parts.kind == Parts::Kind::stored && isChinese) {
            addStored(parts.text);
        } else {
            append(parts.text);
        }
    }

    std::string out;

private:
    static constexpr int kMaxStoredDepth = 6;

    void addPattern(std::string_view pattern, const Parts& parts) {
        while (!pattern.empty()) {
            const PatternPiece piece = takePiece(pattern);
            const Message* argument = argumentOf(piece, parts);
            if (piece.kind == PatternPiece::Kind::hint) {
                if (locale_.showsHints) addPattern(piece.choices.front(), parts);
            } else if (argument == nullptr) {
                addLiteral(piece.text);
            } else if (piece.choices.empty()) {
                add(*argument);
            } else {
                const std::string value = argument->english();
                const std::size_t choice = piece.kind == PatternPiece::Kind::plural ? (value == "1" ? 0 : 1) : placeOf(value);
                addPattern(choice < piece.choices.size() ? piece.choices[choice] : "?", parts);
            }
        }
    }

    static std::size_t placeOf(const std::string& number) {
        char* end = nullptr;
        const std::size_t place = std::strtoul(number.c_str(), &end, 10);
        return *end == '\0' ? place : std::string::npos;
    }

    static const Message* argumentOf(const PatternPiece& piece, const Parts& parts) {
        const std::size_t numbered = parts.arguments.size() - parts.names.size();
        if (piece.kind == PatternPiece::Kind::literal) return nullptr;
        if (piece.kind != PatternPiece::Kind::name) return piece.argument < numbered ? &parts.arguments[piece.argument] : nullptr;
        for (std::size_t i = 0; i < parts.names.size(); ++i)
            if (parts.names[i] == piece.text.substr(1)) return &parts.arguments[numbered + i];
        return nullptr;
    }

    void addLiteral(std::string_view text) {
        for (std::size_t at = 0; locale_.spellOption != nullptr && (at = text.find("--")) != std::string_view::npos;) {
            const std::string_view flag = text.substr(at, text.find_first_not_of("-abcdefghijklmnopqrstuvwxyz", at) - at);
            append(text.substr(0, at));
            append(locale_.spellOption(flag));
            text.remove_prefix(at + flag.size());
        }
        append(text);
    }

    // An argument of several words may have been a message itself; one word is a name or a number.
    void addStored(const std::string& english) {
        const std::optional<PatternMatch> match = storedDepth_ < kMaxStoredDepth ? findPattern(english) : std::nullopt;
        if (!match) return append(english);
        Parts parts{.text = match->pattern};
        for (const std::string& argument : match->arguments)
            parts.arguments.push_back(argument.find(' ') == std::string::npos ? verbatim(argument) : stored(argument));
        ++storedDepth_;
        add(Message(std::move(parts)));
        --storedDepth_;
    }

    // Chinese patterns set an argument off by spaces, as a number or a Latin name needs. Beside Chinese they are dropped.
    void append(std::string_view text) {
        if (locale_.language == Language::chinese && !text.empty()) {
            const bool spaceIsLast = out.ends_with(' '), spaceIsFirst = text.front() == ' ';
            const std::string_view before = std::string_view(out).substr(0, out.size() - (spaceIsLast ? 1 : 0));
            const char32_t left = before.size() < 3 ? 0 : wideCharacter(before.substr(before.size() - 3));
            const char32_t right = wideCharacter(text.substr(spaceIsFirst ? 1 : 0));
            if ((left != 0 && right != 0) || isWidePunctuation(left) || isWidePunctuation(right)) {
                out.resize(before.size());
                text.remove_prefix(spaceIsFirst ? 1 : 0);
            }
        }
        out += text;
    }

    // The Chinese character or punctuation mark that the text begins with, or 0.
    static char32_t wideCharacter(std::string_view text) {
        if (text.size() < 3 || (text[0] & 0xF0) != 0xE0) return 0;
        const auto code = static_cast<char32_t>((text[0] & 0x0F) << 12 | (text[1] & 0x3F) << 6 | (text[2] & 0x3F));
        return (code >= 0x4E00 && code <= 0x9FFF) || isWidePunctuation(code) ? code : 0;
    }
    static bool isWidePunctuation(char32_t code) {
        return (code > 0x3000 && code <= 0x303F) || (code > 0xFF00 && code <= 0xFF20);
    }

    const Locale& locale_;
    int storedDepth_ = 0;
};

Message::Argument::Argument(const char* text) : text_(text) {}
Message::Argument::Argument(const std::string& text) : text_(text) {}

Message::Message() noexcept = default;
Message::Message(const Message& other) noexcept = default;
Message::Message(Message&& other) noexcept = default;
Message& Message::operator=(const Message& other) noexcept = default;
Message& Message::operator=(Message&& other) noexcept = default;
Message::~Message() = default;

Message::Message(Parts parts) {
    if (!parts.text.empty() || parts.kind == Parts::Kind::sequence) parts_ = std::make_shared<const Parts>(std::move(parts));
}

Message::Message(const char* pattern, Arguments arguments) : Message(Text(pattern), arguments) {}

Message::Message(const Text& pattern, Arguments arguments) {
    Messages kept;
    kept.reserve(arguments.size());
    for (const Argument& argument : arguments) kept.push_back(of(argument));
    *this = ofList(pattern, std::move(kept));
}

Message Message::of(const Argument& argument) {
    switch (argument.kind_) {
        case Argument::Kind::pattern:
            return *argument.pattern_;
        case Argument::Kind::message:
            return *argument.message_;
        case Argument::Kind::number:
            return verbatim(std::to_string(argument.number_));
        case Argument::Kind::count:
            return verbatim(std::to_string(argument.count_));
        case Argument::Kind::text:
            break;
    }
    return verbatim(argument.text_);
}

Message Message::ofList(const Text& pattern, Messages arguments) {
    return Message(Parts{.text = pattern.english, .context = pattern.context, .arguments = std::move(arguments)});
}

Message Message::verbatim(std::string_view text) { return Message(Parts{Parts::Kind::verbatim, std::string(text)}); }
Message Message::ofRegistry(std::string_view english) { return Message(Parts{Parts::Kind::whole, std::string(english)}); }
Message Message::stored(std::string_view english) { return Message(Parts{Parts::Kind::stored, std::string(english)}); }

Message Message::with(std::string_view name, Argument value) const {
    if (empty()) return {};
    Parts parts = *parts_;
    parts.arguments.push_back(of(value));
    parts.names.emplace_back(name);
    return Message(std::move(parts));
}

Message Message::tagged(MessageTag tag) const {
    if (empty()) return {};
    Parts parts = *parts_;
    parts.tag = tag;
    return Message(std::move(parts));
}

Message& Message::operator+=(const Message& clause) {
    if (clause.empty()) return *this;
    if (empty()) return *this = clause;
    Parts parts = parts_->kind == Parts::Kind::sequence ? *parts_ : Parts{.kind = Parts::Kind::sequence, .arguments = {*this}};
    parts.arguments.push_back(clause);
    return *this = Message(std::move(parts));
}

bool Message::isPattern() const { return !empty() && parts_->kind == Parts::Kind::pattern; }

bool Message::is(const Text& wanted) const {
    assert(*wanted.english != '\0');
    if (empty()) return false;
    if (parts_->kind == Parts::Kind::sequence) return parts_->arguments.front().is(wanted);
    if (parts_->kind == Parts::Kind::stored) return canReadAs(std::string(wanted.english) + "%1", parts_->text);
    return isPattern() && parts_->text == wanted.english && std::string_view(parts_->context) == wanted.context;
}

bool Message::contains(const Text& wanted) const {
    if (!empty() && parts_->kind == Parts::Kind::stored)
        return canReadAs(std::string("%1") + wanted.english + "%1", parts_->text);
    return is(wanted) || ranges::any_of(arguments(), [&](const Message& part) { return part.contains(wanted); });
}

MessageTag Message::tag() const { return empty() ? MessageTag::none : parts_->tag; }

Text Message::pattern() const { return empty() ? Text() : Text(parts_->text.c_str(), parts_->context); }

const Messages& Message::arguments() const {
    static const Messages none;
    return empty() ? none : parts_->arguments;
}

std::string Message::render(const Locale& locale) const {
    Renderer renderer(locale);
    renderer.add(*this);
    return std::move(renderer.out);
}

std::string Message::english() const { return render({}); }

Message::operator std::string() const { return english(); }

std::ostream& operator<<(std::ostream& out, const Message& message) { return out << message.english(); }

bool Message::operator==(const Message& other) const { return parts_ == other.parts_ || english() == other.english(); }
bool Message::operator==(std::string_view text) const { return english() == text; }

namespace {

// Halves the list, so that rendering a long one needs little stack.
Message joinedRange(const Message* first, std::size_t count, const Text& between) {
    if (count <= 1) return count == 0 ? Message() : *first;
    const Message left = joinedRange(first, count / 2, between),
                  right = joinedRange(first + count / 2, count - count / 2, between);
    return left.empty() ? right : right.empty() ? left : Message(between, {left, right});
}

}  // namespace

void addOnce(Messages& messages, Message message) {
    if (ranges::find(messages, message) == messages.end()) messages.push_back(std::move(message));
}

Message joinMessages(const Messages& parts, const Text& between) { return joinedRange(parts.data(), parts.size(), between); }

Message joinAsList(const Messages& items) {
    if (items.empty()) return {};
    return joinMessages({joinedRange(items.data(), items.size() - 1, Text("%1, %2", "list")), items.back()}, Text("%1 and %2"));
}

Message joinSentences(const Messages& sentences) { return joinMessages(sentences, Text("%1 %2")); }

Messages verbatim(const std::vector<std::string>& texts) {
    Messages messages;
    messages.reserve(texts.size());
    for (const std::string& text : texts) messages.push_back(Message::verbatim(text));
    return messages;
}

std::vector<std::string> inEnglish(const Messages& messages) {
    std::vector<std::string> texts;
    texts.reserve(messages.size());
    for (const Message& message : messages) texts.push_back(message.english());
    return texts;
}

}  // namespace loom

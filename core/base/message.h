// Text for people that stays data until it is shown: an English pattern with its arguments.
//
// In a pattern, %1, %2 ... stand for the arguments, and these forms choose between texts, as in Clang's diagnostics:
//     %plural{task|tasks}1    the first where argument 1 is 1, else the second
//     %select{a|b|c}1         the text whose place, from 0, is argument 1; false is 0 and true is 1
//     %hint{; see --assume}   advice about options, which a window leaves out
// The pattern is also the key of its translation; resources/translations/README.md says how the catalogue is kept.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace loom {

enum class Language : std::uint8_t { english, chinese };

// Who reads a message.
struct Locale {
    Language language = Language::english;
    bool showsHints = true;
    // Spells a flag that a pattern names, such as "--fit-share", for a reader who uses no command line. Null leaves it as it is.
    std::string (*spellOption)(std::string_view flag) = nullptr;
};

// A pattern in a table of constants. The context tells equal English texts with different translations apart.
struct Text {
    constexpr Text() = default;
    constexpr explicit Text(const char* inEnglish, const char* inContext = "") : english(inEnglish), context(inContext) {}
    const char* english = "";
    const char* context = "";
};

// What many different messages have in common, for code that treats them alike. It is not saved.
enum class MessageTag : std::uint8_t { none, unusedSetting };

// Immutable parts are shared, so a copy is cheap and may go to another thread. Thousands of places make a Message, so none of
// its functions is inline.
class Message {
public:
    // Refers to a value until the end of the expression. A string is inserted as it is; a Text or a Message is translated.
    class Argument {
    public:
        Argument(const char* text);
        Argument(const std::string& text);
        Argument(std::string_view text) : text_(text) {}
        Argument(const Text& text) : kind_(Kind::pattern), pattern_(&text) {}
        Argument(const Message& message) : kind_(Kind::message), message_(&message) {}
        Argument(int number) : kind_(Kind::number), number_(number) {}
        Argument(long number) : kind_(Kind::number), number_(number) {}
        Argument(long long number) : kind_(Kind::number), number_(number) {}
        Argument(unsigned count) : kind_(Kind::count), count_(count) {}
        Argument(unsigned long count) : kind_(Kind::count), count_(count) {}
        Argument(unsigned long long count) : kind_(Kind::count), count_(count) {}
        Argument(char) = delete;    // would be shown as its code
        Argument(double) = delete;  // formatNumber() and formatQuantity() choose the digits

    private:
        friend class Message;
        enum class Kind : std::uint8_t { text, pattern, message, number, count };
        Kind kind_ = Kind::text;
        union {
            std::string_view text_;
            const Text* pattern_;
            const Message* message_;
            long long number_;
            unsigned long long count_;
        };
    };
    using Arguments = std::initializer_list<Argument>;

    Message() noexcept;
    Message(const Text& pattern, Arguments arguments = {});
    explicit Message(const char* pattern, Arguments arguments = {});
    Message(const Message& other) noexcept;
    Message(Message&& other) noexcept;
    Message& operator=(const Message& other) noexcept;
    Message& operator=(Message&& other) noexcept;
    ~Message();

    // With a number of arguments that is known only at run time.
    static Message ofList(const Text& pattern, std::vector<Message> arguments);
    // Text that is never translated: a name, or what a user's script or another library says.
    static Message verbatim(std::string_view text);
    // A text of a registry, such as the help of a parameter. It is translated as a whole and has no arguments.
    static Message ofRegistry(std::string_view english);
    // English that was rendered earlier and read from a file. It is translated by finding the pattern that it came from.
    static Message stored(std::string_view english);

    // The same message, in which %NAME stands for `value`.
    [[nodiscard]] Message with(std::string_view name, Argument value) const;
    [[nodiscard]] Message tagged(MessageTag tag) const;
    // Appends a clause, which brings its own punctuation.
    Message& operator+=(const Message& clause);

    [[nodiscard]] bool empty() const { return parts_ == nullptr; }
    [[nodiscard]] bool isPattern() const;  // and not a name or another text that stays as it is
    // Code tells messages apart by these three, never by their words; `wanted` is the constant that the message's author uses.
    // Appended clauses do not count for is(), and contains() also searches them and the arguments. A stored message has lost its
    // parts, so it is matched against the pattern, which needs words of its own.
    [[nodiscard]] bool is(const Text& wanted) const;
    [[nodiscard]] bool contains(const Text& wanted) const;
    [[nodiscard]] MessageTag tag() const;
    // What it was made of. The pattern is valid as long as the message.
    [[nodiscard]] Text pattern() const;
    [[nodiscard]] const std::vector<Message>& arguments() const;
    // UTF-8. A pattern that has no translation stays English.
    [[nodiscard]] std::string render(const Locale& locale) const;
    [[nodiscard]] std::string english() const;
    explicit operator std::string() const;

    // Messages are equal where they read the same in English.
    bool operator==(const Message& other) const;
    bool operator==(std::string_view text) const;  // for tests

private:
    struct Parts;
    class Renderer;
    explicit Message(Parts parts);
    static Message of(const Argument& argument);

    std::shared_ptr<const Parts> parts_;
};

using Messages = std::vector<Message>;

// Writes it in English.
std::ostream& operator<<(std::ostream& out, const Message& message);

// Appends the message unless an equal one is there.
void addOnce(Messages& messages, Message message);
// The messages that are not empty, with a pattern such as "%1; %2" between each two.
Message joinMessages(const Messages& parts, const Text& between);
// "a, b and c"
Message joinAsList(const Messages& items);
// One after the other, with a space between them where the language has spaces.
Message joinSentences(const Messages& sentences);
Messages verbatim(const std::vector<std::string>& texts);
std::vector<std::string> inEnglish(const Messages& messages);

}  // namespace loom

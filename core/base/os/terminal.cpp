#include "core/base/os/terminal.h"

#include <termios.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <string>

#include "core/base/typed_text.h"

namespace loom {

bool isTerminal(std::FILE* stream) { return ::isatty(fileno(stream)) != 0; }

KeyReader::KeyReader() {
    termios mode{};
    if (tcgetattr(STDIN_FILENO, &mode) != 0) return;
    before_ = std::make_unique<termios>(mode);
    // Ctrl+C comes as a key, so that the terminal is restored.
    mode.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO | ISIG);
    mode.c_cc[VMIN] = 1;
    mode.c_cc[VTIME] = 0;
    tcsetattr(STDIN_FILENO, TCSANOW, &mode);
}

KeyReader::~KeyReader() {
    if (before_) tcsetattr(STDIN_FILENO, TCSAFLUSH, before_.get());
}

void KeyReader::forgetTyped() const {
    if (before_) tcflush(STDIN_FILENO, TCIFLUSH);
}

std::optional<char> KeyReader::next() const {
    constexpr char kControlC = 3, kControlD = 4, kEscape = 27;
    while (true) {
        // A terminal sends the bytes of one key together: an arrow, or a full-width digit.
        std::array<char, 16> bytes{};
        const ssize_t count = read(STDIN_FILENO, bytes.data(), before_ ? bytes.size() : 1);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0 || bytes[0] == kControlC || bytes[0] == kControlD || (bytes[0] == kEscape && count == 1))
            return std::nullopt;
        if (count == 1) return bytes[0];
        const std::string key = plainTyped({bytes.data(), static_cast<std::size_t>(count)});
        if (bytes[0] != kEscape && !key.empty()) return key.front();
    }
}

}  // namespace loom

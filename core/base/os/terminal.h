// The terminal behind the standard streams.
#pragma once

#include <cstdio>
#include <memory>
#include <optional>

struct termios;

namespace loom {

bool isTerminal(std::FILE* stream);

// Reads single keys from standard input. While it exists, a terminal neither buffers lines nor echoes.
class KeyReader {
public:
    KeyReader();
    ~KeyReader();
    KeyReader(const KeyReader&) = delete;
    KeyReader& operator=(const KeyReader&) = delete;

    // Keys that were pressed before there was something to answer are dropped; a pipe keeps its own.
    void forgetTyped() const;
    // Waits for a key that has a character. Empty at the end of the input, and for Ctrl+C, Ctrl+D and Esc.
    [[nodiscard]] std::optional<char> next() const;

private:
    std::unique_ptr<termios> before_;  // the mode to restore; null unless the input is a terminal
};

}  // namespace loom

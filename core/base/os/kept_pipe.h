// Input from a pipe, kept in a file without a name so that it can be read more than once.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace loom {

// The open pipe that a word stands for: standard input, or "/dev/fd/63", as shells write what a command in "<(...)" gives.
std::optional<int> pipeOf(std::string_view word);
// Reads the pipe to its end; `path` is where its content can be read from then on. Returns why that failed, or nothing.
std::string keepPipe(int pipe, const std::string& name, std::string& path);
// Whether keepPipe() gives such paths.
bool isKeptPipe(std::string_view path);

}  // namespace loom

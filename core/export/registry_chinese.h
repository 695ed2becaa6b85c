// The Chinese of registry_zh_CN.ts, for pages that are written without Qt.
#pragma once

#include <string>

namespace loom {

// Empty where no part of `english` is known. Thread-safe.
std::string registryChinese(const std::string& english);

}  // namespace loom

#include "core/schedule/python_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <set>
#include <sstream>
#include <utility>

#include "core/base/trim.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

struct PythonConsent {
    std::mutex mutex;
    std::set<std::string> allowed;  // canonical paths
    Function<void(const std::string&)> listener;
};

PythonConsent& pythonConsent() {
    static PythonConsent consent;
    return consent;
}

std::string canonicalPythonPath(const std::string& path) {
    std::error_code failed;
    const std::filesystem::path whole = std::filesystem::absolute(path, failed);
    const std::filesystem::path canonical = std::filesystem::weakly_canonical(whole, failed);
    return (failed ? whole : canonical).string();  // a script that a saved run keeps lies below a file
}

}  // namespace

bool namesPython(const std::string& name) { return lowerCase(fileOfScript(name)).ends_with(".py"); }

std::string fileOfScript(const std::string& name) {
    const std::size_t mark = name.rfind(':');
    const bool hasName =
        mark != std::string::npos && !name.substr(mark).contains('/') && lowerCase(name.substr(0, mark)).ends_with(".py");
    return hasName ? name.substr(0, mark) : name;
}

// Any word of a line with "import" counts if a module has its name, since one file too many does no harm.
std::vector<std::string> modulesImportedBy(const std::string& path) {
    if (!namesPython(path)) return {};
    std::vector<std::string> files{path};
    for (std::size_t next = 0; next < files.size(); ++next) {
        std::ifstream file(files[next]);
        for (std::string line; std::getline(file, line);) {
            if (!line.contains("import ")) continue;
            std::ranges::replace_if(
                line, [](char letter) { return std::string_view(",;().").contains(letter); }, ' ');
            std::istringstream words(line);
            std::error_code failed;
            for (std::string word; words >> word;)
                if (std::string module = std::filesystem::path(path).replace_filename(word + ".py").string();
                    std::ranges::count(files, module) == 0 && std::filesystem::is_regular_file(module, failed))
                    files.push_back(std::move(module));
        }
    }
    files.erase(files.begin());
    return files;
}

void allowPythonFile(const std::string& path) {
    const std::lock_guard lock(pythonConsent().mutex);
    pythonConsent().allowed.insert(canonicalPythonPath(path));
}

void allowTypedPythonFiles(std::span<const std::string> words) {
    for (const std::string& word : words) {
        if (namesPython(word)) allowPythonFile(fileOfScript(word));
        for (std::size_t begin = 0, end = 0; end != std::string::npos; begin = end + 1) {
            end = word.find_first_of(",=[]\"", begin);
            const std::string part(trim(std::string_view(word).substr(begin, end - begin)));
            if (namesPython(part)) allowPythonFile(fileOfScript(part));
        }
    }
}

void watchRefusedPythonFiles(Function<void(const std::string&)> listener) {
    const std::lock_guard lock(pythonConsent().mutex);
    pythonConsent().listener = std::move(listener);
}

Status checkPythonIsAllowed(const std::string& path) {
    PythonConsent& consent = pythonConsent();
    const std::string canonical = canonicalPythonPath(path);
    const std::lock_guard lock(consent.mutex);
    if (consent.allowed.contains(canonical)) return Done{};
    if (consent.listener) consent.listener(canonical);
    return failure(
               "is Python, which can do all that you can, so it runs only with your consent%hint{; if you trust it, add --allow "
               "%1}",
               {path})
        .in(path);
}

}  // namespace loom

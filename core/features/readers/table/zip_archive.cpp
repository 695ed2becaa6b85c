#include "core/features/readers/table/zip_archive.h"

#include <mutex>

#include <zip.h>

#include "core/base/os/process.h"

namespace loom {

namespace {

// libzip is loaded at its first use and never unloaded. It brings OpenSSL, which would add a sixth to every start of a program.
class Libzip {
    static void* load() {
        for (const char* name : {"libzip.so.5", "libzip.so.4", "libzip.5.dylib"})  // the second is Debian 12's
            if (void* library = loadSharedLibrary(name, SymbolScope::local)) return library;
        return nullptr;
    }

    template <class Function>
    Function* find(const char* name) {
        void* symbol = findSymbol(library_, name);
        complete = complete && symbol != nullptr;
        return reinterpret_cast<Function*>(symbol);
    }

    void* library_ = load();

public:
    bool complete = true;
    decltype(zip_source_buffer_create)* createSource = find<decltype(zip_source_buffer_create)>("zip_source_buffer_create");
    decltype(zip_source_free)* freeSource = find<decltype(zip_source_free)>("zip_source_free");
    decltype(zip_open_from_source)* open = find<decltype(zip_open_from_source)>("zip_open_from_source");
    decltype(zip_discard)* discard = find<decltype(zip_discard)>("zip_discard");
    decltype(zip_stat)* stat = find<decltype(zip_stat)>("zip_stat");
    decltype(zip_fopen)* openMember = find<decltype(zip_fopen)>("zip_fopen");
    decltype(zip_fread)* readMember = find<decltype(zip_fread)>("zip_fread");
    decltype(zip_fclose)* closeMember = find<decltype(zip_fclose)>("zip_fclose");
};

const Libzip& libzip() {
    static const Libzip library;
    return library;
}

}  // namespace

Status ZipArchive::checkLibrary() {
    if (libzip().complete) return Done{};
    return failure("zip files and workbooks need the library libzip, which is not installed");
}

ZipArchive::ZipArchive(std::string_view bytes) : archive_(nullptr, libzip().discard) {
    if (!libzip().complete) return;
    // libzip converts the date of each member with mktime(), which rewrites the C library's global time zone. glibc guards that
    // with a lock that the thread sanitizer cannot see, so archives are opened one at a time.
    static std::mutex opening;
    const std::lock_guard lock(opening);
    zip_source_t* source = libzip().createSource(bytes.data(), bytes.size(), 0, nullptr);
    if (source != nullptr) archive_.reset(libzip().open(source, ZIP_RDONLY, nullptr));
    if (!archive_) libzip().freeSource(source);  // an open archive owns its source
}

std::optional<std::uint64_t> ZipArchive::sizeOf(const std::string& name) const {
    zip_stat_t member{};
    if (!archive_ || libzip().stat(archive_.get(), name.c_str(), 0, &member) != 0) return std::nullopt;
    return member.size;
}

Result<std::string> ZipArchive::read(const std::string& name) const {
    if (!archive_) return failure("the zip data are damaged");
    std::string content(sizeOf(name).value_or(0), '\0');
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file(libzip().openMember(archive_.get(), name.c_str(), 0),
                                                                 libzip().closeMember);
    // libzip compares the checksum only when a read finds the end of the member.
    char surplus = 0;
    if (!file || libzip().readMember(file.get(), content.data(), content.size()) != std::ssize(content) ||
        libzip().readMember(file.get(), &surplus, 1) != 0)
        return failure("the zip data are damaged");
    return content;
}

}  // namespace loom

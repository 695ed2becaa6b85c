// Image files of a folder, decoded with stb_image.
#include <filesystem>

#include "core/base/file.h"
#include "core/base/stable_sort.h"
#include "core/scenario/workload/named_files.h"
#include "sim/real/kernels/image_set.h"

#define STB_IMAGE_IMPLEMENTATION
#define STB_IMAGE_STATIC
#define STBI_NO_STDIO
#define STBI_NO_HDR
#define STBI_NO_LINEAR
#define STBI_NO_PIC
#define STBI_NO_PSD
#define STBI_NO_TGA
#define STBI_MAX_DIMENSIONS (1 << 16)
#include <stb_image.h>

namespace loom {

namespace {

constexpr std::uint64_t kMaxFile = std::uint64_t{64} << 20;
constexpr std::int64_t kMaxPixels = std::int64_t{64} << 20;
constexpr std::size_t kMaxImages = 1'000'000;

const stbi_uc* raw(const std::string& bytes) { return reinterpret_cast<const stbi_uc*>(bytes.data()); }

// The file's bytes once its header is known to be that of an image of bearable size.
Result<std::string> readChecked(const std::string& path) {
    Result<std::string> bytes = readWholeFile(path, kMaxFile);
    if (!bytes) return bytes.error();
    int width = 0, height = 0, channels = 0;
    if (stbi_info_from_memory(raw(*bytes), static_cast<int>(bytes->size()), &width, &height, &channels) == 0) {
        return Error{path, {}, Message("not a readable image: %1", {stbi_failure_reason()})};
    }
    if (width <= 0 || height <= 0 || std::int64_t{width} * height > kMaxPixels) {
        return Error{
            path, {}, Message("the image has %1 pixels, the limit is 64 million", {std::int64_t{width} * height})};
    }
    // The decoder leaves memory as it was where the pixels of a PNM file are missing.
    const std::int64_t sample = stbi_is_16_bit_from_memory(raw(*bytes), static_cast<int>(bytes->size())) != 0 ? 2 : 1;
    const bool plainPixels = bytes->starts_with("P5") || bytes->starts_with("P6");
    if (plainPixels && static_cast<std::int64_t>(bytes->size()) < std::int64_t{width} * height * channels * sample) {
        return Error{path, {}, Message("the image is cut off")};
    }
    return bytes;
}

class Folder final : public ImageSet {
public:
    Folder(std::string folder, std::vector<std::string> files) : folder_(std::move(folder)), files_(std::move(files)) {}

    [[nodiscard]] std::uint32_t size() const override { return static_cast<std::uint32_t>(files_.size()); }
    [[nodiscard]] Result<Image> load(std::uint32_t index) const override {
        const Result<std::string> bytes = readChecked(files_[index]);
        if (!bytes) return bytes.error();
        int width = 0, height = 0, has = 0;
        stbi_uc* pixels = stbi_load_from_memory(raw(*bytes), static_cast<int>(bytes->size()), &width, &height, &has, 3);
        if (pixels == nullptr)
            return Error{files_[index], {}, Message("the image cannot be decoded: %1", {stbi_failure_reason()})};
        Image image{static_cast<std::uint32_t>(width), static_cast<std::uint32_t>(height), 3, 255, {}};
        image.pixels.assign(pixels, pixels + std::size_t{image.width} * image.height * 3);
        stbi_image_free(pixels);
        return image;
    }
    [[nodiscard]] Message description() const override {
        return Message("The images are the %1 %plural{file of|files of}1 %2.", {files_.size(), folder_});
    }

private:
    std::string folder_;
    std::vector<std::string> files_;
};

Result<std::vector<std::string>> listImages(const std::string& path) {
    namespace fs = std::filesystem;
    std::error_code error;
    if (fs::is_regular_file(path, error)) return std::vector<std::string>{path};
    if (!fs::is_directory(path, error)) return Error{path, {}, Message("no such folder of images")};
    std::vector<std::string> files;
    fs::directory_iterator it(path, fs::directory_options::skip_permission_denied, error);
    for (; !error && it != fs::directory_iterator(); it.increment(error)) {
        std::error_code ignored;
        if (!isImageName(it->path()) || !it->is_regular_file(ignored)) continue;
        if (files.size() == kMaxImages) return Error{path, {}, Message("more than a million images")};
        files.push_back(it->path().string());
    }
    if (error) return Error{path, {}, Message("cannot list the folder: %1", {error.message()})};
    if (files.empty()) return Error{path, {}, Message("no PNG, JPEG, BMP, GIF, PPM or PGM file in this folder")};
    stableSort(files);
    return files;
}

}  // namespace

Result<ImageSetPtr> imageFolder(const std::string& path, std::uint32_t needed) {
    Result<std::vector<std::string>> files = listImages(path);
    if (!files) return files.error();
    for (std::size_t i = 0; i < files->size() && i < needed; ++i) {
        if (Result<std::string> bytes = readChecked((*files)[i]); !bytes) return bytes.error();
    }
    return ImageSetPtr(std::make_unique<Folder>(path, std::move(*files)));
}

}  // namespace loom

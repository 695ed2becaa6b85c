// Image files of a folder.
#include <filesystem>

#include "core/base/file.h"
#include "sim/real/kernels/folder_files.h"
#include "sim/real/kernels/image_file.h"
#include "sim/real/kernels/image_set.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxFile = std::uint64_t{1} << 30;

class Folder final : public ImageSet {
public:
    explicit Folder(std::string path) : path_(std::move(path)), folder_(path_) {}

    Status list() {
        namespace fs = std::filesystem;
        std::error_code error;
        if (fs::is_regular_file(path_, error)) {
            files_ = {folder_.filename().string()};
            folder_ = folder_.parent_path();
            return Done{};
        }
        if (!fs::is_directory(path_, error)) return failure("no such folder of images");
        Result<FolderFiles> listed = listFolder(path_, [](const fs::path& file) { return isImageName(file); });
        if (!listed) return listed.error();
        files_ = std::move(listed->taken);
        others_ = std::move(listed->others);
        if (!files_.empty()) return Done{};
        return failure("no PNG, JPEG, WebP, TIFF, BMP, GIF, PPM or PGM file in this folder%select{, but files such as %2|}1",
                       {others_.empty(), others_.empty() ? "" : others_.front()});
    }

    [[nodiscard]] std::uint32_t size() const override { return static_cast<std::uint32_t>(files_.size()); }
    [[nodiscard]] Result<Image> load(std::uint32_t index, const Function<void(std::size_t)>& wasRead) const override {
        const std::string path = (folder_ / files_[index]).string();
        const Result<std::string> bytes = readWholeFile(path, kMaxFile);
        if (!bytes) return bytes.error();
        if (wasRead) wasRead(bytes->size());
        Result<Image> image = decodeImage(*bytes);
        return image ? std::move(image) : image.error().in(path);
    }
    [[nodiscard]] std::vector<std::string> files() const override { return files_; }
    [[nodiscard]] Message description() const override {
        Message text("The images are the %1 %plural{file of|files of}1 %2.", {files_.size(), path_});
        if (others_.empty()) return text;
        return text += Message(" %1 other %plural{file is|files are}1 left out, such as %2.", {others_.size(), others_.front()});
    }

private:
    std::string path_;
    std::filesystem::path folder_;
    std::vector<std::string> files_, others_;
};

}  // namespace

Result<ImageSetPtr> imageFolder(const std::string& path) {
    auto folder = std::make_unique<Folder>(path);
    if (const Status listed = folder->list(); !listed) return listed.error().in(path);
    return ImageSetPtr(std::move(folder));
}

}  // namespace loom

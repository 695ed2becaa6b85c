#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <zlib.h>
#include <zstd.h>

#include "core/import/importer.h"

namespace loom {
namespace {

std::string gzip(const std::string& text) {
    z_stream stream{};
    deflateInit2(&stream, 9, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY);
    std::string out(deflateBound(&stream, text.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

std::string zstd(const std::string& text) {
    std::string out(ZSTD_compressBound(text.size()), '\0');
    out.resize(ZSTD_compress(out.data(), out.size(), text.data(), text.size(), 3));
    return out;
}

std::string causeOf(std::string packed, const ImportLimits& limits = {}) {
    const Result<std::string> content = unpackContent(std::move(packed), limits);
    return (content.ok() ? Message("unpacked") : content.error().cause).english();
}

TEST(Content, UnpacksByMagicAndStripsTheMark) {
    const std::string text(300000, 'x');
    EXPECT_EQ(*unpackContent("plain", {}), "plain");
    EXPECT_EQ(*unpackContent("\xEF\xBB\xBFplain", {}), "plain");
    EXPECT_EQ(*unpackContent(gzip("\xEF\xBB\xBF" + text), {}), text);
    EXPECT_EQ(*unpackContent(zstd(text), {}), text);
    EXPECT_EQ(*unpackContent(gzip("one") + gzip("two"), {}), "onetwo");
    EXPECT_EQ(*unpackContent(zstd("one") + zstd("two"), {}), "onetwo");
}

TEST(Content, DataMayEndExactlyWithABuffer) {
    const std::string text(1 << 18, 'x');
    EXPECT_EQ(causeOf(gzip(text)), "unpacked");
    ASSERT_EQ(causeOf(zstd(text)), "unpacked");
    EXPECT_EQ(*unpackContent(zstd(text) + zstd(text), {}), text + text);
}

TEST(Content, DamagedAndCutDataAreRefused) {
    std::string text;
    for (int i = 0; i < 20000; ++i) text += std::to_string(i * 7919);
    for (const std::string& packed : {gzip(text), zstd(text)}) {
        EXPECT_NE(causeOf(packed.substr(0, packed.size() / 2)).find("end too early"), std::string::npos)
            << causeOf(packed.substr(0, packed.size() / 2));
        std::string damaged = packed;
        for (std::size_t i = packed.size() / 2; i < packed.size() / 2 + 50; ++i) damaged[i] = static_cast<char>(~damaged[i]);
        EXPECT_NE(causeOf(damaged).find("damaged"), std::string::npos);
    }
    EXPECT_NE(causeOf("\x1f\x8b"), "unpacked");
    EXPECT_NE(causeOf("\x28\xb5\x2f\xfd"), "unpacked");
}

TEST(Content, BombsAreRefusedEarly) {
    const std::string zeros(40 << 20, '\0');
    EXPECT_EQ(causeOf(gzip(zeros)), "unpacks to more than 33.55 MB, which is refused");
    EXPECT_EQ(causeOf(zstd(zeros)), "unpacks to more than 33.55 MB, which is refused");
    ImportLimits limits;
    limits.bytes = 1000;
    EXPECT_EQ(causeOf(gzip(std::string(1001, 'x')), limits), "unpacks to more than 1 kB, which is refused");
    EXPECT_EQ(causeOf(gzip(std::string(1000, 'x')), limits), "unpacked");
}

TEST(Content, WhatFollowsGzipIsNotPassedOver) {
    EXPECT_EQ(causeOf(gzip("one") + "two"), "the gzip data are followed by something that is not gzip");
    EXPECT_EQ(causeOf(gzip("one") + std::string(512, '\0')), "unpacked");
}

TEST(Content, TextOfOtherSystemsIsMadePlain) {
    using std::string_literals::operator""s;
    EXPECT_EQ(*unpackContent(gzip("\xFF\xFE{\0}\0"s), {}), "{}");
    EXPECT_EQ(*unpackContent("a\rb", {}), "a\nb");
    EXPECT_EQ(causeOf("\xFF\xFE"), "the file is empty");
    EXPECT_EQ(causeOf("\xFF\xFE{"), "the text is UTF-16 and damaged at byte 0; save it as UTF-8");
}

TEST(Content, UnpacksTheLz4OfSpark) {
    using std::string_literals::operator""s;
    const std::string end = "LZ4Block\x15"s + std::string(12, '\0');
    // "abc", 27 bytes from 3 before, " xyzzy"; then the same three letters as they are.
    const std::string packed = "LZ4Block\x25\x0E\0\0\0$\0\0\0\x36\xB7\xDC\x0E?abc\3\0\x08` xyzzy"s;
    const std::string text = "abcabcabcabcabcabcabcabcabcabc xyzzy";
    EXPECT_EQ(*unpackContent(packed + end, {}), text);
    EXPECT_EQ(*unpackContent(packed + packed + end + packed, {}), text + text + text);
    EXPECT_EQ(causeOf(packed.substr(0, packed.size() - 1)), "the LZ4 data end too early");
    for (const std::size_t at : {8, 13, 17, 22, 25, 30}) {  // method, size, checksum, a letter, the distance, a letter
        std::string damaged = packed;
        damaged[at] = static_cast<char>(damaged[at] ^ 0x44);
        EXPECT_EQ(causeOf(damaged), "the LZ4 data are damaged") << at;
    }
}

TEST(Content, OtherPackingsAreNamed) {
    using std::string_literals::operator""s;
    EXPECT_EQ(causeOf("PK\3\4..."), "packed with zip, which is not read; unpack it first");
    EXPECT_EQ(causeOf("BZh91AY"), "packed with bzip2, which is not read; unpack it first");
    EXPECT_EQ(causeOf("\xFD\x37zXZ\0\0"s), "packed with xz, which is not read; unpack it first");
    EXPECT_EQ(causeOf(gzip("batch_task.csv" + std::string(243, '\0') + "ustar\0"s)), "packed with tar, which is not read; unpack it first");
}

TEST(Content, NothingInsideIsAnEmptyFile) {
    EXPECT_EQ(causeOf(""), "the file is empty");
    EXPECT_EQ(causeOf("\xEF\xBB\xBF"), "the file is empty");
    EXPECT_EQ(causeOf(gzip("")), "the file is empty");
}

TEST(Content, ErrorsNameTheFile) {
    const Result<std::string> absent = readContent("/nonexistent/file.json");
    ASSERT_FALSE(absent.ok());
    EXPECT_EQ(absent.error().file, "/nonexistent/file.json");
    const std::string path = testing::TempDir() + "loom_unknown_format";
    std::ofstream(path) << "just some prose\n";
    const Result<ImportedWorkload> workload = importWorkload(path);
    ASSERT_FALSE(workload.ok());
    EXPECT_EQ(workload.error().file, path);
    EXPECT_NE(workload.error().cause.english().find("likeliest formats: "), std::string::npos);
    EXPECT_NE(workload.error().cause.english().find("table of tasks"), std::string::npos);
    std::filesystem::remove(path);
}

}  // namespace
}  // namespace loom

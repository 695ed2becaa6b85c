#include "core/files/runfile/run_file_messages.h"

#include <algorithm>
#include <vector>

#include "core/files/runfile/little_endian.h"
#include "core/io/archive/packed.h"
#include "core/model/process/shown_log.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxChunkBytes = std::uint64_t{1} << 32;

// The entries of one log, followed by those of another, which may be null.
struct JoinedLogs {
    const MessageLog& first;
    const MessageLog* second = nullptr;
    [[nodiscard]] std::size_t size() const { return first.size() + (second != nullptr ? second->size() : 0); }
    Words operator[](std::size_t i) const { return i < first.size() ? first[i] : (*second)[i - first.size()]; }
};

std::string chunkBytes(const JoinedLogs& messages, std::size_t first, std::size_t count) {
    std::size_t words = 0;
    for (std::size_t i = 0; i < count; ++i) words += messages[first + i].size();
    std::string bytes(4 * count + 8 * words, '\0');
    char* const body = bytes.data() + 4 * count;
    std::size_t at = 0;
    for (std::size_t i = 0; i < count; ++i) {
        const Words message = messages[first + i];
        put(bytes.data(), i, static_cast<std::uint32_t>(message.size()));
        for (const std::uint64_t word : message) put(body, at++, word);
    }
    return bytes;
}

Status appendChunk(const std::string& bytes, std::size_t count, MessageLog& into) {
    const std::string_view all(bytes);
    if (all.size() < 4 * count) return failure("it is too short for its messages");
    const std::string_view body = all.substr(4 * count);
    std::vector<std::uint64_t> words;
    std::size_t at = 0;
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t length = get<std::uint32_t>(all, i);
        if (length > body.size() / 8 - at) return failure("a message is longer than what is there");
        words.resize(length);
        for (std::uint64_t& word : words) word = get<std::uint64_t>(body, at++);
        if (!into.append(words)) return failure("there are more messages than a run can have");
    }
    if (at * 8 != body.size()) return failure("it is longer than its messages");
    return Done{};
}

Status writeLogChunks(SqliteFile& file, const std::string& table, const JoinedLogs& messages) {
    Result<SqliteStatement> row = file.prepare("INSERT INTO " + table + " VALUES(?, ?, ?, ?)");
    if (!row) return row.error();
    for (std::size_t first = 0; first < messages.size(); first += MessageLog::kChunkMessages) {
        const std::size_t count = std::min(MessageLog::kChunkMessages, messages.size() - first);
        const std::string bytes = chunkBytes(messages, first, count);
        const std::string packed = pack(bytes);  // must live until the row is written
        row->integer(static_cast<std::int64_t>(first / MessageLog::kChunkMessages)).integer(static_cast<std::int64_t>(count));
        row->integer(static_cast<std::int64_t>(bytes.size())).blob(packed);
        if (Status status = row->insert(); !status) return status;
    }
    return Done{};
}

Result<std::shared_ptr<MessageLog>> readLogChunks(SqliteFile& file, const std::string& table) {
    Result<SqliteStatement> rows = file.prepare("SELECT chunk, count, size, data FROM " + table + " ORDER BY chunk");
    if (!rows) return rows.error();
    std::shared_ptr<MessageLog> messages;
    for (std::int64_t chunk = 0;; ++chunk) {
        const Result<bool> there = rows->next();
        if (!there) return there.error();
        if (!*there) return messages;
        const std::string place = "chunk " + std::to_string(chunk) + " of the messages";
        const auto count = rows->integerAt(1), size = rows->integerAt(2);
        const bool whole = messages == nullptr || messages->size() % MessageLog::kChunkMessages == 0;
        if (rows->integerAt(0) != chunk || !whole || !count || *count < 1 ||
            *count > static_cast<std::int64_t>(MessageLog::kChunkMessages) || !size || *size < 0 ||
            static_cast<std::uint64_t>(*size) > kMaxChunkBytes)
            return failureAt(place, "it is missing or has the wrong number of messages");
        const Result<std::string> bytes = unpackExactly(rows->blobAt(3).value_or(""), static_cast<std::size_t>(*size));
        if (!bytes) return failureAt(place, bytes.error().message());
        if (messages == nullptr) messages = std::make_shared<MessageLog>();
        if (const Status read = appendChunk(*bytes, static_cast<std::size_t>(*count), *messages); !read)
            return failureAt(place, read.error().message());
    }
}

}  // namespace

Status writeMessages(SqliteFile& file, const Run& run) {
    if (run.messages == nullptr) return Done{};
    if (Status status = writeLogChunks(file, "messages", {*run.messages}); !status || run.messages->shown == nullptr)
        return status;
    return writeLogChunks(file, "shown", {run.messages->shown->entries(), run.messages->drawn.get()});
}

Result<std::shared_ptr<MessageLog>> readMessages(SqliteFile& file, std::uint32_t version) {
    if (version < 5) return std::shared_ptr<MessageLog>();
    Result<std::shared_ptr<MessageLog>> messages = readLogChunks(file, "messages");
    if (!messages || version < 12) return messages;
    const Result<std::shared_ptr<MessageLog>> entries = readLogChunks(file, "shown");
    if (!entries) return entries.error();
    if (*messages == nullptr) *messages = std::make_shared<MessageLog>();
    (*messages)->shown = std::make_shared<ShownLog>();
    (*messages)->drawn = std::make_shared<MessageLog>();
    for (std::size_t i = 0; *entries != nullptr && i < (*entries)->size(); ++i) {
        if (const Words entry = (**entries)[i]; !entry.empty() && static_cast<std::uint8_t>(entry[0]) == MessageLog::kDrawnMark)
            (*messages)->drawn->append(entry);
        else
            (*messages)->shown->restore(entry);
    }
    return messages;
}

}  // namespace loom

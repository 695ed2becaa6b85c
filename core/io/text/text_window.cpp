#include "core/io/text/text_window.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"

namespace loom {
namespace {

constexpr std::size_t kAtOnce = 1 << 18;

}  // namespace

bool TextWindow::more() {
    if (ended_) return false;
    const std::size_t kept = shown_.size();
    std::string next;
    // Consumed text is discarded. The buffer grows if the rest fills more than half of it.
    const std::size_t room = std::max(buffer_.size(), kAtOnce);
    const std::size_t size = kept > room / 2 ? 2 * room : room;
    if (size > buffer_.size()) {
        next.resize(size);
        std::copy(shown_.begin(), shown_.end(), next.begin());
        buffer_.swap(next);
    } else {
        std::copy(shown_.begin(), shown_.end(), buffer_.begin());
    }
    // The buffer is filled completely, because some sources return short reads and callers rescan the kept text each time.
    std::size_t count = 0;
    while (!ended_ && kept + count < buffer_.size()) {
        const Result<std::size_t> read = pieces_->read(buffer_.data() + kept + count, buffer_.size() - kept - count);
        if (!read) status_ = read.error();
        ended_ = !read || *read == 0;
        if (!ended_) count += *read;
    }
    shown_ = std::string_view(buffer_).substr(0, kept + count);
    return count > 0;
}

void TextWindow::pass(std::size_t bytes) {
    const std::string_view passed = shown_.substr(0, bytes);
    const auto lines = static_cast<std::uint64_t>(ranges::count(passed, '\n'));
    line_ += lines;
    column_ = lines == 0 ? column_ + passed.size() : passed.size() - passed.rfind('\n');
    shown_.remove_prefix(passed.size());
}

void TextWindow::passBlanks() {
    do pass(std::min(shown_.find_first_not_of(" \t\r\n"), shown_.size()));
    while (shown_.empty() && more());
}

bool TextWindow::nextLine(Line& line, std::size_t longest) {
    pass(std::exchange(lineSize_, 0));
    line = {};
    std::size_t searched = 0, end = 0;
    while ((end = shown_.find('\n', searched)) == std::string_view::npos) {
        if (shown_.size() > longest) {
            line.tooLong = true;
            pass(shown_.size());
        }
        searched = shown_.size();
        if (!more()) break;
    }
    end = std::min(end, shown_.size());
    if (end == 0 && shown_.empty()) return line.tooLong;
    lineSize_ = end + 1;
    if (end > longest) line.tooLong = true;
    if (line.tooLong) return true;
    line.text = shown_.substr(0, end);
    while (line.text.ends_with('\r')) line.text.remove_suffix(1);
    return true;
}

std::string TextWindow::placeOf(std::size_t offset) const {
    TextWindow there(shown_);
    there.line_ = line_;
    there.column_ = column_;
    there.pass(offset);
    return std::to_string(there.line_) + ":" + std::to_string(there.column_);
}

}  // namespace loom

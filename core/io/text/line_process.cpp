#include "core/io/text/line_process.h"

#include <algorithm>
#include <cstdio>

#include "core/io/text/text_escape.h"

namespace loom {

namespace {

constexpr std::size_t kMaxAnswerMegabytes = 16, kKeptErrorBytes = 300;

}  // namespace

LineProcess::LineProcess(const std::vector<std::string>& command) : state_(folder_.create()) {
    if (state_) child_ = std::make_unique<ChildProcess>(command, folder_.path());
}

void LineProcess::writeLine(const std::string& line) {
    if (state_) child_->write(line + '\n');
}

Result<std::string> LineProcess::readLine(const Function<Status()>& mayWait) {
    while (state_) {
        if (const std::size_t end = output_.find('\n'); end != std::string::npos) {
            std::string line = output_.substr(0, end);
            output_.erase(0, end + 1);
            return line;
        }
        if (!child_->exitReason().empty()) {
            state_ = failure("the program %1%select{: %2|}3", {child_->exitReason(), validUtf8(errors_), errors_.empty()});
        } else if (output_.size() > kMaxAnswerMegabytes << 20U) {
            state_ = failure("a value is larger than %1 MB", {kMaxAnswerMegabytes});
        } else if (state_ = mayWait(); state_) {
            const std::size_t known = errors_.size();
            child_->wait();
            child_->exchange(output_, errors_);
            if (showsErrors) std::fwrite(errors_.data() + known, 1, errors_.size() - known, stderr);
            errors_.erase(0, errors_.size() - std::min(errors_.size(), kKeptErrorBytes));
        }
    }
    return state_.error();
}

}  // namespace loom

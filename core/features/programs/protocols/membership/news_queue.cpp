#include "core/features/programs/protocols/membership/news_queue.h"

namespace loom::membership {

void NewsQueue::add(const News& news) {
    if (told_.empty()) told_.resize(1);
    newest_[news.member] = ++last_;
    told_[0].push_back({news, last_, 0});
}

std::size_t NewsQueue::take(std::size_t most, std::size_t limit, std::vector<std::uint64_t>& words) {
    std::size_t taken = 0;
    again_.clear();
    for (std::size_t times = 0; times < told_.size() && taken < most && !newest_.empty(); ++times) {
        while (taken < most && !told_[times].empty()) {
            Entry entry = told_[times].back();
            told_[times].pop_back();
            const std::uint64_t* newest = newest_.find(entry.news.member);
            if (newest == nullptr || *newest != entry.number) continue;
            entry.news.appendTo(words);
            ++taken;
            if (++entry.times >= limit)
                newest_.erase(entry.news.member);
            else
                again_.push_back(entry);
        }
    }
    // Entries are requeued only now, so that none appears twice in one message. The newest goes last.
    for (std::size_t i = again_.size(); i-- > 0;) {
        if (told_.size() <= again_[i].times) told_.resize(again_[i].times + 1);
        told_[again_[i].times].push_back(again_[i]);
    }
    if (newest_.empty()) told_.clear();
    return taken;
}

}  // namespace loom::membership

// The titles under which tables and JSON records state requests to a model.
#pragma once

#include "core/features/jobs/import/column_matcher.h"

namespace loom {

struct RequestColumn {
    enum : std::uint8_t { arrival, firstTokenAt, lastTokenAt, firstToken, endToEnd, prompt, output, hashes, ofTasks, kCount };
};

inline constexpr std::string_view kTokenCountEndings = " tokens token toks len length tokencount tokenlength tokenlen ";
// vLLM's `queued_ts` is on the clock of its tokens' times, and its `arrival_time` is not.
inline constexpr ColumnDef kRequestColumns[RequestColumn::kCount]{
    {" queuedts arrival arrivaltime arrivedat arrived arrivaltimestamp timestamp requesttime submittime submit sendtime sentat "
     "starttime"
     " start createdat created datetime time ts t date 到达时间 请求时间 时间戳 时间 ankunft zeit ",
     UnitSuffix::word},
    {" firsttokents firsttokenat ", UnitSuffix::word},
    {" lasttokents lasttokenat endtime finishtime finishedat completedat ", UnitSuffix::word},
    {" ttft timetofirsttoken firsttokenlatency ", UnitSuffix::word},
    {" e2el e2e e2elatency endtoendlatency requestlatency latency ", UnitSuffix::word},
    {.synonyms =
         " prompttokens inputtokens promptlen inputlen promptlength inputlength inputtoks requesttokens numprefill numprompt"
         " numinput numberinput context prefill isl tokensin promptsize prompt input in 输入长度 输入token数 输入 ",
     .endings = kTokenCountEndings},
    {.synonyms =
         " outputtokens completiontokens responsetokens outputlen outputlength outputtoks numdecode numoutput numberoutput"
         " numgenerated generated generation decode osl tokensout tokensize output completion response answer out 输出长度 "
         "输出token数 输出 ",
     .endings = kTokenCountEndings},
    {" hashids blockhashes "},
    {" runtime duration work procs cores parents dependencies dependson ", UnitSuffix::word}};

// Other tables have these titles too.
inline constexpr std::string_view kAmbiguousPromptTitles = " input in context prefill 输入 ";

}  // namespace loom

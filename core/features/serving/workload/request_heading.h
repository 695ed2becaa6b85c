// The titles under which tables and JSON records state requests to a model.
#pragma once

#include <array>

#include "core/features/readers/column_matcher.h"

namespace loom {

struct RequestColumn {
    enum : std::uint8_t {
        arrival,
        firstTokenAt,
        lastTokenAt,
        firstToken,
        endToEnd,
        prompt,
        output,
        hashes,
        ofTasks,
        cached,  // this column and the following ones came after 1.8.0
        cacheWrite,
        longCacheWrite,
        reasoning,
        total,
        count,
        model,
        outcome,
        isUnserved,
        usageText,
        id,
        kCount
    };
};

inline constexpr std::string_view kTokenCountEndings = " tokens token toks len length tokencount tokenlength tokenlen ";
// vLLM's `queued_ts` is on the clock of its tokens' times, and its `arrival_time` is not.
inline constexpr ColumnDef kRequestColumns[RequestColumn::kCount]{
    {" queuedts arrival arrivaltime arrivedat arrived arrivaltimestamp timestamp requesttime submittime submit sendtime sentat "
     "starttime"
     " start createdat created datetime time ts t date 到达时间 请求时间 时间戳 时间 ankunft zeit "
     "requeststart requeststarttime startedat startingat createtime usagedate bucketstart windowstart minute hour ",
     UnitSuffix::word},
    {" firsttokents firsttokenat firsttokentime completionstarttime ", UnitSuffix::word},
    {" lasttokents lasttokenat endtime finishtime finishedat completedat requestend endingat bucketend windowend ",
     UnitSuffix::word},
    {" ttft timetofirsttoken firsttokenlatency ", UnitSuffix::word},
    {" e2el e2e e2elatency endtoendlatency requestlatency latency requestduration ", UnitSuffix::word},
    {.synonyms =
         " prompttokens inputtokens promptlen inputlen promptlength inputlength inputtoks requesttokens numprefill numprompt"
         " numinput numberinput context prefill isl tokensin promptsize inputsequencelength usageprompt tokensprompt"
         " prompttokencount inputtokencount promptevalcount ncontexttokenstotal totalprompt totalinput uncachedinput"
         " usageinputtokensnocache prompt input in 输入长度 输入token数 输入 ",
     .endings = kTokenCountEndings},
    {.synonyms =
         " outputtokens completiontokens responsetokens outputlen outputlength outputtoks numdecode numoutput numberoutput"
         " numgenerated generated generation decode osl tokensout tokensize outputsequencelength usagecompletion"
         " usageoutput tokenscompletion candidatestokencount outputtokencount evalcount ngeneratedtokenstotal totalcompletion"
         " totaloutput output completion response answer out 输出长度 "
         "输出token数 输出 ",
     .endings = kTokenCountEndings},
    {" hashids blockhashes "},
    {" runtime duration work procs cores parents dependencies dependson ", UnitSuffix::word},
    {.synonyms =
         " cachereadinput cacheread cachedtokens inputcached cachedinput cachedprompt promptcached numcached tokenscached"
         " promptcachehit cachehittokens prefixcachehittokens cachedcontent usagepromptcacheread usageinputtokenscacheread ",
     .endings = kTokenCountEndings},
    {.synonyms = " cachecreationinput cachecreation cachewriteinput cachewrite ephemeral5minput usageinputtokenscachewrite5m "
                 "inputcachewrite ",
     .endings = kTokenCountEndings},
    {" ephemeral1hinputtokens usageinputtokenscachewrite1h "},
    {" thoughtstokencount reasoningtokens reasoningtokencount tokensreasoning thinkingtokens "},
    {" totaltokens totaltokencount "},
    {" nummodelrequests numrequests nrequests requestcount successfulrequests apirequests totalrequests numberofrequests "
     "requests invocations calls 请求数 调用次数 "},
    {" model modelname modelversion modelpermaslug modelgroup modelid deployment 模型 "},
    {" benchmarkphase status statuscode httpstatus "},
    {" wascancelled cachehit "},
    {" usage metadata "},
    {" requestid "}};

// The columns of RequestFileOptions::usesFormerRules. Later titles of times stand at the ends of their lists.
inline constexpr auto kFormerRequestColumns = [] {
    std::array<ColumnDef, RequestColumn::cached> defs{};
    for (std::size_t i = 0; i < defs.size(); ++i) {
        defs[i] = kRequestColumns[i];
        for (const char* firstLater : {"requeststart", "firsttokentime", "requestend", "requestduration"})
            defs[i].synonyms = defs[i].synonyms.substr(0, defs[i].synonyms.find(firstLater));
    }
    return defs;
}();

// Other tables have these titles too.
inline constexpr std::string_view kAmbiguousPromptTitles = " input in context prefill 输入 ";

}  // namespace loom

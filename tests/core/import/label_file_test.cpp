// Tables of labels as platforms, papers and spreadsheets write them.
#include "core/features/crowd/workload/label_file.h"

#include <gtest/gtest.h>

#include <map>

#include "core/base/join.h"

namespace loom::test {
namespace {

// "item:worker:label=truth" of every vote, a model with a star; or the error.
std::string votesIn(const std::string& answers, LabelFileOptions options = {}, const std::string& truths = {}) {
    if (!truths.empty()) options.truthFile = "t";
    const Result<LabelSet> set =
        readLabelSet("a", options, [&](const std::string& path) { return path == "a" ? answers : truths; });
    if (!set) return set.error().text();
    return joinTexts(set->votes, " ", [&](const Vote& vote) {
        const Label truth = set->truth.empty() ? kNoLabel : set->truth[vote.item];
        return set->items[vote.item] + ":" + set->workers[vote.worker].name + (set->workers[vote.worker].isModel ? "*:" : ":") +
               set->classes[vote.label] + (truth == kNoLabel ? "" : "=" + set->classes[truth]);
    });
}

TEST(LabelFile, KnowsTheTitlesOfPlatformsAndPapers) {
    for (const char* table : {
             "worker,item,label,truth\nw,i,1,0\n",
             "Our labels\n\nLabel;Ground Truth;Image ID;Annotator\n1,0;0;i;w\n",
             "task,worker,label,gold\r\ni,w,1.0,0\r\n",
             "!amt_annotation_ids\t!amt_worker_ids\torig_id\tresponse\tgold\n9\tw\ti\t1\t0\n",
             "HITId,AssignmentId,WorkerId,WorkTimeInSeconds,Input.url,Input.gold,Answer.note,Answer.x.label\ni,9,w,5,u,0,hm,1\n",
             "_unit_id,_created_at,_golden,_id,_worker_id,mood,text,mood_gold\ni,,true,9,w,1,\"a,\nb\",0\n",
             "INPUT:image\tOUTPUT:result\tGOLDEN:result\tASSIGNMENT:task_id\tASSIGNMENT:worker_id\ni\t1\t0\t9\tw\n",
             "annotation_id,annotator,flower,id,image,lead_time,truth\n9,w,1,i,u,2.5,0\n",
             "标注员,图片编号,标签,真值\nw,i,1,0\n",
             "\xB1\xEA\xD7\xA2\xD4\xB1,\xCD\xBC\xC6\xAC,\xB1\xEA\xC7\xA9,\xD5\xE6\xD6\xB5\nw,i,1,0\n",
         }) {
        EXPECT_EQ(votesIn(table), "i:w:1=0") << table;
        EXPECT_TRUE(isLabelSet(table)) << table;
    }
}

TEST(LabelFile, ReadsWideTablesAndThoseWithoutAHeading) {
    EXPECT_EQ(votesIn("id,text,rater1,rater2,truth\ni,hm,a,b,a\nj,,NA,b,\n"), "i:rater1:a=a i:rater2:b=a j:rater2:b");
    EXPECT_EQ(votesIn("item,Ann,Bob\ni,1,2\nj,1,\n"), "i:Ann:1 i:Bob:2 j:Ann:1");
    EXPECT_EQ(votesIn("Ann,Bob\n1,2\n", {.wide = true}), "1:Ann:1 1:Bob:2");
    EXPECT_EQ(votesIn("w,i,1\nw,j,0\n"), "i:w:1 j:w:0");
    EXPECT_EQ(votesIn("i w cat dog\nj w cat cat\n"), "i:w:cat=dog j:w:cat=cat");
    EXPECT_EQ(votesIn("1,x,i,w\n", {.worker = "4", .item = "3", .label = "1"}), "i:w:1");
    EXPECT_EQ(votesIn("who,what,says\nw,i,a\n", {.worker = "who", .item = "what"}), "i:w:a");
}

TEST(LabelFile, JoinsSpellingsAndOrdersNumbersByValue) {
    const Result<LabelSet> set = parseLabelSet("item,worker,label\n1,a,10\n1.0,b,9.0\n2,a,9\n2,b,none\n3,a,None\n3,b,-\n3,c,\n");
    ASSERT_TRUE(set);
    EXPECT_EQ(set->classes, (std::vector<std::string>{"9", "10", "none"}));
    EXPECT_EQ(set->items.size(), 3U);
    EXPECT_EQ(set->votes.size(), 5U);
}

TEST(LabelFile, AFinalFullStopMakesNoClass) {
    EXPECT_EQ(votesIn("item,worker,label\ni,a,cat\ni,b,Cat.\ni,c,.\n"), "i:a:cat i:b:cat i:c:.");
}

TEST(LabelFile, WarnsOfAnIdThatNumbersTheRows) {
    const std::string table = "id,user,text,label\n1,a,hm,x\n2,b,hm,x\n";
    EXPECT_EQ(parseLabelSet(table)->warnings.size(), 1U);
    EXPECT_TRUE(parseLabelSet(table, {.item = "text"})->warnings.empty());
}

TEST(LabelFile, TakesTruthsFromASecondFileAndDropsThoseThatConflict) {
    const std::string answers = "question,worker,answer\ni,w,1\nj,w,0\n";
    for (const char* truths : {"question,truth\ni,0\nk,1\n", "i\t0\n", "label,task\n0,i\n", "i,0\nj,0\nj,1\n", "i,0.0\nj,-1\n"})
        EXPECT_EQ(votesIn(answers, {}, truths), "i:w:1=0 j:w:0") << truths;
    EXPECT_EQ(votesIn(answers, {}, "k,1\n"), "t: none of its items is among those of the answers");
}

TEST(LabelFile, MarksModels) {
    EXPECT_EQ(votesIn("item,worker,label,source\ni,net,1,model\ni,w,1,person\n"), "i:net*:1 i:w:1");
    EXPECT_EQ(votesIn("item,worker,label\ni,net-2,1\ni,w,1\n", {.models = {"net*"}}), "i:net-2*:1 i:w:1");
    EXPECT_TRUE(parseLabelSet("item,worker,label,modelTruth\ni,w,1,1\n")->truthIsModelLabelled);
}

TEST(LabelFile, SaysWhatIsWrong) {
    for (const auto& [table, words] : std::map<std::string, std::string>{
             {"item,worker,label\n", "a: the table has no answers"},
             {"item,worker,label\ni,w,a\ni,v,b,c\n", "a:3: the row has more cells"},
             {"item,worker,label\ni,w,\"a\n", "a:2: a quotation mark is not closed"},
             {"item,worker,x,y\ni,w,a,b\n", "a:1: no column for the label among 'item', 'worker', 'x', 'y'"},
             {"item,x,y\ni,w,a\ni,v,a\n", "a:3: the item 'i' has a second row"},
             {"{\"a\": 1, \"b\": 2}", "a: no table of labels: this is JSON"}})
        EXPECT_TRUE(votesIn(table).starts_with(words)) << votesIn(table);
    EXPECT_EQ(votesIn("item,worker,label\ni,w,1\n", {.label = "lable"}), "a: unknown column 'lable'; did you mean 'label'?");
}

TEST(LabelFile, LeavesTablesOfTasksToTheirImporter) {
    EXPECT_FALSE(isLabelSet("task,duration,worker,label\na,1,n1,x\nb,2,n1,y\n"));
    EXPECT_TRUE(isLabelSet("task,duration,worker,label\na,1,n1,x\na,2,n2,y\n"));
    EXPECT_FALSE(isLabelSet("id,user,submit,runtime,class\n1,u,0,10,short\n1,u,20,10,short\n"));
    EXPECT_FALSE(isLabelSet("id,user,submit,runtime,cores,class\n1,u,0,10,1,short\n1,v,20,10,1,long\n"));
    EXPECT_FALSE(isLabelSet("name,kind,accuracy\nAda,expert,0.9\n"));
    EXPECT_FALSE(isLabelSet("1,2,3\n2,3,1\n"));
}

}  // namespace
}  // namespace loom::test

// Pegasus DAX in a few lines each.
#include "core/features/formats/workflows/workflow_formats.h"
#include "tests/core/import/import_text.h"

namespace loom {
namespace {

using namespace test;

std::string dax(const std::string& content, const std::string& attributes = "") {
    return quoted("<?xml version='1.0'?>\n<adag " + attributes + ">" + content + "</adag>\n");
}

TEST(Dax, EdgesAreTheUnionOfControlAndFiles) {
    const auto workload = imported(kDaxImporter, dax("<job id='a' name='make' runtime='1.5'><uses file='f' link='output' size='10'/></job>"
                                                      "<job id='b' name='read' runtime='2'><uses file='f' link='input' size='10'/></job>"
                                                      "<job id='c' name='read' runtime='3' cores='4'/>"
                                                      "<child ref='b'><parent ref='a'/><parent ref='a'/></child>"
                                                      "<child ref='c'><parent ref='b'/></child>",
                                                      "xmlns='http://pegasus.isi.edu/schema/DAX' version='2.1' jobCount='3'"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(workload->format, "Pegasus DAX 2.1");
    EXPECT_EQ(edgesOf(graph), "a->b b->c");
    EXPECT_EQ(graph.edgeBytes(EdgeId(0)), 10);
    EXPECT_EQ(graph.work(TaskId(0)), 1.5e9);
    EXPECT_EQ(graph.kindName(graph.kind(TaskId(2))), "read");
    EXPECT_EQ(graph.cores(TaskId(2)), 4u);
    EXPECT_EQ(workload->unknown.cores, 2u);
    EXPECT_TRUE(says(workload->warnings, "2 tasks state no cores and take 1 core (first: a); see --assume cores"));
}

TEST(Dax, NamesOfVersion3AndInoutAndPrefixes) {
    const auto workload = imported(
        kDaxImporter, quoted("<!-- x --><p:adag xmlns:p='u' version='3.6'><p:job id='a' runtime='1'><p:uses name='f' link='inout' size='1'/></p:job>"
                              "<p:job id='b' runtime='1'><p:uses name='f' link='inout' size='2'/></p:job>"
                              "<p:job id='c' runtime='1'><p:uses name='f' link='input'/><p:uses name='keg' executable='true'/></p:job></p:adag>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "a->b a->c b->c");
    EXPECT_EQ(workload->fileBytes, 2u);  // the larger of two sizes
    EXPECT_TRUE(says(workload->report.assumed, "1 file is listed with two sizes"));
    EXPECT_TRUE(says(workload->report.read, "1 use names a program, which moves no data (first: keg)"));
}

TEST(Dax, NamesAreReadInTheDeclaredEncoding) {
    const auto workload = imported(kDaxImporter, quoted("<?xml version='1.0' encoding='ISO-8859-1'?><adag><job id='M\xFCller' runtime='1'/></adag>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->name(TaskId(0)), "M\xC3\xBCller");
}

TEST(Dax, EncodingsAreDecodedOrNamed) {
    const auto nameIn = [](const std::string& encoding, const std::string& name) {
        const auto workload = imported(kDaxImporter, quoted("<?xml version='1.0' encoding='" + encoding + "' standalone='yes'?><adag><job id='") + name + quoted("' runtime='1'/></adag>"));
        return workload.ok() ? std::string(workload->graph->name(TaskId(0))) : workload.error().text();
    };
    EXPECT_EQ(nameIn("GBK", "\xE4\xD6\xC8\xBE"), "渲染");
    EXPECT_EQ(nameIn("gb2312", "\xE4\xD6\xC8\xBE"), "渲染");
    EXPECT_EQ(nameIn("GB18030", "\xE4\xD6\xC8\xBE"), "渲染");
    EXPECT_EQ(nameIn("Shift_JIS", "\x93\xFA\x96\x7B"), "日本");
    EXPECT_EQ(nameIn("EUC-JP", "\xC6\xFC\xCB\xDC"), "日本");
    EXPECT_EQ(nameIn("Big5", "\xA4\xA4\xA4\xE5"), "中文");
    EXPECT_EQ(nameIn("windows-1252", "\x80 5"), "€ 5");
    EXPECT_EQ(nameIn("windows-1251", "\xC6"), "Ж");
    EXPECT_EQ(nameIn("ISO-8859-15", "\xA4"), "€");
    EXPECT_EQ(nameIn("UTF-16", "任"), "任");  // it was decoded with the file
    EXPECT_EQ(nameIn("x-secret", "a"), "1:31: the text is in the encoding 'x-secret', which is not read; save it as UTF-8 (Pegasus DAX)");
    EXPECT_EQ(nameIn("GBK", "a\xFF"), "1:31: the text is not GBK, as it says of itself, at byte 69; save it as UTF-8 (Pegasus DAX)");
    using std::string_literals::operator""s;
    const std::string marked = "\xEF\xBB\xBF" + quoted("<?xml version='1.0' encoding='GBK'?><adag><job id='任' runtime='1'/></adag>");
    EXPECT_EQ(kDaxImporter.read(*unpackContent(marked, {}))->graph->name(TaskId(0)), "任");  // the mark knows better
}

TEST(Dax, ProfilesSayWhatAttributesLeaveOut) {
    const auto profile = [](const char* space, const char* key, const char* value) {
        return std::string("<profile namespace='") + space + "' key='" + key + "'>" + value + "</profile>";
    };
    const auto workload = imported(kDaxImporter, dax("<executable name='p' version='1'>" + profile("pegasus", "runtime", "70") + profile("pegasus", "cores", "2") + "</executable>"
                                                      "<job id='a' name='x'>" + profile("pegasus", "runtime", " 60 ") + profile("pegasus", "cores", "4") + profile("pegasus", "memory", "2") + "</job>"
                                                      "<job id='b' name='x' runtime='5'>" + profile("pegasus", "runtime", "60") + profile("pegasus", "nodes", "2") + profile("pegasus", "ppn", "8") + "</job>"
                                                      "<job id='c' name='p' version='1'>" + profile("condor", "request_cpus", "3") + profile("env", "runtime", "9") + "</job>"
                                                      "<child ref='b'><parent ref='a'/></child>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(graph.work(TaskId(0)), 60e9);
    EXPECT_EQ(graph.cores(TaskId(0)), 4u);
    EXPECT_EQ(graph.memory(TaskId(0)), 2 * 1048576);
    EXPECT_EQ(graph.work(TaskId(1)), 5e9);
    EXPECT_EQ(graph.cores(TaskId(1)), 16u);
    EXPECT_EQ(graph.work(TaskId(2)), 70e9);
    EXPECT_EQ(graph.cores(TaskId(2)), 3u);
}

TEST(Dax, ANegativeSizeIsUnknown) {
    const auto workload = imported(kDaxImporter, dax("<job id='a' runtime='1'><uses file='f' link='output' size='-5'/><uses file='g' link='output' size='7'/></job>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->unknown.sizes, 1u);
    EXPECT_EQ(workload->fileBytes, 7u);
    EXPECT_TRUE(says(workload->warnings, "1 file size is negative and counts as unknown (first: f)"));
}

TEST(Dax, AWorkflowWithoutDependenciesIsWorthAWord) {
    EXPECT_TRUE(says(imported(kDaxImporter, dax("<job id='a' runtime='1'/><job id='b' runtime='1'/>"))->warnings, "no task depends on another: all 2 can run at once"));
}

TEST(Dax, JobsAreReadOneByOne) {
    const auto workload = imported(kDaxImporter, quoted("<?xml version='1.0'?><!DOCTYPE adag [<!ELEMENT x (y)>]><adag><!-- <job id='no'/> --><child ref='b'><parent ref='a'/></child>"
                                                         "<job id='a' runtime='1' name='x>y'/><![CDATA[ <job id='no'/> ]]><job id='b' runtime='2'><argument>-f '<file name='g'/></argument></job></adag><!-- end -->"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "a->b");
    const auto refused = [](const std::string& text) { return refusal(kDaxImporter, quoted(text)); };
    EXPECT_EQ(refused("<adag><job id='a'>"), "1:19: not well-formed XML: the text ends inside an element (Pegasus DAX)");
    EXPECT_EQ(refused("<adag>\n<job id='a'/>"), "2:14: not well-formed XML: the text ends inside an element (Pegasus DAX)");
    EXPECT_EQ(refused("<adag><job id='a'></jab></adag>").substr(0, 25), "1:21: not well-formed XML");
}

TEST(Dax, MissingIsNotZero) {
    const std::string text = dax("<job id='a' name='x'><uses file='f' link='output'/></job><job id='b' name='x' runtime='4'/><job id='c' name='y' runtime='1'/>"
                                 "<job id='d' name='x' runtime='6'/><job id='e' name='z'/>");
    const auto plain = imported(kDaxImporter, text);
    ASSERT_TRUE(plain.ok());
    EXPECT_EQ(plain->unknown.runtimes, 2u);
    EXPECT_EQ(plain->unknown.sizes, 1u);
    EXPECT_EQ(plain->graph->work(TaskId(0)), 0);
    EXPECT_TRUE(says(plain->warnings, "2 tasks have no runtime and count as 0 s (first: a); see --assume runtime"));
    Assumptions assume;
    ASSERT_TRUE(readAssumption("runtime=mean", assume).ok());
    ASSERT_TRUE(readAssumption("size=1 MB", assume).ok());
    ASSERT_TRUE(readAssumption("cores=3", assume).ok());
    const auto filled = imported(kDaxImporter, text, assume);
    ASSERT_TRUE(filled.ok());
    EXPECT_EQ(filled->unknown.runtimes, 2u);  // still unknown, whatever stands in
    EXPECT_EQ(filled->graph->work(TaskId(0)), 5e9);               // of its kind
    EXPECT_NEAR(filled->graph->work(TaskId(4)), 11e9 / 3, 1);     // of all: no z is known
    EXPECT_EQ(filled->fileBytes, 1'000'000u);
    EXPECT_EQ(filled->graph->cores(TaskId(1)), 3u);
    assume = {};
    ASSERT_TRUE(readAssumption("runtime=median", assume).ok());
    EXPECT_EQ(imported(kDaxImporter, text, assume)->graph->work(TaskId(4)), 4e9);
    EXPECT_EQ(kDaxImporter.read(dax("<job id='a'/>"), {}, assume).error().cause,
              "--assume runtime=median: the file states no runtime at all; give it in seconds");
    assume = {};
    ASSERT_TRUE(readAssumption("sizeFactor=1000", assume).ok());
    const auto scaled = imported(kDaxImporter, dax("<job id='a' runtime='0'><uses file='f' link='output' size='7'/></job>"), assume);
    EXPECT_EQ(scaled->fileBytes, 7000u);
    EXPECT_TRUE(says(scaled->report.assumed, "sizes count 1000 times as written"));
}

TEST(Dax, ALyingHeaderIsSaid) {
    const auto workload = imported(kDaxImporter, dax("<job id='a' runtime='1'/>", "jobCount='25'"));
    ASSERT_TRUE(workload.ok());
    EXPECT_TRUE(says(workload->warnings, "the file declares 25 tasks, but its content has 1, and that number is used"));
}

TEST(Dax, AWorkflowInsideIsOneTask) {
    const auto workload = imported(kDaxImporter, dax("<job id='a' runtime='1'/><dax id='b' file='inner.dax'/><dag id='c' file='inner.dag'/>"
                                                      "<child ref='b'><parent ref='a'/></child>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "a->b");
    EXPECT_TRUE(says(workload->warnings, "2 jobs are whole workflows in files of their own and count as one task each (first: b)"));
}

TEST(Dax, AttributesAreOneOfAKindAndFew) {
    const auto refused = [](const std::string& content) { return refusal(kDaxImporter, dax(content)); };
    EXPECT_EQ(refused("<job id='a' runtime='1' runtime='5'/>"), "2:9: <job> has the attribute 'runtime' twice (Pegasus DAX)");
    std::string many;
    for (int i = 0; i < 100000; ++i) many += " a" + std::to_string(i) + "=''";
    EXPECT_EQ(refused("<job id='a'" + many + "/>"), "2:9: <job> has more than 200 attributes (Pegasus DAX)");
}

TEST(Dax, FilesThatAllWriteAndAllReadAreLimited) {
    std::string jobs;
    for (int i = 0; i < 3000; ++i)
        jobs += "<job id='w" + std::to_string(i) + "'><uses file='f' link='output'/></job><job id='r" + std::to_string(i) + "'><uses file='f' link='input'/></job>";
    EXPECT_EQ(refusal(kDaxImporter, dax(jobs)), "f: the files make more dependencies than are accepted");
}

TEST(Dax, RefusalsNamePlaceAndJob) {
    const auto refused = [](const std::string& content) { return refusal(kDaxImporter, dax(content)); };
    EXPECT_EQ(refused("<job id='a'/><job id='a'/>"), "2:22: duplicate job id 'a'");
    EXPECT_EQ(refused("<job name='a'/>"), "2:9: a job has no id");
    EXPECT_EQ(refused("<job id='a'/><child ref='a'><parent ref='g'/></child>"), "2:37: job 'a' names parent 'g', which does not exist");
    EXPECT_EQ(refused("<job id='a'/><child ref='g'/>"), "2:22: child 'g' is not a job of this file");
    EXPECT_EQ(refused("<job id='a' cores='-1'/>"), "2:9: job 'a': cores is -1");
    EXPECT_EQ(refused("<job id='a' runtime='NaN'/>"), "2:9: job 'a': runtime is 'NaN', not a number");
    EXPECT_EQ(refused("<job id='a' cores='1e9'/>"), "a: task 'a': core count is 1e+09");
    EXPECT_EQ(refused("<job id='a'><uses file='f' link='input' size='2.5'/></job>"),
              "2:21: file 'f': size is '2.5', not a whole number of bytes");
    EXPECT_EQ(refused("<job id='a'><profile namespace='pegasus' key='runtime'>soon</profile></job>"), "2:21: job 'a': runtime is 'soon', not a number");
    EXPECT_EQ(refused("<job id='a'/><child ref='a'><parent ref='a'/></child>"), "a: task 'a' depends on itself");
    EXPECT_EQ(refused("<job id='a'/><job id='b'/><child ref='a'><parent ref='b'/></child><child ref='b'><parent ref='a'/></child>"),
              "a: not a DAG: a -> b -> a");
    EXPECT_NE(refused("<job").find("not well-formed XML"), std::string::npos);
    std::string deep;
    for (int i = 0; i < 100000; ++i) deep += "<x>";
    EXPECT_NE(refused(deep), "accepted");
}

TEST(Dax, StatedDependenciesTellFilesOfOneNameApart) {
    const auto job = [](const std::string& id, const std::string& link) {
        return "<job id='" + id + "' runtime='1'><uses file='f' link='" + link + "' size='10'/></job>";
    };
    const std::string jobs = job("a", "output") + job("b", "input") + job("c", "output") + job("d", "input") +
                             "<job id='e' runtime='1'/><child ref='b'><parent ref='a'/></child>";
    const auto direct = imported(kDaxImporter, dax(jobs + "<child ref='d'><parent ref='c'/></child>"));
    ASSERT_EQ(edgesOf(*direct->graph), "a->b c->d");
    EXPECT_EQ(direct->graph->edgeBytes(EdgeId(1)), 10);
    EXPECT_EQ(direct->fileBytes, 20u);
    EXPECT_FALSE(says(direct->warnings, "dependencies on the writers"));

    const auto indirect =
        imported(kDaxImporter, dax(jobs + "<child ref='d'><parent ref='e'/></child><child ref='e'><parent ref='c'/></child>"));
    EXPECT_EQ(edgesOf(*indirect->graph), "a->b c->d c->e e->d");

    const auto unstated = imported(kDaxImporter, dax(jobs));
    EXPECT_EQ(edgesOf(*unstated->graph), "a->b a->d c->d");
    EXPECT_TRUE(says(unstated->warnings, "dependencies on the writers of 1 shared file are added"));
}

TEST(Dax, ANegativeRuntimeIsUnknown) {
    const std::string text = dax("<job id='a' runtime='-0.4'/><job id='b' runtime='3'/>");
    const auto workload = imported(kDaxImporter, text);
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->work(TaskId(0)), 0);
    EXPECT_TRUE(says(workload->warnings, "1 runtime is negative and counts as unknown (first: a)"));
    Assumptions assume;
    assume.runtime = runtimeRule("mean");
    EXPECT_EQ(imported(kDaxImporter, text, assume)->graph->work(TaskId(0)), 3e9);
}

}  // namespace
}  // namespace loom

// Graphs as they are written in files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <string>

#include "core/base/units.h"
#include "core/features/pregel/model/graph_file.h"

namespace loom {
namespace {

using ::testing::HasSubstr;
using GraphFolder = std::map<std::string, std::string>;

Result<GraphFile> readFromFolder(const GraphFolder& folder, const std::string& name, GraphReading reading = {.weighted = true}) {
    return readGraphFile(name, reading, [&](const std::string& wanted) -> Result<std::string> {
        if (!folder.contains(wanted)) return failure("no such file");
        return folder.at(wanted);
    });
}

// "1>2:0.5 3": its edges, and the vertices that have none going out.
std::string graphText(const Result<GraphFile>& file) {
    if (!file) return file.error().text();
    const VertexGraph& graph = file->graph;
    std::string text;
    for (std::uint32_t vertex = 0; vertex < graph.size(); ++vertex) {
        if (graph.out.degree(vertex) == 0) text += " " + graph.id(vertex);
        for (std::uint32_t at = graph.out.start[vertex]; at < graph.out.start[vertex + 1]; ++at) {
            if (!graph.directed && graph.out.targets[at] < vertex) continue;
            text += " " + graph.id(vertex) + (graph.directed ? ">" : "-") + graph.id(graph.out.targets[at]);
            if (!graph.out.weights.empty()) text += ":" + formatNumber(graph.out.weights[at]);
        }
    }
    return text.substr(1);
}

std::string graphOfText(const std::string& text, const std::string& name = "g.txt") {
    return graphText(readFromFolder({{name, text}}, name));
}

TEST(GraphFiles, OneWeightedGraphInManySpellings) {
    for (const char* text : {
             "1 2 0.5\n2 10 3\n",
             "# Directed graph: web\n# FromNodeId\tToNodeId\n1\t2\t0.5\r\n\r\n2\t10\t3",
             "% asym posweighted\n  1   2 0.5 1136070000\n2 10 3 1136070001\n",
             "1 2 0.5 # first\n2 10 3\n",
             "source,target,weight\n1,2,0.5\n2,10,3\n",
             "Roads of the county\n\n\"Weight\";\"To\";\"From\"\n0,5;2;1\n;;\n3;10;2\n",
             ",src,dst,year,cost\n0,1,2,1999,0.5\n1,2,10,2001,3\n",
             "u,v,key,length\n1,2,0,0.5\n2,10,0,3\n",
             "a,b,year,weight\n1,2,1999,0.5\n2,10,2001,3\n",
             "Roads with their length\n1 2 0.5\n2 10 3\n",
             "a|b|c\n1|2|0.5\n2|10|3\n",
             "1, 2, 0.5\n2, 10, 3,\n",
             "1.0e+00 2.0e+00 5e-1\n2.0 10.0 3\n",
             "1 2 {'weight': 0.5, 'colour': 'red'}\n2 10 {'weight': 3}\n",
             "[1,0,[[2,0.5]]]\n[2,0,[[10,3]]]\n[10,0,[]]\n",
         })
        EXPECT_EQ(graphOfText(text), "1>2:0.5 2>10:3 10") << text;
}

TEST(GraphFiles, TakeAnyIds) {
    EXPECT_EQ(graphOfText("from,to\nNew York,Los Angeles\n\"Paris, TX\",New York\n"),
              "Los Angeles New York>Los Angeles Paris, TX>New York");
    EXPECT_EQ(graphOfText("city1,city2,distance\nBonn,Ulm,4\n"), "Bonn>Ulm:4 Ulm");
    EXPECT_EQ(graphOfText("weight2,v,u,cost\n9,Ulm,Bonn,4\n"), "Bonn>Ulm:4 Ulm");
    EXPECT_EQ(graphOfText("u v\nv 北京\n"), "u>v v>北京 北京");
    EXPECT_EQ(graphOfText("9007199254740993 -4\n"), "-4 9007199254740993>-4");
    EXPECT_EQ(graphOfText("18446744073709551615 9\n10 9\n"), "9 10>9 18446744073709551615>9");
    EXPECT_EQ(graphOfText("7 007\n"), "007 7>007");
    EXPECT_THAT(readFromFolder({{"g", "1 2\n2 x\n"}}, "g", {})->warnings, ::testing::ElementsAre(HasSubstr("'x' at 2:3")));
}

TEST(GraphFiles, SayWhetherTheyAreDirected) {
    EXPECT_EQ(graphOfText("# Undirected graph: ca.txt\n2 1\n1 2\n"), "1-2");
    EXPECT_EQ(graphOfText("% sym unweighted\n2 1\n"), "1-2");
    EXPECT_EQ(graphOfText("Source,Target,Type\n2,1,Undirected\n"), "1-2");
    EXPECT_EQ(graphText(readFromFolder({{"g", "2 1\n"}}, "g", {.directed = false})), "1-2");
}

TEST(GraphFiles, WarnOfWhatMayBeMeantOtherwise) {
    const auto warnings = [](const char* text) { return readFromFolder({{"g", text}}, "g", {})->warnings; };
    EXPECT_THAT(warnings("3 2\n0 1\n1 2\n"), ::testing::ElementsAre(HasSubstr("'3 2' is taken for an edge")));
    EXPECT_THAT(warnings("1 2\n2 3\n3 1\n"), ::testing::IsEmpty());
    EXPECT_THAT(warnings("% bip unweighted\n1 1\n"), ::testing::ElementsAre(HasSubstr("bipartite")));
}

TEST(GraphFiles, MergeRepeatedEdgesAndKeepLoops) {
    const Result<GraphFile> file = readFromFolder({{"g", "1 2 5\n1 2 3\n2 2 1\n"}}, "g");
    EXPECT_EQ(graphText(file), "1>2:3 2>2:1");
    EXPECT_THAT(file->warnings, ::testing::ElementsAre(HasSubstr("merged, keeping the lightest: 1")));
}

TEST(GraphFiles, ReadAGraphalyticsDataSetByAnyOfItsFiles) {
    const GraphFolder folder{{"d/x.e", "1 2 9 0.5\n"},
                             {"d/x.v", "1\n2\n5\n"},
                             {"d/x.properties",
                              "# Filenames\ngraph.x.vertex-file = x.v\ngraph.x.edge-file = x.e\ngraph.x.directed = false\n"
                              "graph.x.edge-properties.names = age, weight\ngraph.x.sssp.weight-property = weight\n"
                              "graph.x.bfs.source-vertex = 2\n"}};
    for (const auto& [name, text] : folder) EXPECT_EQ(graphText(readFromFolder(folder, name)), "1-2:0.5 5") << name;
    EXPECT_EQ(readFromFolder(folder, "d/x.e")->properties.at("bfs.source-vertex"), "2");
    EXPECT_EQ(graphText(readFromFolder({{"x.e.gz", "1 2\n1 3\n"}, {"x.v.gz", "1\n2\n"}}, "x.e.gz")),
              "x.e.gz:2:3: the vertex '3' is not in the file of vertices");
}

TEST(GraphFiles, ReadTheFormatsThatCountTheirVertices) {
    EXPECT_EQ(graphOfText("%%MatrixMarket matrix coordinate real general\n% c\n3 3 1\n2 1 1.5\n"), "1 2>1:1.5 3");
    EXPECT_EQ(graphOfText("%%MatrixMarket matrix coordinate pattern symmetric\n3 3 1\n2 1\n"), "1-2 3");
    EXPECT_EQ(graphOfText("c colours\np edge 3 1\ne 1 2\n"), "1-2 3");
    EXPECT_EQ(graphOfText("3 1 001\n2 7\n1 7\n\n", "g.graph"), "1-2:7 3");
    EXPECT_EQ(graphOfText("1 2 3\n2\n4\n", "g.adjlist"), "1>2 1>3 2 3 4");
    const Result<GraphFile> roads = readFromFolder(
        {{"NY.gr", "c 9th challenge\np sp 2 1\na 1 2 803\n"}, {"NY.co", "p aux sp co 2\nv 1 -73 41\nv 2 -74 40\n"}}, "NY.gr");
    EXPECT_EQ(graphText(roads), "1>2:803 2");
    EXPECT_EQ(roads->graph.places.at(1).x, -74);
}

TEST(GraphFiles, NameTheFileAndLineOfWhatIsWrong) {
    const std::map<std::string, std::string> cases{
        {"1 2\n3\n", "g.txt:2:1: an edge needs two vertices"},
        {"1 2\n2 3 4 5\n", "g.txt:2:1: this line has 4 fields"},
        {"1 2 1\n2 3 far\n", "g.txt:2:5: the weight 'far' is not a number"},
        {"1 -> 2\n", "g.txt:1:3: write an edge as its two vertices"},
        {"1 2 0,5\n", "write a decimal point"},
        {"1 2 -1\n", "g.txt:1:5: shortest paths need weights from 0"},
        {"from,to,weight\n1,2,\n", "g.txt:2:1: the edge has no weight"},
        {"# nothing\n", "g.txt: the graph has no vertices"},
        {"<?xml version=\"1.0\"?>\n<graphml>", "XML is not read"},
        {"%%MatrixMarket matrix coordinate real general\n2 2 2\n1 2 1\n", "g.txt:2:5: 2 entries should follow, but 1 do"},
        {"%%MatrixMarket matrix coordinate real general\n2 3 0\n", "as many columns as rows"},
        {"p sp 2 1\na 1 3 1\n", "g.txt:2:5: expected a vertex from 1 to 2"},
        {"p sp 99999999999 1\n", "g.txt:1:6: expected from 1 to"}};
    for (const auto& [text, error] : cases) EXPECT_THAT(graphOfText(text), HasSubstr(error));
    EXPECT_EQ(graphText(readFromFolder({{"g", "1 2 -1\n"}}, "g", {})), "1>2 2") << "only shortest paths read weights";
}

RC_GTEST_PROP(GraphFiles, AnyTextIsReadOrRefused, ()) {
    const auto piece =
        rc::gen::element<std::string>("1", "2", "-3", "0.5", " ", " ", "\t", "\n", "\n", ",", ";", "\"", "#", "{'", "}", "[", "]",
                                      "p sp ", "a ", "from", "to", "%%MatrixMarket matrix coordinate real general\n");
    std::string text;
    for (const std::string& each : *rc::gen::container<std::vector<std::string>>(piece)) text += each;
    const std::string name = *rc::gen::element<std::string>("g.txt", "g.e", "g.graph", "g.adjlist");
    const Result<GraphFile> file = readFromFolder({{name, text}}, name);
    RC_ASSERT((file ? file->graph.size() > 0 : file.error().file == name));
}

}  // namespace
}  // namespace loom

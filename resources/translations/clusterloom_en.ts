<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
    <context>
        <name>ImportText</name>
        <message numerus="yes">
            <source>%n task(s)</source>
            <translation>
                <numerusform>%n task</numerusform>
                <numerusform>%n tasks</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n dependency(ies)</source>
            <translation>
                <numerusform>%n dependency</numerusform>
                <numerusform>%n dependencies</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n data object(s)</source>
            <translation>
                <numerusform>%n data object</numerusform>
                <numerusform>%n data objects</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n recorded machine(s)</source>
            <translation>
                <numerusform>%n recorded machine</numerusform>
                <numerusform>%n recorded machines</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>MomentSentence</name>
        <message numerus="yes">
            <source>%1 down.</source>
            <translation>
                <numerusform>%1 is down.</numerusform>
                <numerusform>%1 are down.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ProcessRows</name>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>%n more</numerusform>
                <numerusform>%n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::ClusterForm</name>
        <message numerus="yes">
            <source>%n host(s)</source>
            <translation>
                <numerusform>%n host</numerusform>
                <numerusform>%n hosts</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n core(s)</source>
            <translation>
                <numerusform>%n core</numerusform>
                <numerusform>%n cores</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n link direction(s)</source>
            <translation>
                <numerusform>%n link direction</numerusform>
                <numerusform>%n link directions</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::DagView</name>
        <message numerus="yes">
            <source>%n predecessor(s)</source>
            <translation>
                <numerusform>%n predecessor</numerusform>
                <numerusform>%n predecessors</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n successor(s)</source>
            <translation>
                <numerusform>%n successor</numerusform>
                <numerusform>%n successors</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::FlowTableModel</name>
        <message numerus="yes">
            <source>%1, %n flow(s)</source>
            <translation>
                <numerusform>%1, %n flow</numerusform>
                <numerusform>%1, %n flows</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::InspectorPanel</name>
        <message numerus="yes">
            <source>%n task(s)</source>
            <translation>
                <numerusform>%n task</numerusform>
                <numerusform>%n tasks</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::MainWindow</name>
        <message numerus="yes">
            <source>%n run(s) are there too.</source>
            <translation>
                <numerusform>%n run is there too.</numerusform>
                <numerusform>%n runs are there too.</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n run(s) could not be read.</source>
            <translation>
                <numerusform>%n run could not be read.</numerusform>
                <numerusform>%n runs could not be read.</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n more are waiting.</source>
            <translation>
                <numerusform>%n more is waiting.</numerusform>
                <numerusform>%n more are waiting.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::NetworkSection</name>
        <message numerus="yes">
            <source>and the way back of %n</source>
            <translation>
                <numerusform>and the way back of %n</numerusform>
                <numerusform>and the way back of %n</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n flow(s)</source>
            <translation>
                <numerusform>%n flow</numerusform>
                <numerusform>%n flows</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n transfer(s) here now</source>
            <translation>
                <numerusform>%n transfer here now</numerusform>
                <numerusform>%n transfers here now</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::PartingPanel</name>
        <message numerus="yes">
            <source>%n task(s) of %1 are on different nodes.</source>
            <translation>
                <numerusform>%n task of %1 is on different nodes.</numerusform>
                <numerusform>%n tasks of %1 are on different nodes.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::RatioPanel</name>
        <message numerus="yes">
            <source>%n seed(s), each under every scheduler.</source>
            <translation>
                <numerusform>%n seed, under every scheduler.</numerusform>
                <numerusform>%n seeds, each under every scheduler.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::ScenarioPanel</name>
        <message numerus="yes">
            <source>%n task(s)</source>
            <translation>
                <numerusform>%n task</numerusform>
                <numerusform>%n tasks</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n edge(s)</source>
            <translation>
                <numerusform>%n edge</numerusform>
                <numerusform>%n edges</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n core(s)</source>
            <translation>
                <numerusform>%n core</numerusform>
                <numerusform>%n cores</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>at most %n core(s)</source>
            <translation>
                <numerusform>at most %n core</numerusform>
                <numerusform>at most %n cores</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::ScrubberView</name>
        <message numerus="yes">
            <source>%1, %n task(s) running</source>
            <translation>
                <numerusform>%1, %n task running</numerusform>
                <numerusform>%1, %n tasks running</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::TopologyView</name>
        <message numerus="yes">
            <source>%n flow(s)</source>
            <translation>
                <numerusform>%n flow</numerusform>
                <numerusform>%n flows</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::WhatIfPanel</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TaskGroups</name>
        <message numerus="yes">
            <source>%n other kind(s)</source>
            <translation>
                <numerusform>%n other kind</numerusform>
                <numerusform>%n other kinds</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n other workload(s)</source>
            <translation>
                <numerusform>%n other workload</numerusform>
                <numerusform>%n other workloads</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::TablesPanel</name>
        <message numerus="yes">
            <source>%n row(s)</source>
            <translation>
                <numerusform>%n row</numerusform>
                <numerusform>%n rows</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::CapacityDialog</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>loom::GanttView</name>
        <message numerus="yes">
            <source>%n part(s) on %1</source>
            <translation>
                <numerusform>%n part on %1</numerusform>
                <numerusform>%n parts on %1</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>RecordText</name>
        <message numerus="yes">
            <source>%n core(s)</source>
            <translation>
                <numerusform>%n core</numerusform>
                <numerusform>%n cores</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n task(s)</source>
            <translation>
                <numerusform>%n task</numerusform>
                <numerusform>%n tasks</numerusform>
            </translation>
        </message>
    </context>
</TS>

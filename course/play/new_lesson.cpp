#include "course/play/new_lesson.h"

#include <string_view>

#include "course/play/fill_lesson.h"

namespace loom {

namespace {

constexpr const char* kEnglishStarter = R"md(---
title: TITLE
minutes: 5
revision: 1
summary: Twelve jobs and a growing cluster.
cures: Every further computer helps.
---

# TITLE

<!-- Students do not see remarks like this one. After a change, run "clusterloom lesson fill" and "clusterloom lesson check" on this file. -->
<!-- A scenario is the JSON of a scenario file, or one line "file: PATH". "clusterloom workloads", "platforms" and "schedulers" list what it can name. -->

```scenario jobs
{
 "clusterloom": 1,
 "scheduler": "fifo",
 "platform": "star[nodes=4,latency=0s]",
 "workload": "fork-join[width=12,work=1Gflop,join-work=0,bytes=0]"
}
```

<!-- A run starts from a scenario or an earlier run, and changes it with lines PATH = VALUE.
     A crash: failures = {"crashes": [{"node": "n0", "at": "2 s"}]}   A mean over seeds: repeat = 20   On real threads: answer = real
     A cut link: failures = {"cuts": [{"link": "n0.up", "at": "1 s", "repair": "2 s"}]}
     For programs and partitions, start from Raft: "clusterloom lesson new NAME --from 19". -->

```run four
jobs
label: Four computers
```

```run five
jobs
platform.nodes = 5
label: Five computers
```

```run eleven
jobs
platform.nodes = 11
label: Eleven computers
```

<!-- A view opens a run and hides its future. It can show timeline, graph, cluster, network, programs and charts.
     The cluster is left out while several runs are on show, as at the question below. -->

```view
open: four
show: timeline
```

<!-- Never type a figure: write a question mark and the expression in a comment, and let "lesson fill" compute it.
     A run has makespan, stay, late, attempts, moved, wasted, busy, nodes, planned, formula, crashed("n0") and task("branch_0").finish;
     "clusterloom measures" lists more. -->

Twelve jobs take one second each. Four computers are done after ?<!--four.makespan-->.

<!-- The choice whose condition holds is the right one. Conditions are Lua: < <= == ~= and or not. -->

```ask one-more
A fifth computer joins. What happens?
- It gets clearly faster. | five.makespan < 0.95 * four.makespan
- It does not help. | five.makespan >= 0.95 * four.makespan
hint: Count the rounds.
```

<!-- A reveal lifts the curtain and sets the runs one above another. -->

```reveal
show: four, five
```

Still ?<!--five.makespan-->: two jobs are left for a third round.

## Eleven computers

<!-- A question may ask for a number instead. The tempting answer must be off by more than twice the tolerance. -->

```ask eleven
How many seconds do eleven computers need?
number: eleven.makespan s, within 10 %
tempting: 12 / 11 | Nobody can take a piece of a job.
```

```reveal
show: eleven
try: And twelve? | jobs, platform.nodes = 12
```

?<!--eleven.makespan-->, and the computers are busy for only ?<!--eleven.utilisation | 0 %--> of that time.

## Your turn

<!-- A request waits until its condition holds for "shown", the run in the window. "change" offers a control, "play" is a solution. -->

```do
Be as fast as eleven computers, with as few as you can.
until: shown.makespan < 1.05 * eleven.makespan and shown.nodes <= 6
change: platform.nodes | Computers | 1..12
play: jobs, platform.nodes = 6
```

**Take with you:** count the rounds before you count the computers.
)md";

constexpr const char* kChineseStarter = R"md(---
title: TITLE
minutes: 5
revision: 1
summary: 十二个任务，电脑越来越多。
cures: 多一台电脑，总会快一点。
---

# TITLE

<!-- 学生看不到这样的注释。改完之后，对本文件运行 "clusterloom lesson fill" 和 "clusterloom lesson check"。 -->
<!-- scenario 块里写场景文件的 JSON，或者只写一行 "file: 路径"。可用的名称见 "clusterloom workloads"、"platforms" 和 "schedulers"。 -->

```scenario jobs
{
 "clusterloom": 1,
 "scheduler": "fifo",
 "platform": "star[nodes=4,latency=0s]",
 "workload": "fork-join[width=12,work=1Gflop,join-work=0,bytes=0]"
}
```

<!-- run 块从一个场景或前面的某次运行出发，每行一处改动：路径 = 值。
     让节点崩溃：failures = {"crashes": [{"node": "n0", "at": "2 s"}]}   对多个种子取平均：repeat = 20   真实运行：answer = real
     切断链路：failures = {"cuts": [{"link": "n0.up", "at": "1 s", "repair": "2 s"}]}
     程序和网络分区可以从 Raft 一课改起：“clusterloom lesson new NAME --from 19”。 -->

```run four
jobs
label: 四台电脑
```

```run five
jobs
platform.nodes = 5
label: 五台电脑
```

```run eleven
jobs
platform.nodes = 11
label: 十一台电脑
```

<!-- view 块打开一次运行，并遮住还没发生的部分。可以显示 timeline、graph、cluster、network、programs 和 charts。
     同时显示多次运行时（比如下面这道题），cluster 不会出现。 -->

```view
open: four
show: timeline
```

<!-- 数字不要手写：写一个问号，紧跟写有表达式的注释，"lesson fill" 会算出来。
     每次运行都有 makespan、stay、late、attempts、moved、wasted、busy、nodes、planned、formula、crashed("n0") 和 task("branch_0").finish；
     更多指标见 "clusterloom measures"。 -->

十二个任务，每个要算一秒。四台电脑用 ?<!--four.makespan--> 做完。

<!-- 条件成立的选项就是正确答案。条件用 Lua 写：< <= == ~= and or not。 -->

```ask one-more
第五台电脑来帮忙。会怎么样？
- 明显变快。 | five.makespan < 0.95 * four.makespan
- 一点用也没有。 | five.makespan >= 0.95 * four.makespan
hint: 数一数要几轮。
```

<!-- reveal 块揭晓答案，把几次运行上下并列。 -->

```reveal
show: four, five
```

还是 ?<!--five.makespan-->：剩下两个任务，只好再来第三轮。

## 十一台电脑

<!-- 也可以让学生猜一个数。tempting 是容易想到的错误答案，它与正确答案的差距必须超过容差的两倍。 -->

```ask eleven
十一台电脑要几秒？
number: eleven.makespan s, within 10 %
tempting: 12 / 11 | 一个任务不能拆开来做。
```

```reveal
show: eleven
try: 十二台呢？ | jobs, platform.nodes = 12
```

要 ?<!--eleven.makespan-->，而且电脑只有 ?<!--eleven.utilisation | 0 %--> 的时间在干活。

## 轮到你了

<!-- do 块等到条件对 shown（窗口里的那次运行）成立为止。change 给学生一个控件，play 是一种解法。 -->

```do
用尽量少的电脑，做到和十一台一样快。
until: shown.makespan < 1.05 * eleven.makespan and shown.nodes <= 6
change: platform.nodes | 电脑台数 | 1..12
play: jobs, platform.nodes = 6
```

**记住这一点**：先数要几轮，再数有几台电脑。
)md";

}  // namespace

std::string newLesson(const std::string& title, bool chinese) {
    constexpr std::string_view kTitle = "TITLE";
    std::string text = fillLesson(chinese ? kChineseStarter : kEnglishStarter, "").bytes;
    text.replace(text.rfind(kTitle), kTitle.size(), title);
    return text.replace(text.find(kTitle), kTitle.size(), title);
}

}  // namespace loom

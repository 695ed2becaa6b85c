// A lesson whose figures can be worked out by hand: twelve tasks of one second need 3 s on four or five nodes, 2 s on six.
#pragma once

#include <string>
#include <string_view>

#include <gtest/gtest.h>

namespace loom::test {

inline constexpr const char* kSmallLesson = R"md(---
title: Rounds
revision: 1
---
```scenario jobs
{"clusterloom": 1, "scheduler": "fifo",
 "platform": "star[nodes=4,latency=0s]",
 "workload": "fork-join[width=12,work=1Gflop,join-work=0,bytes=0]"}
```
```run four
jobs
```
```run five
four
seed = 2
platform.nodes = 5
```
```view
open: four
show: timeline
```
Four need 3 s<!--four.makespan-->.
```ask more
And five?
- Faster. | five.makespan < four.makespan
- The same. | five.makespan == four.makespan
```
```reveal
show: four, five
```
## Numbers
```ask long
How long?
number: five.makespan s, within 5 %
tempting: 12 / 5 | Count the rounds.
```
```do
Beat it.
until: shown.makespan < 3
play: jobs, platform.nodes = 6
```
)md";

inline std::string edited(std::string_view from, std::string_view to, std::string text = kSmallLesson) {
    const std::size_t at = text.find(from);
    EXPECT_NE(at, std::string::npos) << from;
    return at == std::string::npos ? text : text.replace(at, from.size(), to);
}

}  // namespace loom::test

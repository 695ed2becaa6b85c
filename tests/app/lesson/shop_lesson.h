// Small lessons. They stand apart from their tests because moc cannot read raw strings.
#pragma once

#include <QByteArray>

namespace loom::test {

// Tasks of 3, 3 and 11 s in this order take 17 s on one node, 14 s on two and 11 s on three.
inline const QByteArray kShopLesson = R"(---
title: The shop
---
# Two machines
```scenario shop
{"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=2]",
 "workload": {"tasks": [{"id": "a", "work": "3 Gf"}, {"id": "b", "work": "3 Gf"}, {"id": "long", "work": "11 Gf"}]}}
```
```run two
shop
label: Two
```
```run one
shop
platform.nodes = 1
```
```view
open: two
show: timeline
```
```ask when
When is it done?
number: two.makespan s, within 5 %
tempting: 8.5 | That is half of the work.
hint: Look at the long one. | long
```
```reveal
show: two
note: It begins late. | long
try: And three? | shop, platform.nodes = 3
```
It took ?<!--two.makespan-->.
# One machine
```ask alone
And alone?
- 17 s: a little later | one.makespan < 20
- 28 s: twice as long | one.makespan >= 20
```
```reveal
show: two, one
```
# Your turn
```do
Finish within 12 s.
until: shown.makespan < 12
play: shop, platform.nodes = 3
```
The moral.
)";

// The fifth shelf gets its keys at 1 s.
inline const QByteArray kShelvesLesson = R"(---
title: Shelves
---
```scenario parcels
{"clusterloom": 1, "seed": 2, "platform": "star[nodes=5,latency=45ms]", "until": "1.4 s",
 "programs": [{"name": "shelves", "run": "consistent-hashing[count=40,placement=ring]"}]}
```
```run few
parcels
```
```run many
parcels
programs.0.run.vnodes = 4
```
```view
open: few
show: ring
```
```ask moved
How many move?
number: few.keysMoved %, within 5 %
```
```reveal
show: few, many
```
)";

inline QByteArray shopWith(const QByteArray& old, const QByteArray& now) { return QByteArray(kShopLesson).replace(old, now); }

}  // namespace loom::test

"""Solves the students' sheets from their text alone, without the product's code, and compares with the teacher's solutions.

LOOM_VARIANTS=200 checks so many of each kind.
"""
import html
import itertools
import math
import os
import re
from fractions import Fraction

from course import Course

VARIANTS = int(os.environ.get("LOOM_VARIANTS", "25"))


class Page:
    def __init__(self, source):
        source = source[source.index("<body>"):]
        self.figures = [html.unescape(each) for each in re.findall(r'<svg[^>]* aria-label="([^"]*)"', source)]
        self.labels = re.findall(r"<text[^>]*>([^<]*)</text>", source)
        source = re.sub(r"<svg.*?</svg>", "", source, flags=re.S)
        self.rows = [[self.plain(cell) for cell in re.findall(r"<t[dh]\b[^>]*>(.*?)</t[dh]>", row, re.S)]
                     for row in re.findall(r"<tr.*?</tr>", source, re.S)]
        self.text = self.plain(source)

    @staticmethod
    def plain(source):
        return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", source)).split())

    def row(self, title, kind=int):
        return [kind(cell) for cell in next(row for row in self.rows if row[0] == title)[1:]]

    def numbers(self, pattern):
        return [float(each) for each in re.search(pattern.replace("#", r"(\d+(?:\.\d+)?)"), self.text).groups()]

    def bars(self, figure=0):
        return sorted((name, int(row), int(begin), int(end)) for name, row, begin, end in
                      re.findall(r"(\w+) runs on [PT](\d) from (\d+) s to (\d+) s", self.figures[figure]))


def has_order(operations, precedes):
    for order in itertools.permutations(range(len(operations))):
        if explains(operations, order) and not any(precedes(b, a) for a, b in itertools.combinations(order, 2)):
            return True
    return False


def explains(operations, order):
    values = {}
    for _, kind, key, value in (operations[i] for i in order):
        if kind == "write":
            values[key] = value
        elif values.get(key, "0") != value:
            return False
    return True


class ProblemSets(Course):
    def variants(self, kind):
        self.call(f"problems {kind} sheets --teacher solutions --students {VARIANTS} --seed 7")
        names = sorted(path.name for path in (self.folder / "sheets").iterdir())
        self.assertEqual(len(names), VARIANTS)
        for name in names:
            yield Page(self.read("sheets/" + name)), Page(self.read("solutions/" + name))

    def assert_rounded(self, shown, exact):
        for one, other in zip(shown, exact, strict=True):
            self.assertEqual(one, math.floor(Fraction(other).limit_denominator(10**7) * 100 + Fraction(1, 2)) / 100)

    def test_clocks(self):
        for sheet, solution in self.variants("clocks"):
            past, depth, last, senders, owner = {}, {}, {}, {}, {}
            for process, got, event, sent in re.findall(
                    r"([PQR]) (?:receives (m\d) from \w; )?has the event (\w)(?:; sends (m\d))?", sheet.figures[0]):
                causes = [each for each in (last.get(process), senders.get(got)) if each]
                past[event] = {event}.union(*(past[each] for each in causes))
                depth[event] = 1 + max((depth[each] for each in causes), default=0)
                last[process], owner[event], senders[sent or None] = event, process, event
            self.assertEqual(len(past), 10)
            self.assertLessEqual(set(past), set(sheet.labels) & set(solution.labels))
            for event in past:
                vector = ",".join(str(sum(owner[each] == process for each in past[event])) for process in "PQR")
                self.assertEqual(solution.row(event, str), [str(depth[event]), f"[{vector}]"])
            asked = re.search(r"concurrent with (\w)\?", sheet.text)[1]
            self.assertEqual(set(re.search(f"Concurrent with {asked}: ([^.]*)", solution.text)[1].split(", ")),
                             {each for each in past if each not in past[asked] and asked not in past[each]})

    def test_histories(self):
        verdicts = set()
        operation = r"([ABC]): (read|write) (\w) [=→] (\d)"
        for sheet, solution in self.variants("histories"):
            sentences = [re.findall(operation, each) for each in sheet.figures[0].split(". ")]
            made = [each[0] for each in sentences]
            self.assertEqual((len(made), len(set(made))), (7, 7))

            def in_process(a, b):
                return a < b and made[a][0] == made[b][0]

            def in_time(a, b):
                return a < b and not (b == a + 1 and made[a] in sentences[b][1:])

            verdict = ("is linearizable" if has_order(made, in_time) else
                       "is sequentially consistent, but not" if has_order(made, in_process) else "is not sequentially")
            self.assertIn("The history " + verdict, solution.text)
            verdicts.add(verdict)
            order = []
            for row in solution.rows[1:]:
                order.append(made.index(re.match(operation, row[1]).groups()))
            self.assertEqual(len(order), 0 if "is not" in verdict else 7)
            self.assertTrue(explains(made, order))
            precedes = in_time if verdict == "is linearizable" else in_process
            self.assertFalse(any(precedes(b, a) for a, b in itertools.combinations(order, 2)))
            # The demands of the argument contradict each other, and each is given or follows from those before it.
            demands = [(made.index(each[:4]), made.index(each[4:8]), each[8]) for each in
                       re.findall(f"{operation} must come before {operation}, because ([^.]*)", solution.text)]
            self.assertEqual(bool(demands), verdict != "is linearizable")
            for i, (first, second, why) in enumerate(demands):
                known = {each[:2] for each in demands[:i]}
                if "calls them" in why or "ends before" in why:
                    self.assertTrue((in_process if "calls" in why or "is not" in verdict else in_time)(first, second), why)
                else:
                    self.assertFalse(has_order(made, lambda a, b: (a, b) in known | {(second, first)}), why)
            if demands:
                self.assertGreater(len({made[place][0] for each in demands for place in each[:2]}), 1)
                self.assertFalse(has_order(made, lambda a, b: (a, b) in {each[:2] for each in demands}))
        self.assertEqual(len(verdicts), 3)

    def test_paxos(self):
        for sheet, solution in self.variants("paxos"):
            promised, accepted, chosen, sent = {}, {}, None, []
            for name, value, ballot, asked in re.findall(r"(\w) proposes (\w) with ballot (\d+) to ([^.]*)", sheet.text):
                asked = asked.split(", ")
                self.assertTrue(all(promised.get(each, 0) < int(ballot) for each in asked))
                promised.update(dict.fromkeys(asked, int(ballot)))
                value = max((accepted[each] for each in asked if each in accepted), default=(0, value))[1]
                reached = set(asked) - set(re.findall(f"accept from {name} to (.) is lost", sheet.text))
                accepted.update(dict.fromkeys(reached, (int(ballot), value)))
                chosen = value if len(reached) == 3 else chosen
                self.assertEqual(solution.row(name, str)[1], f"accept({ballot}, {value})")
                sent.append(value)
            self.assertEqual((len(sent), len(set(sent))), (3, 2))
            self.assertIn(f"{chosen} is chosen" if chosen else "No value is chosen", solution.text)
            for each in "ABCDE":
                proposal = "%d: %s" % accepted[each] if each in accepted else "none"
                self.assertEqual(solution.row(each, str), [f"promised {promised.get(each, 0)}, accepted {proposal}"])

    def test_snapshots(self):
        for sheet, solution in self.variants("snapshots"):
            self.assertLessEqual(set("ABC"), set(sheet.labels))
            self.assertNotRegex(" ".join(sheet.labels + sheet.figures), "marker|records|transit")
            money = dict(zip("ABC", map(int, sheet.numbers("A has #, B has #, C has #"))))
            channels = {tuple(pair): [] for pair in ("AB", "BA", "BC", "CB")}
            recorded, closed, expected = set(), set(), []

            def record(process):
                if process not in recorded:
                    recorded.add(process)
                    expected.append([process, str(money[process])])
                    for (sender, _), channel in channels.items():
                        channel += ["marker"] * (sender == process)

            for process, verb, amount, other in re.findall(r"([ABC]) (sends|receives|starts) (?:(\d+) \w+ (\w)|the)", sheet.text):
                if verb == "starts":
                    record(process)
                elif verb == "sends":
                    money[process] -= int(amount)
                    channels[process, other].append(amount)
                else:
                    self.assertEqual(channels[other, process].pop(0), amount)
                    money[process] += int(amount)
                    if process in recorded and (other, process) not in closed:
                        expected.append([f"in transit, {other} to {process}", amount])
                while pair := next((pair for pair, channel in channels.items() if channel[:1] == ["marker"]), None):
                    channels[pair].pop(0)
                    closed.add(pair)
                    record(pair[1])
            self.assertEqual(len(expected), 5)
            self.assertEqual(sorted(solution.rows[1:]), sorted(expected + [["in all", str(sum(money.values()))]]))

    def test_list_scheduling(self):
        for sheet, solution in self.variants("list-scheduling"):
            names = sheet.row("Task", str)
            length, parents = dict(zip(names, sheet.row("Duration (s)"))), dict(zip(names, sheet.row("Waits for", str)))

            def level(task):
                return length[task] + max((level(each) for each in names if task in parents[each]), default=0)

            ends, free, bars = {}, {1: 0, 2: 0}, []
            for now, processor in itertools.product(range(sum(length.values())), free):
                ready = [task for task in names if task not in ends
                         and all(ends.get(each, math.inf) <= now for each in names if each in parents[task])]
                if ready and free[processor] <= now:
                    task = max(ready, key=level)
                    free[processor] = ends[task] = now + length[task]
                    bars.append((task, processor, now, ends[task]))
            self.assertEqual(solution.row("Bottom level (s)"), list(map(level, names)))
            self.assertEqual(solution.bars(), sorted(bars))
            makespan, work = max(ends.values()), sum(length.values())
            self.assert_rounded(solution.numbers("makespan is # s, the speed-up #, and the lower bound # s"),
                                [makespan, work / makespan, max(work / 2, *map(level, names))])

    def test_time_slices(self):
        for sheet, solution in self.variants("time-slices"):
            arrivals, lengths, (quantum,) = sheet.row("Arrival (s)"), sheet.row("Duration (s)"), sheet.numbers("slice of # s")
            left, ends, queue, used, seconds = list(lengths), [0] * 4, [], 0, set()
            for now in range(50):
                queue += [job for job in range(4) if arrivals[job] == now]
                if queue:
                    job = queue[0]
                    seconds.add(("ABCD"[job], now))
                    left[job], used, ends[job] = left[job] - 1, used + 1, now + 1
                    if used == quantum or not left[job]:
                        queue, used = queue[1:] + [job] * bool(left[job]), 0
            self.assertEqual({(name, now) for name, _, begin, end in solution.bars() for now in range(begin, end)}, seconds)
            self.assertEqual(solution.row("Completion (s)"), ends)
            self.assertIn(sum(math.ceil(each / quantum) for each in lengths), (8, 9, 10))
            turnaround = (sum(ends) - sum(arrivals)) / 4
            self.assertEqual(solution.numbers("turnaround time is # s, and the mean waiting time # s"),
                             [turnaround, turnaround - sum(lengths) / 4])

    def test_openmp(self):
        for sheet, solution in self.variants("openmp"):
            lengths, times = sheet.row("Duration (s)"), []
            for figure, size in enumerate((lambda left: 4, lambda left: 2, lambda left: math.ceil(left / 3))):
                free, bars, taken = [0, 0, 0], [], 0
                while taken < 12:
                    thread = free.index(min(free))
                    for _ in range(size(12 - taken)):
                        bars.append((str(taken), thread, free[thread], free[thread] + lengths[taken]))
                        free[thread], taken = free[thread] + lengths[taken], taken + 1
                self.assertEqual(solution.bars(figure), sorted(bars))
                times.append(max(free))
            self.assertEqual(solution.numbers("takes # s under static, # s under dynamic and # s"), times)

    def test_speedup(self):
        for sheet, solution in self.variants("speedup"):
            alone, percent, count, goal, measured, scaled = map(int, sheet.numbers(
                "takes # s on one.* time # %.* on # processors.* speed-up of # need.* takes # s.* spends # %"))

            def time(processors):
                return alone * (Fraction(percent, 100) + Fraction(100 - percent, 100 * processors))

            needed = next(each for each in itertools.count(1) if alone / time(each) >= goal)
            self.assert_rounded(
                solution.numbers(r"needs # processors.*= # s, the speed-up .*? = #, and the efficiency .*? = #\. "
                                 r"The limit .*? = #\..*= # %.*= #\."),
                [needed, time(count), alone / time(count), alone / time(count) / count, 100 / percent,
                 100 * (count * measured / alone - 1) / (count - 1), scaled / 100 + (1 - scaled / 100) * count])

    def test_names_stay_text_and_later_ones_change_nothing(self):
        self.write("", {"two.txt": "\ufeffDoe, Jane\r\n<b>/../李\r\n", "three.txt": "Doe, Jane\n<b>/../李\n\nAl",
                        "table.csv": "a,b,c"})
        for name in ("two", "three"):
            self.call(f"problems paxos,speedup {name} --teacher {name}-solved --students {name}.txt --seed 31415926")
        sheet = self.read("two/2--b--..-李.html")
        self.assertEqual(sheet, self.read("three/2--b--..-李.html"))
        self.assertIn("&lt;b&gt;/../李", sheet)
        for secret in ("31415926", "accept(", "The speed-up is"):
            self.assertNotIn(secret, sheet)
        self.assertIn("line 1", self.call("problems paxos a --teacher b --students table.csv", 2).stderr)
        for heading in ("Name,Email", "学号,姓名", "Jane Doe,j@example.org"):
            self.write("", {"table.csv": heading + "\nDoe, John"})
            self.assertIn("further columns", self.call("problems paxos a --teacher b --students table.csv", 2).stderr)
        self.assertIn("students would read", self.call("problems paxos a --teacher a/b --students 1", 2).stderr)

    def test_a_list_from_a_chinese_spreadsheet(self):
        (self.folder / "class.csv").write_bytes("姓名\r\n张伟\r\n\u3000\r\n李娜\u3000\r\n张伟\r\n".encode("gbk"))
        self.assertIn("read as GBK", self.call("problems speedup a --teacher b --students class.csv").stderr)
        self.assertEqual(sorted(os.listdir(self.folder / "a")), ["1-张伟.html", "2-李娜.html", "3-张伟-(2).html"])
        (self.folder / "big5.csv").write_bytes("姓名\r\n陳大文\r\n林美玲\r\n王小明\r\n".encode("big5"))
        self.assertIn("read as Big5", self.call("problems speedup e --teacher f --students big5.csv").stderr)
        self.assertEqual(sorted(os.listdir(self.folder / "e")), ["1-陳大文.html", "2-林美玲.html", "3-王小明.html"])
        self.write("", {"quoted.csv": '"Bob ""B"" X"'})
        self.call("problems speedup c --teacher d --students quoted.csv")
        self.assertIn('Bob "B" X', Page(self.read("c/1-Bob--B--X.html")).text)

// The player in Chromium, by mouse, touch and keys; see suite.js.
const { equal, match, ok } = require("assert/strict");
const { execFileSync } = require("child_process");
const fs = require("fs");
const path = require("path");
const { browser, inFolder, program, runTests, textOf } = require("./suite.js");

const examples = path.join(__dirname, "../../examples");

function pageOf(name, scenario = path.join(examples, name, "scenario.json")) {
  execFileSync(program, ["run", scenario, "--player", inFolder(`${name}.html`)], { stdio: "ignore" });
  return inFolder(`${name}.html`);
}

const onTimeline = (x, y) => browser.read(`{ x: canvas.getBoundingClientRect().x + ${x}, y: canvas.getBoundingClientRect().y + ${y} }`);

async function aCrashByMouseAndKeys() {
  await browser.open(pageOf("05-node-crash"), { still: false });
  ok(await browser.read("view.playing"));
  await browser.press(" ");
  ok(await browser.read("!view.playing"));
  match(await textOf("sentence"), /^n2 went down at 20 s\. The job ends at 57\.\d+ s instead of 45\.\d+ s\.$/);
  await browser.click(await onTimeline("xOf(41)", "plot.bottom + 10"));
  await browser.click(await onTimeline("xOf(39)", "middleOf(rows[1])"));
  match(await textOf("details"), /^map_2 runs again, on n1Why again\? At 20 s its output was lost with n2.*Why n1\? Chosen at 35\./);
  match(await textOf("progress"), /28 of 32 done, 4 running/);
  await browser.picture(inFolder("crash.png"));
  await browser.press("ArrowUp");
  await browser.press("ArrowLeft", true);
  match(await textOf("details"), /^map_24 on n0/);
  await browser.clickOn("#twin summary");
  await browser.clickOn("#filter");
  await browser.type("map_10");
  equal(await textOf("page"), "1 to 2 of 2");
}

async function aCrashOnAPhone() {
  await browser.open(pageOf("05-node-crash"), { phone: true, dark: true });
  ok(await browser.read("!view.playing && view.cursor === run.end"));
  await browser.clickOn("#language");
  await browser.touch([await onTimeline("xOf(39)", "middleOf(rows[1])")]);
  match(await textOf("details"), /^map_2 在 n1 上重新运行/);
  const { x, y } = await onTimeline("xOf(39)", "middleOf(rows[1])");
  await browser.touch(...[30, 60, 90].map((half) => [{ x: x - half, y }, { x: x + half, y }]));
  ok(await browser.read("view.end - view.begin < duration / 2"));
  await browser.picture(inFolder("phone.png"));
}

async function raft() {
  await browser.open(pageOf("13-raft-partition"));
  await browser.click(await onTimeline("xOf(run.partitions[0][1]) - 9", "plot.bottom + 10"));
  match(await textOf("progress"), /leader: \S+, \S+ · /);
  const line = await browser.read("lineOf(plot.arrows.find((message) => message.loss))");
  await browser.click(await onTimeline(line[2], line[3]));
  match(await textOf("details"), /lost: network partition/);
  await browser.picture(inFolder("raft.png"));
}

async function markupInNames() {
  const name = "</script><!--<u>%2";
  const scenario = { clusterloom: 1, name, platform: "star[nodes=1]", workload: { tasks: [{ id: name, work: 1e9 }] } };
  fs.writeFileSync(inFolder("names.json"), JSON.stringify(scenario));
  await browser.open(pageOf("names", inFolder("names.json")));
  await browser.press("ArrowRight", true);
  ok((await textOf("details")).startsWith(`${name} on n0`));
  equal(await browser.read("document.querySelector('u')"), null);
}

async function everyExampleFitsAPhone() {
  for (const name of fs.readdirSync(examples).filter((each) => fs.existsSync(path.join(examples, each, "scenario.json")))) {
    await browser.open(pageOf(name), { phone: true });
    await browser.press("ArrowRight", true);
    equal(await browser.read("document.documentElement.scrollWidth"), 390, name);
    equal(await browser.read("document.body.innerText.match(/undefined|NaN|%[1-9]/)"), null, name);
  }
}

runTests([aCrashByMouseAndKeys, aCrashOnAPhone, raft, markupInNames, everyExampleFitsAPhone]);

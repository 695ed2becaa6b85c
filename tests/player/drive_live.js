// Live lessons; see suite.js. Further arguments name the lessons whose runs and solutions are checked, or else all are.
const { deepEqual, doesNotMatch, equal, match, ok } = require("assert/strict");
const { execFileSync } = require("child_process");
const fs = require("fs");
const path = require("path");
const { browser, choices, downloaded, has, inFolder, pageText, program, runTests, settled, textOf, until } = require("./suite.js");

const exported = (lesson) => JSON.parse(execFileSync(program, ["lesson", "export", lesson, "--no-real", "--json", "--out", inFolder(`${path.basename(lesson)}.html`)]));
const isDone = () => until(() => has(".box.right #state"));
const inCluster = (words) => `[...document.querySelectorAll(".cluster text")].find((each) => each.textContent === "${words}")`;
const inPlayer = (id) => `frames[0].document.getElementById("${id}")`;

async function open(lesson, options) {
  const page = exported(lesson);
  ok(page.live && page.bytes < 8e6, page.note);
  await browser.open(page.file, options);
  await settled();
  ok(await browser.read("isLive"), await textOf("trouble"));
  return page;
}

// Each exercise is done by the next function, or else by its button "Show me".
async function workThrough(name, exercises) {
  for (let stop = 0; stop < (await browser.read("stops.length")); ++stop) {
    if (await has("#choices")) {
      await browser.clickOn("#choices input");
      if (await has("#number")) await browser.type("5");
      await browser.clickOn("#sure input");
    }
    if (await has("#state")) {
      await until(async () => /○/.test(await textOf("state")));
      await (exercises.shift() ?? (() => browser.clickOn(".solve")))();
      await isDone();
    }
    await settled();
    await browser.read("scrollTo(0, 0) && null");
    await browser.picture(inFolder(`${name}-${stop}.png`));
    if (await has(".try")) await browser.clickOn(".try");
    await settled();
    equal(await textOf("trouble"), "");
    ok(await browser.read("document.documentElement.scrollWidth <= innerWidth"));
    doesNotMatch(await pageText(), /undefined|NaN|%[1-9]|\*\*|<!--/);
    await browser.clickOn("#next");
    await settled();
  }
  equal(exercises.length, 0);
}

async function slidersAndAnswers() {
  await open("1");
  await workThrough("sliders", [
    () => browser.clickElement(inPlayer("end")),
    () => browser.clickOn(".drawn[title='Add a node']"),
    async () => {
      await browser.clickOn(".control input", 0);
      await browser.press("Home");
      for (let albums = 1; albums < 15; ++albums) await browser.press("ArrowRight");
    },
  ]);
  await browser.type("Ada");
  await browser.clickOn("#download");
  match(execFileSync(program, ["lesson", "results", path.dirname(await downloaded("01-fifth-computer-Ada.answers.json"))], { encoding: "utf8" }), /Ada/);
}

async function aCrashByMouse() {
  await open("10", { size: [1920, 1080] });
  await workThrough("crash", [async () => {
    await browser.clickElement(inCluster(await browser.read(`frames[0].frameElement.storyNames.get("n0") ?? "n0"`)));
    await until(() => has(".cutOff:not([hidden])"));
    await browser.clickOn(".drawn[title^=Crash]");
  }]);
}

async function aCrashByKeysOnATablet() {
  await open("19.zh", { size: [820, 1180], dark: true });
  const tabTo = (selector) => until(async () => (await browser.read(`document.activeElement.matches("${selector}")`)) || void (await browser.press("Tab")));
  await workThrough("tablet", [async () => {
    await tabTo("[role=application]");
    for (const key of ["ArrowRight", "ArrowRight"]) await browser.press(key);
    await until(() => browser.read(`document.querySelector(".unseen").textContent === (frames[0].frameElement.storyNames.get("n1") ?? "n1")`));
    await tabTo(".drawn[title*=崩溃]");
    await browser.press("Enter");
  }]);
}

async function ownFilesAndMarkup() {
  const name = "</script><u>%2";
  const scenario = { clusterloom: 1, platform: "star[nodes=1]", workload: { tasks: [{ id: name, work: 1e9 }, { id: "b", work: 1e9 }] } };
  fs.mkdirSync(inFolder("data"), { recursive: true });
  fs.writeFileSync(inFolder("data/two.json"), JSON.stringify(scenario));
  const blocks = ["scenario two\nfile: data/two.json", "run one\ntwo", "view\nopen: one\nshow: cluster\nat: 0.5 s",
    "do\nMake it faster.\nuntil: shown.makespan < 1.5\nplay: one, platform.nodes = 2"];
  fs.writeFileSync(inFolder("own.md"), `---\ntitle: Own\nCures: A secret belief\n---\n# Own\n${blocks.map((block) => `\`\`\`${block}\n\`\`\`\n`).join("")}`);
  const page = await open(inFolder("own.md"));
  match(page.note, /data\/two\.json/);
  ok(!fs.readFileSync(page.file, "utf8").includes("secret belief"));
  await browser.clickOn(".control input");
  await browser.type("<u>");
  await browser.press("Enter");
  match(await until(() => textOf("trouble")), /<u>/);
  await settled();
  await browser.clickOn(".drawn[title='Add a node']");
  await isDone();
  await until(() => browser.read(`document.querySelector(".cluster").textContent.includes("<u>%2")`));
  ok(!(await has("u")));
  await browser.clickOn(".undo");
  await until(async () => /○/.test(await textOf("state")));
}

async function monitoringIsRecorded() {
  const page = exported("25");
  equal(page.live, false);
  match(page.note, /recorded runs, because .* no monitoring/);
}

// Runs in the page. Returns the pairs of native and live fingerprints, and the stops whose solution does not count.
async function runsOfAllStops() {
  const [pairs, unsolved] = [[], []];
  const compare = async (request, recorded) => {
    const answer = await engine.ask("show", request);
    for (const [index, live] of answer.runs.entries()) {
      if (!live) continue;
      await engine.ask("frame", { id: live.id, at: live.rest, width: 780, name: request.select ?? "" });
      pairs.push([JSON.parse(await inflated(recorded[index].packed)).fingerprint, live.fingerprint]);
    }
    return answer;
  };
  const runsOf = (variants) => variants.map(([number]) => recordings[number]);
  for (const [stop, { runs, tries, parts }] of stops.entries()) {
    for (const [tried, [, variants]] of tries.entries()) await compare({ stop, tried }, runsOf(variants));
    const [, , , changesRun, , variants, select] = parts.find(([kind]) => kind === "request") ?? [];
    if (!variants) await compare({ stop }, runs);
    else if (changesRun || (await engine.ask("show", { stop })).controls) {
      const [{ id }] = (await compare({ stop, changed: 0, solved: true, select }, runsOf(variants).slice(-1))).runs;
      if (!(await engine.ask("judge", { id, watched: true }))?.done) unsolved.push(stop);
    }
  }
  return { pairs, unsolved };
}

async function hasTheNativeRuns(lesson) {
  const page = await open(lesson);
  const { pairs, unsolved } = await browser.read(`(${runsOfAllStops})()`);
  console.log(`${lesson}: ${page.bytes} bytes, ${new Set(pairs.flat()).size} fingerprints`);
  ok(pairs.length > 0);
  deepEqual(pairs.filter(([native, live]) => native !== live), []);
  deepEqual(unsolved, []);
}

// Goes to the first exercise, and presses a button for each of the things with these labels.
async function faultsByHand([lesson, button, ...things]) {
  await open(lesson);
  await browser.read(`goTo(stops.findIndex(({ parts }) => parts.some(([kind]) => kind === "request")))`);
  for (const thing of things) {
    await settled();
    await browser.clickElement(inCluster(thing));
    const code = `[...document.querySelectorAll(".drawn")].findLast((each) => /^${button}( ${thing}| the message)$/.test(each.title))`;
    await until(() => browser.read(`${code} !== undefined`));
    const before = await browser.read("stagings");
    await browser.clickElement(code);
    await until(() => browser.read(`stagings > ${before}`));
  }
  await isDone();
  await browser.picture(inFolder(`fault-${lesson}.png`));
}

const course = Array.from({ length: 51 }, (_, index) => String(index + 1)).filter((lesson) => lesson !== "25");
runTests([slidersAndAnswers, aCrashByMouse, aCrashByKeysOnATablet, ownFilesAndMarkup, monitoringIsRecorded,
  [faultsByHand, ["3", "Slow down", "n0"]], [faultsByHand, ["23", "Crash", "no. 1", "no. 7", "no. 11"]], [faultsByHand, ["33", "Drop", "charge: ok"]],
  ...(choices.length > 0 ? choices : course).map((lesson) => [hasTheNativeRuns, lesson])]);

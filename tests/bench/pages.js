// How fast live pages are: node tests/bench/pages.js PATH/TO/clusterloom FOLDER. The engine must be built.
const { execFileSync } = require("child_process");
const fs = require("fs");
const path = require("path");
const { browser, inFolder, program, runTests, settled, until } = require("../player/suite.js");

const ofProject = (file) => fs.readFileSync(path.join(__dirname, "../..", file), "utf8");
const secondsUntil = async (code) => ((await until(() => browser.read(`${code} && performance.now()`))) / 1000).toFixed(2);

async function lesson(name) {
  const file = inFolder(`${name}.html`);
  execFileSync(program, ["lesson", "export", name, "--no-real", "--out", file]);
  await browser.open(file, { still: false });
  const [picture, live] = [await secondsUntil(`document.querySelector("#stage :is(svg, iframe)")`), await secondsUntil("isLive")];
  await browser.read(`goTo(stops.findIndex(({ parts }) => parts.some(([kind]) => kind === "request")))`);
  await settled();
  const frames = await browser.read(`new Promise((done) => {
    let count = 0;
    new MutationObserver(() => ++count).observe(document.querySelector(".live svg").parentNode, { childList: true });
    frames[0].seek(0);
    frames[0].setPlaying(true);
    setTimeout(() => done(count), 3000);
  })`);
  console.log(`${fs.statSync(file).size} B; first picture ${picture} s, live ${live} s; ${Math.round(frames / 3)} frames a second`);
}

// The solution is right, so both sides run all trials.
async function search(name) {
  const folder = inFolder(name);
  fs.rmSync(folder, { recursive: true, force: true });
  execFileSync(program, ["assignment", name, folder]);
  execFileSync(program, ["assignment", name, "--page", `${folder}/lab.html`]);
  const source = ofProject("resources/assignments/raft-lab.lua") + ofProject("tests/grading/raft.lua");
  fs.writeFileSync(`${folder}/raft-lab.lua`, source);
  await browser.open(`${folder}/lab.html`);
  await browser.read("engine.ready()");
  const begin = performance.now();
  execFileSync(program, ["search", `${folder}/${name}.json`, "--jobs", "1"]);
  const middle = performance.now();
  await browser.read(`engine.ask("search", { file: fileName, source: ${JSON.stringify(source)} })`);
  const [native, inPage] = [middle - begin, performance.now() - middle];
  console.log(`native ${Math.round(native)} ms, in the page ${Math.round(inPage)} ms: ${(inPage / native).toFixed(2)} times`);
}

runTests([...["1", "8", "19"].map((name) => [lesson, name]), ...["raft-1", "raft-2"].map((name) => [search, name])]);

// What the tests of web pages share. Each is run as `node FILE PATH/TO/clusterloom FOLDER`, and leaves its pages and pictures in
// FOLDER. LOOM_BROWSER=firefox takes that browser instead of Chromium.
const { ok } = require("assert/strict");
const fs = require("fs");
const path = require("path");

const [program, folder, ...choices] = process.argv.slice(2);
const inFolder = (name) => path.resolve(folder, name);

// The first true value that `holds` gives.
async function until(holds) {
  for (let tries = 0; ; ++tries) {
    const value = await holds();
    if (value) return value;
    ok(tries < 4000, `never: ${holds}`);
    await new Promise((done) => setTimeout(done, 50));
  }
}

// runTests() adds the functions of the driver.
const browser = {
  // `code` gives an element of the page or of a frame. `across` is a share of its width.
  async clickElement(code, across = 0.5) {
    await this.read(`${code}.scrollIntoView({ block: "center" }) && null`);
    const boxes = await this.read(`[${code}, ${code}.ownerDocument.defaultView.frameElement].map((each) => each?.getBoundingClientRect().toJSON() ?? { x: 0, y: 0 })`);
    await this.click({ x: boxes[1].x + boxes[0].x + boxes[0].width * across, y: boxes[1].y + boxes[0].y + boxes[0].height / 2 });
  },
  clickOn(selector, across) {
    return this.clickElement(`document.querySelector("${selector}")`, across);
  },
};

const has = (selector) => browser.read(`document.querySelector("${selector}") !== null`);
const textOf = (id) => browser.read(`byId("${id}").textContent`);
const pageText = () => browser.read("[window, ...Array.from(frames)].map((each) => each.document.body.innerText).join()");
// Waits until a lesson or a lab shows its runs.
const settled = () => until(() => browser.read(`byId("stage").ariaBusy !== "true" && !byId("busy").textContent &&
  [...document.querySelectorAll("iframe")].every((each) => each.style.height) && !document.querySelector(".live > div:empty, .cluster > :first-child:empty")`));

// A test is a function, or a list of one and its argument.
async function runTests(tests) {
  for (const name of ["profile", "downloads"]) fs.rmSync(inFolder(name), { recursive: true, force: true });
  fs.mkdirSync(inFolder("downloads"), { recursive: true });
  const driver = require(process.env.LOOM_BROWSER === "firefox" ? "./firefox.js" : "./browser.js");
  Object.assign(browser, await driver.launch(inFolder("profile"), inFolder("downloads")));
  for (const [test, argument = ""] of tests.map((each) => [each].flat())) {
    const failure = await test(argument).catch((error) => error);
    console.log(`${test.name} ${argument}: ${failure?.stack ?? "passed"}`);
    if (failure) process.exitCode = 1;
  }
  await browser.close();
}

// The path of a file that the page has saved.
async function downloaded(name) {
  const file = inFolder(`downloads/${name}`);
  await until(() => fs.existsSync(file) && fs.statSync(file).size > 0);
  return file;
}

module.exports = { browser, choices, downloaded, has, inFolder, pageText, program, runTests, settled, textOf, until };

// Exported lessons in Chromium. Pages, pictures and answers stay in FOLDER. Each LESSON, a number or a file, is played on a phone.
//   node tests/player/drive_lessons.js PATH/TO/clusterloom FOLDER [LESSON...]
const { deepEqual, doesNotMatch, equal, match, ok } = require("assert/strict");
const { execFileSync } = require("child_process");
const fs = require("fs");
const path = require("path");
const { launch } = require("./browser.js");

const [program, folder, ...lessons] = process.argv.slice(2);
const inFolder = (name) => path.resolve(folder, name);
let browser;

async function until(holds) {
  for (let tries = 0; !(await holds()); ++tries) {
    ok(tries < 300, `never: ${holds}`);
    await new Promise((done) => setTimeout(done, 100));
  }
}

const settled = () => until(() => browser.read(`byId("stage").ariaBusy !== "true" && [...document.querySelectorAll("iframe")].every((each) => each.style.height)`));
const pageText = () => browser.read("[window, ...Array.from(frames)].map((each) => each.document.body.innerText).join()");

async function open(lesson, options) {
  const file = inFolder(`${path.basename(lesson)}.html`);
  execFileSync(program, ["lesson", "export", lesson, "--no-real", "--out", file]);
  await browser.open(file, options);
  await browser.clickOn("#again");
  await browser.clickOn("#forget");
  await settled();
  return file;
}

async function aGuessByKeysReachesTheTeacher() {
  const file = await open("6");
  await browser.press("PageDown");
  equal(await browser.read("frames.length"), 0);
  await browser.type("４，１ s");
  await browser.press("PageDown");
  doesNotMatch(await pageText(), /\b7 s/);
  await browser.press("3");
  await browser.picture(inFolder("question.png"));
  await browser.press("Enter");
  await settled();
  match(await pageText(), /Your guess: 4\.1 s.*otherwise.*perfect day.*The answer: 7 s/s);
  deepEqual(await browser.read("frames[0].frameElement.playerSetup.flags"), [[4.1, "Your guess: 4.1 s"]]);
  await browser.picture(inFolder("answer.png"));

  await browser.open(file);
  await browser.press("PageUp");
  ok(await browser.read(`byId("choices").disabled`));
  const saved = inFolder("answers/06-shortest-first-Ada.answers.json");
  fs.rmSync(saved, { force: true });
  await browser.downloadInto(inFolder("answers"));
  await browser.clickOn("#save");
  await browser.type("Ada");
  await browser.clickOn("#download");
  await until(() => fs.existsSync(saved));
  deepEqual(JSON.parse(fs.readFileSync(saved)).answers, [{ ask: "closing-time", first: 4.1, sure: 3, tries: 1 }]);
  match(execFileSync(program, ["lesson", "results", inFolder("answers")], { encoding: "utf8" }), /Ada/);
}

async function playOnAPhone(lesson) {
  await open(lesson, { phone: true, dark: true });
  const has = (selector) => browser.read(`document.querySelector("${selector}") !== null`);
  for (let stop = 0; stop < (await browser.read("stops.length")); ++stop) {
    equal(await browser.read("record.stop"), stop);
    if (await has("#choices")) {
      await browser.clickOn("#choices input");
      if (await has("#number")) await browser.type("5");
      await browser.clickOn("#sure input");
    }
    if (await has(".solve")) await browser.clickOn(".solve");
    await settled();
    equal(await browser.read("document.documentElement.scrollWidth"), 390, lesson);
    doesNotMatch(await pageText(), /undefined|NaN|%[1-9]|\*\*|<!--/);
    await browser.clickOn("#next");
    await settled();
  }
  ok(await has("#saving[open]"));
}

(async () => {
  fs.mkdirSync(folder, { recursive: true });
  browser = await launch(inFolder("profile"));
  for (const [test, lesson = ""] of [[aGuessByKeysReachesTheTeacher], ...(lessons.length > 0 ? lessons : ["1.zh", "10"]).map((each) => [playOnAPhone, each])]) {
    const failure = await test(lesson).catch((error) => error);
    console.log(`${test.name} ${lesson}: ${failure?.stack ?? "passed"}`);
    if (failure) process.exitCode = 1;
  }
  await browser.close();
})();

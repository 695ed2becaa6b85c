// What the engine adds to a lesson: pictures that play, faults by hand, and exercises that are simulated and judged.

const engine = new Engine("lesson");
let isLive = false; // until the engine has started, and without one, the page plays the recorded runs
let staged = null; // the recorded runs on the screen, and the request for their live ones
const changes = new Map(); // what the student has changed, by that request

const changeKey = () => JSON.stringify(staged.request);
const tell = (words) => (byId("trouble").textContent = words);

async function startEngine() {
  byId("busy").textContent = say("engineStarts");
  try {
    await engine.ready();
    isLive = true;
    restage();
  } catch (error) {
    tell(error.message + sentenceGap() + say("playsRecorded"));
    byId("busy").textContent = "";
  }
}

// `request` is for LiveLesson::show().
function stageRuns(runs, graph, request) {
  staged = { runs, graph, request, change: changes.get(JSON.stringify(request)) };
  if (!isLive) return showRuns(runs, graph);
  tell("");
  ++stagings;
  replaceStage();
  return restage();
}

// An undefined `change` takes all changes back.
function changeRun(change, extra = {}) {
  staged = { ...staged, change, extra };
  tell("");
  restage();
}

function setControl(path, value) {
  changeRun({ ...staged.change, changed: 0, settings: { ...staged.change?.settings, [path]: value } });
}

const restage = oneAtATime(async () => {
  const wanted = staged;
  byId("stage").ariaBusy = true;
  const slow = setTimeout(() => byId("busy").replaceChildren(say("simulating"), " ", button(say("stop"), () => engine.stop())), 500);
  const answer = await engine.ask("show", { ...wanted.request, ...wanted.change }).catch((error) => error);
  clearTimeout(slow);
  byId("busy").replaceChildren();
  if (wanted !== staged) return;
  if (answer instanceof Error) return refuse(answer);
  changes.set(changeKey(), wanted.change);
  if (answer.controls) showControls(answer.controls);
  await showRuns(answer.runs.map((live, index) => liveRun(live, index, Boolean(answer.controls))), wanted.graph);
});

// Goes back to the last runs that could be made.
function refuse(error) {
  const before = changes.get(changeKey());
  if (staged.change !== before) changeRun(before);
  else showRuns(staged.runs, staged.graph);
  tell(error.message);
}

function liveRun(live, index, isExercise) {
  const { runs, change, extra = {} } = staged;
  const recorded = runs[index] ?? {};
  if (!live) return recorded;
  const handlers = {
    // An exercise may need several faults at one moment, so its cursor stays.
    onChange: ({ scenario, at }) => changeRun({ changed: index, scenario }, isExercise ? { cursor: at } : { playsFrom: at }),
    onShown: (watched) => isExercise && judgeExercise(live.id, watched),
    onError(error) {
      tell(error.message);
      if (error.endedEngine) showRuns(staged.runs, staged.graph);
    },
  };
  const run = { ...recorded, live, handlers, ...(change ? { sight: "seen", cursor: undefined } : {}) };
  if (!live.json) return run;
  const own = { ...run, storyNames: new Map(JSON.parse(live.names)), sight: "seen", label: say("yourRun"), introduced: true, repeat: 1 };
  return change ? { ...own, ...extra, onUndo: () => changeRun(undefined) } : own;
}

function controlField({ path, values, labels, isNumber }, output) {
  if (values.length === 0) return element("input", { type: "text", onchange: ({ target }) => setControl(path, target.value.trim()) });
  if (!isNumber) {
    return element("select", { onchange: ({ target }) => setControl(path, values[target.selectedIndex]) }, ...labels.map((label) => element("option", {}, label)));
  }
  // The run's own value may be none of the slider's. A click on the handle then chooses the value at which it stands.
  const choose = ({ target }) => {
    if (output.textContent === labels[target.value]) return;
    output.textContent = labels[target.value];
    setControl(path, values[target.value]);
  };
  return element("input", { type: "range", min: 0, max: values.length - 1, oninput: choose, onclick: choose });
}

// The form takes the place of the recorded solution, and then stays, so that a slider can be dragged on.
function showControls(controls) {
  const form = byId("exercise");
  if (!byId("state")) {
    const rows = controls.map((control, index) => {
      const output = element("span", {});
      const words = form.controlWords[index] ? html("span", form.controlWords[index]) : element("span", {}, control.title);
      return element("label", { className: "control" }, words, controlField(control, output), output);
    });
    form.replaceChildren(...rows, element("div", { id: "state", role: "status" }),
      button(say("showMe"), () => changeRun({ changed: 0, solved: true }, { select: form.solvedSelection, playsFrom: 0 }), "solve"));
  }
  for (const [row, { index, labels, text }] of controls.entries()) {
    const [, field, output] = form.children[row].children;
    if (field.type === "text") field.value = text;
    else if (field.type !== "range") field.selectedIndex = index;
    else [field.value, field.ariaValueText] = [index, (output.textContent = labels[index] ?? (text === "null" ? "–" : text))];
  }
}

async function judgeExercise(id, watched) {
  const [form, state] = [byId("exercise"), byId("state")];
  const verdict = await engine.ask("judge", { id, watched }).catch((error) => void tell(error.message));
  if (!verdict || !state) return;
  const figures = verdict.figures.map(([title, value], index) =>
    element("div", {}, title || html("span", form.figureWords[index]), say("labelled", "", value)));
  state.replaceChildren(...figures, figures.length > 0 && verdict.repeat > 1 ? element("div", { className: "muted" }, say("meanOf", verdict.repeat)) : "",
    element("p", {}, element("b", {}, say(verdict.done ? "exerciseDone" : "exerciseOpen"))));
  form.parentNode.classList.toggle("right", verdict.done);
}

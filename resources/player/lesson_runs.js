// The runs of a screen, one above another on one time axis. Each is the player in a frame, which reads `playerSetup` of that frame.

let stagings = 0; // unpacking takes a moment, and only the newest request counts

function inflated(packed) {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).text();
}

// A hidden run is shown up to the moment of its view, and not at all where that is the start.
async function unpackedRun(run) {
  const until = run.sight === "hidden" ? run.at : undefined;
  if (!run.packed || until === 0) return { ...run, end: 0, names: [] };
  const json = await inflated(run.packed);
  const { end, nodes, processes } = JSON.parse(json);
  const names = [...nodes, ...processes].map(([name]) => name);
  return { ...run, json, until, names, end: until ? 1.5 * until : end, chart: run.chart && (await inflated(run.chart)) };
}

function runFigure(run, shared) {
  const caption = html("figcaption", run.introduced ? run.label : "");
  if (run.sight === "hidden" && !run.json) {
    return element("figure", {}, caption, element("div", { className: "curtain" }, element("b", {}, "?"), say("guessFirst")));
  }
  if (!run.json) return element("figure", {}, caption, element("p", {}, say("realMissing")));
  if (run.repeat > 1) caption.append(element("small", {}, say("firstOf", run.repeat)));
  const cursor = run.sight === "fresh" ? undefined : (run.cursor ?? Infinity); // undefined: it plays
  const playerSetup = { ...shared, json: run.json, until: run.until, curtain: run.sight !== "seen", cursor, flags: run.flags ?? [], select: run.select };
  const frame = element("iframe", { playerSetup, srcdoc: playerPage, title: caption.textContent || say("timeline") });
  return element("figure", {}, caption, frame, run.chart ? html("div", run.chart) : "");
}

async function showRuns(wanted, graph = "") {
  const staging = ++stagings;
  byId("stage").replaceChildren(window.DecompressionStream ? "" : say("oldBrowser"));
  if (!window.DecompressionStream) return;
  byId("stage").ariaBusy = true;
  const runs = await Promise.all(wanted.map(unpackedRun));
  if (staging !== stagings) return;
  const end = Math.max(...runs.map((run) => run.end));
  const nearGuesses = runs.flatMap((run) => run.flags ?? []).map(([time]) => time).filter((time) => time <= 3 * end);
  const shared = {
    axisEnd: Math.max(end, ...nearGuesses),
    longestName: runs.flatMap((run) => run.names).reduce((longest, name) => (name.length > longest.length ? name : longest), ""),
    height: Math.max(130, (innerHeight - 130) / runs.length - 180),
    onkeydown: lessonKey,
  };
  byId("stage").replaceChildren(html("div", graph), ...runs.map((run) => runFigure(run, shared)));
  byId("stage").ariaBusy = false;
}

function selectInRuns(name) {
  for (const frame of document.querySelectorAll("iframe")) frame.contentWindow.selectByName?.(name);
}

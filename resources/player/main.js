// Playback, the changes of the view, and the start.

const PLAYING_TIME = framed ? 10 : 25; // s that the whole run takes at most, at the first speed
let framePending = false;
let lastFrame = null; // ms; null before the first frame of playing

function redraw() {
  if (!framePending) requestAnimationFrame(drawPage);
  framePending = true;
}

// The cursor after some seconds of playback. The engine's pace is slow while something short is under way.
function playedOn(seconds) {
  const speed = Number(byId("speed").value);
  if (!framed?.live) return view.cursor + seconds * speed;
  const { pace, paceStep } = framed.live;
  const next = countUntil(pace, view.cursor);
  const place = next - 1 + (view.cursor - pace[next - 1]) / (pace[next] - pace[next - 1]) + (seconds * speed) / paceStep;
  const whole = Math.floor(place);
  return whole + 1 < pace.length ? pace[whole] + (place - whole) * (pace[whole + 1] - pace[whole]) : run.end;
}

function drawPage(now) {
  framePending = false;
  if (view.playing) {
    // A hidden tab gets no frames: the run goes on where it was.
    moveCursor(playedOn(Math.min(now - (lastFrame ?? now), 250) / 1000), inRange({ begin: view.cursor }));
    lastFrame = now;
    if (view.cursor >= run.end) setPlaying(false);
  }
  framed?.live?.onCursor(view.cursor, view.cursor >= run.end);
  // Once a run is revealed, its pictures rest at the moment that the lesson speaks of.
  if (framed?.live && framed.curtain && view.cursor >= run.end) {
    framed.curtain = false;
    seek(framed.live.rest);
  }
  if (!framed?.folded) drawTimeline();
  showProgress();
  showCluster();
  showDetails();
  const clock = behindCurtain(run.end) ? timeText(view.cursor) : say("clock", timeText(view.cursor), timeText(run.end));
  setText(byId("clock"), clock);
  byId("scrubber").value = (1000 * view.cursor) / duration;
  byId("scrubber").setAttribute("aria-valuetext", clock);
  setText(byId("notice"), [...run.leftOut.map(([sentence, parts]) => fill(text(sentence), parts.map(countText))), ...plot.notes].join(sentenceGap()));
}

function setRange(begin, length) {
  view.begin = clamp(begin, 0, axisEnd - length);
  view.end = view.begin + length;
  redraw();
}

function zoom(factor, around = clamp(view.cursor, view.begin, view.end)) {
  const before = view.end - view.begin;
  const length = clamp(before / factor, axisEnd * 1e-8, axisEnd);
  setRange(around - ((around - view.begin) * length) / before, length);
}

const scrollToTime = (time) => setRange(time - (view.end - view.begin) / 10, view.end - view.begin);

function moveCursor(time, follow) {
  view.cursor = clamp(time, 0, run.end);
  if (follow && !inRange({ begin: view.cursor })) scrollToTime(view.cursor);
  redraw();
}

function seek(time) {
  setPlaying(false);
  moveCursor(time, true);
}

function step(direction) {
  if (direction > 0) seek(moments[countUntil(moments, view.cursor)] ?? run.end);
  else seek(moments[countWhile(moments, (time) => time < view.cursor) - 1] ?? 0);
}

function setLabel(target, words) {
  target.setAttribute("aria-label", words);
  target[target.type === "search" ? "placeholder" : "title"] = words;
}

function setPlaying(playing) {
  if (playing && view.cursor >= run.end) moveCursor(0, true);
  view.playing = playing;
  lastFrame = null;
  setLabel(byId("play"), say(playing ? "pause" : "play"));
  byId("play").querySelector("path").setAttribute("d", playing ? "M3 2h4v12H3zM9 2h4v12H9z" : "M4 2v12l10-6z");
  redraw();
}

function select(thing) {
  if (framed?.until) return;
  view.selected = thing;
  framed?.live?.onSelect(thing?.name ?? "");
  document.documentElement.classList.toggle("selecting", Boolean(thing));
  buildDetails();
  redraw();
}

// Selects and brings into view.
function reveal(thing) {
  select(thing);
  const index = selectedRow()?.index;
  if (index !== undefined) view.firstRow = clamp(view.firstRow, index + 1 - plot.height / plot.rowHeight, index);
  if (thing.begin !== undefined && !inRange(thing)) scrollToTime(thing.begin);
}

function setDark(dark) {
  document.documentElement.classList.toggle("dark", dark);
  byId("theme").setAttribute("aria-pressed", dark);
  paints.clear();
  showLegend();
  redraw();
}

function setLanguage(index) {
  const codes = ["en", "zh-CN"];
  language = index;
  document.documentElement.lang = codes[index];
  Object.assign(byId("language"), { lang: codes[1 - index], textContent: say("otherLanguage") });
  for (const each of document.querySelectorAll("[data-text]")) setText(each, say(each.dataset.text));
  for (const each of document.querySelectorAll("[data-label]")) setLabel(each, say(each.dataset.label));
  document.title = text(run.name) || "Clusterloom";
  setText(byId("name"), document.title);
  setText(byId("sentence"), headline());
  setText(byId("origin"), say("origin", run.version, say(run.real ? "real" : "simulated"), run.seed, run.fingerprint));
  setPlaying(view.playing);
  showLegend();
  buildDetails();
  showTable();
}

function selectByName(name) {
  const thing = tasks.find((task) => task.name === name)?.bars.filter(isAttempt).pop() ?? rows.find((row) => row.name === name);
  if (thing) reveal(thing);
}

function playOnceInSight() {
  setPlaying(false);
  new IntersectionObserver((entries, observer) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    if (view.cursor === 0) setPlaying(true);
  }).observe(document.body);
}

function startLive() {
  document.documentElement.classList.add("live");
  framed.live.onStart(() => setPlaying(false));
  byId("speed").replaceChildren(...[0.1, 0.3, 1, 3, 10].map((value) => element("option", { value, selected: value === 1 }, `${value}×`)));
  const fold = (folded) => {
    framed.folded = document.documentElement.classList.toggle("folded", folded);
    byId("unfold").ariaPressed = !folded;
    redraw();
  };
  Object.assign(byId("unfold"), { hidden: !framed.folded, onclick: () => fold(!framed.folded) });
  fold(Boolean(framed.folded));
}

function startInFrame() {
  document.documentElement.classList.add("framed", framed.until ? "cut" : "whole");
  new ResizeObserver(() => (frameElement.style.height = `${document.body.offsetHeight + 1}px`)).observe(document.body);
  addEventListener("keydown", framed.onkeydown);
  if (framed.live) startLive();
  const [from, to] = framed.zoom;
  if (to) {
    seek(clamp(framed.cursor ?? to, from, to));
    setRange(from, to - from);
  } else if (framed.cursor !== undefined) seek(framed.cursor);
  else if (view.playing) playOnceInSight();
  if (framed.playsFrom !== undefined) {
    seek(framed.playsFrom);
    setPlaying(!matchMedia("(prefers-reduced-motion: reduce)").matches);
  }
  layOut();
  selectByName(framed.select);
}

function start() {
  for (const factor of [0.001, 0.01, 0.1, 0.3, 1, 3, 10]) {
    const wanted = ((framed ? axisEnd : duration) / PLAYING_TIME) * factor;
    const [size] = timeUnit(wanted);
    const value = roundStep(wanted / size) * size;
    byId("speed").append(element("option", { value, selected: factor === 1 }, `${timeText(value)}/s`));
  }
  const clicks = {
    start: () => seek(0),
    back: () => step(-1),
    play: () => setPlaying(!view.playing),
    forward: () => step(1),
    end: () => seek(run.end),
    zoomIn: () => zoom(2),
    zoomOut: () => zoom(0.5),
    fit: () => setRange(0, axisEnd),
    language: () => setLanguage(1 - language),
    theme: () => setDark(!document.documentElement.classList.contains("dark")),
    tall: () => {
      view.firstRow = selectedRow()?.index ?? 0;
      redraw();
    },
    quiet: () => {
      showLegend();
      redraw();
    },
  };
  for (const [id, action] of Object.entries(clicks)) byId(id).addEventListener("click", action);
  byId("scrubber").oninput = (event) => seek((event.target.value / 1000) * duration);
  byId("quietChoice").hidden = !messages.some((message) => message.quiet);
  setText(byId("command"), run.command);
  addEventListener("resize", redraw);
  const dark = matchMedia("(prefers-color-scheme: dark)");
  dark.onchange = () => setDark(dark.matches);
  setDark(dark.matches);
  setLanguage(language);
  setRange(0, axisEnd);
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) seek(run.end);
  else setPlaying(true);
  if (framed) startInFrame();
  drawPage(performance.now());
}

start();

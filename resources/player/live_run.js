// The pictures of a run that the engine holds. The engine draws them as SVG, at the cursor of the player below them.

// `live` is LiveRun::description(). `onChange` gets the scenario and the time of a fault, and `onShown` whether the run was
// watched to its end. Returns the pictures' element, and what the player's setup needs for them.
function livePictures(live, { onChange, onShown = () => {}, onError }) {
  const pictures = live.pictures.map(() => element("div", {}));
  const cluster = pictures[live.pictures.lastIndexOf("cluster")];
  const buttons = element("div", {});
  const selection = element("span", { className: "unseen", role: "status" });
  const cutOff = element("button", { type: "button", className: "cutOff", hidden: true, onclick: () => press({}) }, say("cutOff"));
  const box = element("div", { className: "live" }, ...pictures.map((each) =>
    each === cluster ? element("div", { className: "cluster" }, each, buttons, cutOff, selection) : each));
  const selections = []; // those that the engine has not yet got
  let [at, watched, told, pause] = [0, false, "", () => {}];

  const press = (request) => engine.ask("press", { id: live.id, ...request }).then((change) => change && onChange(change), onError);

  // The buttons stay while they can, so that they keep the focus.
  function layButtons(places) {
    const area = cluster.firstChild.viewBox.baseVal;
    while (buttons.children.length > places.length) buttons.lastChild.remove();
    for (const [button, [label, x, y, width, height]] of places.entries()) {
      const laid = buttons.children[button] ?? buttons.appendChild(element("button", { type: "button", className: "drawn", onclick: () => press({ button }) }));
      laid.title = label;
      const shares = { left: (x - area.x) / area.width, top: (y - area.y) / area.height, width: width / area.width, height: height / area.height };
      for (const [side, share] of Object.entries(shares)) laid.style[side] = `${100 * share}%`;
    }
  }

  const draw = oneAtATime(async () => {
    if (!box.isConnected) return;
    // On a large screen the text grows with the picture.
    const width = Math.max(480, Math.min(pictures[0]?.clientWidth ?? 0, 1000));
    const frame = await engine.ask("frame", { id: live.id, at, width, ...selections.shift() }).catch(onError);
    if (!frame) return;
    for (const [index, svg] of frame.pictures.entries()) pictures[index].innerHTML = svg;
    if (cluster) layButtons(frame.buttons);
    cutOff.hidden = !frame.cutsOff;
    if (selections.length > 0) draw();
    if (told === `${watched} ${frame.selected}`) return;
    told = `${watched} ${frame.selected}`;
    selection.textContent = frame.selected;
    onShown(watched);
  });

  function select(request) {
    selections.push(request);
    draw();
  }

  if (cluster) {
    Object.assign(cluster, { tabIndex: 0, role: "application", ariaLabel: say("clusterKeys") });
    cluster.onclick = cluster.oncontextmenu = (event) => {
      event.preventDefault();
      if (!cluster.firstChild) return;
      const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(cluster.firstChild.getScreenCTM().inverse());
      pause();
      select({ x, y });
    };
    cluster.onkeydown = (event) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!step || event.altKey) return;
      event.preventDefault();
      pause();
      select({ step });
    };
  }
  return [box, {
    ...live,
    onStart: (stop) => (pause = stop),
    onSelect: (name) => select({ name }),
    onCursor(cursor, ended) {
      [at, watched] = [cursor, watched || ended];
      draw();
    },
  }];
}

// Replaces the runs on the screen. The page keeps its length while their frames load, and the cluster keeps the focus.
function replaceStage(...children) {
  const stage = byId("stage");
  const focused = [...stage.querySelectorAll(".cluster")].findIndex((each) => each.contains(document.activeElement));
  stage.style.minHeight = scrollY > 0 ? `${stage.offsetHeight}px` : "";
  stage.replaceChildren(...children);
  stage.querySelectorAll(".cluster")[focused]?.firstChild.focus({ preventScroll: true });
}

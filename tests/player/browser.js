// Headless Chromium, driven through the DevTools protocol on a pipe. It resolves no host names.
const { spawn } = require("child_process");
const fs = require("fs");

exports.launch = async (profile, downloadPath) => {
  const flags = ["--headless", "--remote-debugging-pipe", "--disable-gpu", "--disable-background-networking", "--no-first-run",
    "--disable-component-update", "--disable-quic", "--disable-sync",
    "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND", `--user-data-dir=${profile}`];
  if (process.getuid?.() === 0) flags.push("--no-sandbox"); // Chromium does not start as root without it
  const child = spawn("chromium", [...flags, "about:blank"], { stdio: ["ignore", "ignore", "pipe", "pipe", "pipe"] });
  const waiting = new Map(); // by number of a command, or name of an event
  const errors = [];
  let [count, unread, log, sessionId] = [0, "", ""];
  child.stderr.on("data", (piece) => (log += piece));
  child.stdio[4].on("error", () => {}); // the exit below says why
  const exited = new Promise((done, fail) => child.on("exit", (code) => (code ? fail(new Error(log)) : done())));
  child.stdio[4].setEncoding("utf8").on("data", (piece) => {
    const texts = (unread + piece).split("\0");
    unread = texts.pop();
    for (const message of texts.map((each) => JSON.parse(each))) {
      if (message.method === "Runtime.exceptionThrown") errors.push(message.params.exceptionDetails.exception.description);
      if (message.error) errors.push(message.error.message);
      waiting.get(message.id ?? message.method)?.(message.result);
    }
  });
  const answerTo = (key) => new Promise((done) => waiting.set(key, done));
  const send = (method, params = {}) => {
    child.stdio[3].write(`${JSON.stringify({ id: ++count, method, params, sessionId })}\0`);
    return answerTo(count);
  };
  const { targetId } = await send("Target.createTarget", { url: "about:blank" });
  ({ sessionId } = await send("Target.attachToTarget", { targetId, flatten: true }));
  await send("Runtime.enable");
  await send("Page.enable");
  await send("Browser.setDownloadBehavior", { behavior: "allow", downloadPath });

  // The value of an expression after the next frame.
  const read = async (code) => {
    const expression = `new Promise(requestAnimationFrame).then(() => (${code}))`;
    const { result, exceptionDetails } = await send("Runtime.evaluate", { expression, awaitPromise: true, returnByValue: true });
    if (exceptionDetails || errors.length > 0) throw new Error(errors.join("\n") || result.description);
    return result.value;
  };
  return {
    read,
    async open(file, { phone = false, dark = false, still = true, size = [1280, 720] } = {}) {
      const [width, height] = phone ? [390, 844] : size;
      errors.length = 0;
      await send("Emulation.setDeviceMetricsOverride", { width, height, mobile: phone, deviceScaleFactor: phone ? 2 : 1 });
      await send("Emulation.setTouchEmulationEnabled", { enabled: phone, maxTouchPoints: 2 });
      await send("Emulation.setEmulatedMedia", { features: [
        { name: "prefers-color-scheme", value: dark ? "dark" : "light" },
        { name: "prefers-reduced-motion", value: still ? "reduce" : "no-preference" }] });
      await Promise.all([answerTo("Page.loadEventFired"), send("Page.navigate", { url: `file://${file}` })]);
    },
    async click(place) {
      for (const type of ["mousePressed", "mouseReleased"]) await send("Input.dispatchMouseEvent", { type, ...place, button: "left", clickCount: 1 });
    },
    // Each step lists the places of all fingers.
    async touch(...steps) {
      for (const [index, touchPoints] of steps.entries()) await send("Input.dispatchTouchEvent", { type: index ? "touchMove" : "touchStart", touchPoints });
      await send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    },
    async press(key, shift = false) {
      // The browser's own handling of these keys needs their codes.
      const event = { key, modifiers: shift ? 8 : 0, windowsVirtualKeyCode: { Tab: 9, Enter: 13 }[key], text: { Enter: "\r" }[key] };
      for (const type of ["keyDown", "keyUp"]) await send("Input.dispatchKeyEvent", { type, ...event });
    },
    type: (text) => send("Input.insertText", { text }),
    async picture(file) {
      await read("0");
      fs.writeFileSync(file, (await send("Page.captureScreenshot")).data, "base64");
    },
    close() {
      send("Browser.close");
      return exited;
    },
  };
};

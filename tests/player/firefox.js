// Headless Firefox, driven through its protocol Marionette on loopback. It resolves no host names, and emulates no phone.
const { spawn } = require("child_process");
const fs = require("fs");
const net = require("net");
const path = require("path");
const { until } = require("./suite.js");

// From "Keyboard actions" of the WebDriver standard.
const KEYS = { Tab: "\uE004", Enter: "\uE006", Escape: "\uE00C", PageDown: "\uE00F", End: "\uE010", Home: "\uE011", ArrowLeft: "\uE012", ArrowRight: "\uE014" };

exports.launch = async (profile, downloads) => {
  const preferences = { "marionette.port": 0, "network.dns.disabled": true, "network.proxy.type": 0, "ui.prefersReducedMotion": 1,
    "browser.download.folderList": 2, "browser.download.dir": downloads, "browser.download.alwaysOpenPanel": false };
  fs.mkdirSync(profile, { recursive: true });
  fs.writeFileSync(path.join(profile, "user.js"), Object.entries(preferences).map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});\n`).join(""));
  const child = spawn("firefox-esr", ["--headless", "--marionette", "--no-remote", "--profile", profile], { stdio: "ignore" });
  process.on("exit", () => child.kill());
  const portFile = path.join(profile, "MarionetteActivePort");
  const socket = net.connect(await until(() => fs.existsSync(portFile) && Number(fs.readFileSync(portFile))), "127.0.0.1");
  const waiting = new Map();
  let [count, unread] = [0, Buffer.alloc(0)];
  // A message is its length in bytes, a colon and JSON.
  socket.on("data", (piece) => {
    unread = Buffer.concat([unread, piece]);
    for (let colon; (colon = unread.indexOf(":")) > 0;) {
      const end = colon + 1 + Number(unread.subarray(0, colon));
      if (end > unread.length) break;
      const message = JSON.parse(unread.subarray(colon + 1, end));
      unread = unread.subarray(end);
      waiting.get(message[1])?.(message[2], message[3]);
    }
  });
  const send = (command, parameters = {}) => new Promise((done, fail) => {
    const text = JSON.stringify([0, ++count, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    waiting.set(count, (error, result) => (error ? fail(new Error(error.message)) : done(result?.value)));
  });
  await send("NewSession");
  const act = (type, actions) => send("PerformActions", { actions: [{ type, id: type, actions }] });
  const keys = (values) => act("key", values.flatMap((value) => [{ type: "keyDown", value }, { type: "keyUp", value }]));
  return {
    // Only a script of the page sees its constants.
    read: (code) => send("ExecuteScript", {
      script: "document.head.append(Object.assign(document.createElement('script'), { text: arguments[0] })); return window.valueRead;",
      args: [`window.valueRead = new Promise(requestAnimationFrame).then(() => (${code}))`],
    }),
    async open(file, { size: [width, height] = [1280, 720] } = {}) {
      await send("SetWindowRect", { width, height: height + 90 }); // with the browser's own bars
      await send("Navigate", { url: `file://${file}` });
    },
    click: ({ x, y }) => act("pointer", [{ type: "pointerMove", x: Math.round(x), y: Math.round(y) }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }]),
    press: (key) => keys([KEYS[key] ?? key]),
    type: (text) => keys([...text]),
    picture: async (file) => fs.writeFileSync(file, await send("TakeScreenshot", { full: false }), "base64"),
    close() {
      socket.destroy();
      child.kill();
    },
  };
};

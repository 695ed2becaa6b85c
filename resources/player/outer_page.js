// What lessons and labs share.

const html = (tag, innerHTML, className = "") => element(tag, { innerHTML, className });

function bytesOf(base64) {
  const letters = atob(base64);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = letters.charCodeAt(i);
  return bytes;
}

function unpacked(base64, format) {
  return new Response(new Response(bytesOf(base64)).body.pipeThrough(new DecompressionStream(format)));
}

function download(name, text, type) {
  element("a", { href: URL.createObjectURL(new Blob([text], { type })), download: name }).click();
}

function startPage() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  dark.onchange = () => document.documentElement.classList.toggle("dark", dark.matches);
  dark.onchange();
  for (const each of document.querySelectorAll("[data-text]")) each.textContent = say(each.dataset.text);
  byId("title").textContent = document.title;
}

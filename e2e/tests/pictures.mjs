// The card as pixels: on the clipboard, as a PNG with its script, and as a GIF. From the page and from the tool.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { highwater } from "../cli.mjs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { link, open, script } from "../page.mjs";

const SCRIPT = `topic orders replicas=[1,2,3]
producer web acks=1 rate=20/s
at 1s pause brokers 2..3 for 2s
at 2s crash broker 1
at 12s note "Look at broker 1."
run 13s
`;
const said = (page, words) => page.locator(by("note"), { hasText: words }).waitFor();

async function save(page, form) {
  const download = page.waitForEvent("download", { timeout: 90_000 });
  await use(page, ui.shareAs(form)).click();
  return readFileSync(await (await download).path());
}

/** What the browser's own decoder finds in a file: its width, the red pixels of its first frame, and each frame's seconds. */
function decode(page, bytes, type) {
  return page.evaluate(async ([base64, type]) => {
    const data = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0));
    const decoder = new globalThis.ImageDecoder({ data, type });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    const found = { seconds: [] };
    for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack.frameCount; frameIndex++) {
      const { image } = await decoder.decode({ frameIndex });
      found.seconds.push(image.duration / 1e6);
      if (frameIndex === 0) {
        const context = new OffscreenCanvas(image.displayWidth, image.displayHeight).getContext("2d");
        context.drawImage(image, 0, 0);
        const pixels = new Uint32Array(context.getImageData(0, 0, image.displayWidth, image.displayHeight).data.buffer);
        Object.assign(found, { width: image.displayWidth, red: pixels.filter((pixel) => pixel === 0xff2e29c2).length });
      }
      image.close();
    }
    return found;
  }, [bytes.toString("base64"), type]);
}

function drop(page, bytes, type) {
  return page.evaluate(([base64, type]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))], "picture", { type }));
    document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
  }, [bytes.toString("base64"), type]);
}

async function inFolder(work) {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  await work((name) => join(folder, name)).finally(() => rmSync(folder, { recursive: true }));
}

async function checkGif(page, bytes) {
  const { width, red, seconds } = await decode(page, bytes, "image/gif");
  assert.ok(width === 1280 && red > 1000 && bytes.length < 3e6, `${width} pixels wide, ${red} red, ${bytes.length} bytes`);
  assert.ok(seconds.length > 30);
  assert.equal(seconds.filter((stay) => stay >= 2).length, 3, "it waits at the sender's instant, at the note and at the end");
}

test("Copy picture puts the card on the clipboard, or shows it where that is refused", async ({ page, context, url }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, `${url}${link(SCRIPT)}&t=12s`);
  await use(page, ui.shareAs("picture")).click();
  await said(page, "Picture copied");
  const width = await page.evaluate(async () => (await createImageBitmap(await (await navigator.clipboard.read())[0].getType("image/png"))).width);
  assert.equal(width, 2048);

  await page.evaluate(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  await use(page, ui.shareAs("picture")).click();
  await page.waitForSelector(`${by("picture")}[src^="data:image/png"]`);
});

test("a PNG of the page opens in the tool, and one of the tool in the page", ({ page, url, newPage }) =>
  inFolder(async (path) => {
    await open(page, `${url}${link(SCRIPT)}&t=12s`);
    writeFileSync(path("page.png"), await save(page, "png"));
    assert.match((await highwater(["run", path("page.png")])).stdout, /^19 acknowledged records were lost/);
    for (const attempt of ["new", "again"]) assert.equal((await highwater(["render", path("page.png"), "-o", path("tool.png")])).status, 0, attempt);
    for (const name of ["page.png", "tool.png"]) {
      const { width, red } = await decode(page, readFileSync(path(name)), "image/png");
      assert.ok(width === 2048 && red > 3000, name);
    }

    const other = await newPage();
    await open(other, url);
    await drop(other, readFileSync(path("tool.png")), "image/png");
    await other.locator(by("stop"), { hasText: "Look at broker 1." }).waitFor();
    const photo = await other.screenshot();
    await drop(other, photo, "image/png");
    await said(other, "it is a picture without a script");
    assert.match(await script(other), /note "Look at broker 1."/);

    writeFileSync(path("photo.png"), photo);
    assert.equal((await highwater(["render", "-", "-o", path("photo.png")], SCRIPT)).status, 2);
    assert.deepEqual(readFileSync(path("photo.png")), photo);
  }));

test("a GIF shows its progress, can be cancelled, and plays", async ({ page, url }) => {
  let downloads = 0;
  page.on("download", () => downloads++);
  await open(page, `${url}${link(SCRIPT)}&t=12s`);
  // The click comes when the browser has drawn some progress.
  await page.evaluate(([bar, cancel]) => {
    const look = () => {
      if (!document.querySelector(bar)?.value) return requestAnimationFrame(look);
      globalThis.cancelledAt = document.querySelector(bar).value;
      document.querySelector(cancel).click();
    };
    look();
  }, [`${by("gif")} progress`, ui.cancelGif]);
  await use(page, ui.shareAs("gif")).click();
  await page.waitForFunction(() => globalThis.cancelledAt);
  assert.ok((await page.evaluate(() => globalThis.cancelledAt)) < 20);
  await page.waitForSelector(by("gif"), { state: "detached" });
  await checkGif(page, await save(page, "gif"));
  await said(page, ".gif");
  assert.equal(downloads, 1);
});

test("the tool writes a GIF that plays", ({ page, url }) =>
  inFolder(async (path) => {
    assert.equal((await highwater(["render", "-", "-o", path("a.gif")], SCRIPT)).status, 0);
    await open(page, url);
    await checkGif(page, readFileSync(path("a.gif")));
  }));

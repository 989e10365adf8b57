// Turns the engine's SVG documents into pixels, for a file or the clipboard (web/src/browser/picture.rs).
import { fill } from "./clipboard.js";

/**
 * @typedef {{ add(rgba: Uint8Array, millis: number): void, finish(): Uint8Array<ArrayBuffer>, free(): void }} Gif
 * @typedef {object} Images The calls of web/readers/src/bin/images.rs.
 * @property {(png: Uint8Array, svg: string) => Uint8Array<ArrayBuffer>} withScript
 * @property {{ new (height: number): Gif, width(): number }} Gif
 */

/** Pixels of a PNG for each CSS pixel: sharp on most screens. */
const SCALE = 2;
/** How long the browser has to save a GIF, in milliseconds. It may ask the reader first. */
const KEPT_MS = 600_000;

/**
 * @param {string} svg
 * @param {number} [width] In pixels.
 */
async function draw(svg, width) {
  const image = Object.assign(new Image(), { src: `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}` });
  await image.decode();
  const scale = width ? width / image.width : SCALE;
  const canvas = Object.assign(document.createElement("canvas"), { width: image.width * scale, height: image.height * scale });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  context.drawImage(image, 0, 0, image.width * scale, image.height * scale);
  return context;
}

/**
 * @param {string} svg
 * @returns {Promise<Blob>}
 */
async function drawPng(svg) {
  const { canvas } = await draw(svg);
  return new Promise((resolve, reject) => canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("no PNG")))));
}

/**
 * An address that a sandboxed frame can show too.
 * @param {Blob} blob
 */
const addressOf = (blob) =>
  new Promise((resolve, reject) => {
    const reader = Object.assign(new FileReader(), { onload: () => resolve(reader.result), onerror: reject });
    reader.readAsDataURL(blob);
  });

/** Lets the browser draw the progress and take a click. A hidden tab draws nothing, and needn't wait. */
const nextPaint = () => document.hidden || new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/** @param {() => Promise<Images>} images */
export function pictures(images) {
  return {
    /** @param {string} svg */
    async png(svg) {
      const [{ withScript }, png] = await Promise.all([images(), drawPng(svg)]);
      return addressOf(new Blob([withScript(new Uint8Array(await png.arrayBuffer()), svg)], { type: png.type }));
    },

    /**
     * Resolves to nothing if it is cancelled.
     * @param {[string, number][]} frames
     * @param {(percent: number) => boolean} progress Says whether to go on.
     */
    async gif(frames, progress) {
      const { Gif } = await images();
      const width = Gif.width();
      const { height } = (await draw(frames[0][0], width)).canvas;
      const gif = new Gif(height);
      for (const [index, [svg, millis]] of frames.entries()) {
        if (!progress(Math.round((100 * index) / frames.length))) return gif.free();
        const { data } = (await draw(svg, width)).getImageData(0, 0, width, height);
        gif.add(new Uint8Array(data.buffer), millis);
        await nextPaint();
      }
      const address = URL.createObjectURL(new Blob([gif.finish()], { type: "image/gif" }));
      setTimeout(() => URL.revokeObjectURL(address), KEPT_MS);
      return address;
    },

    /**
     * Resolves to the picture's address if the browser didn't take it.
     * @param {string} svg
     */
    async copy(svg) {
      const png = await drawPng(svg);
      return (await fill(png)) ? undefined : addressOf(png);
    },
  };
}

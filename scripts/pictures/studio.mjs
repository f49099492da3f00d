import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';

/** Milliseconds in which the page draws a change. */
const DRAWING = 700;
/** A screenshot has no pointer, a toast would hide a part of the picture, and only the script needs the clock paused. */
const HIDDEN = '[class*=toast], [role=tooltip], div:has(> [role=tooltip]), b[role=status], [class*=waiting] p + p';
const STYLE = `${HIDDEN} { visibility: hidden }`;
const TRANSPARENT = 255;
const LOSSLESS = ['-quiet', '-lossless', '-exact', '-m', '5', '-q', '100'];

/** Drives one page as a user would, and saves what it shows. */
export class Studio {
  #address;
  #docs;
  #frames = [];

  constructor(page, address, docs) {
    this.page = page;
    this.#address = address;
    this.#docs = docs;
    page.setDefaultTimeout(120_000);
  }

  goto(parameters) {
    return this.page.goto(`${this.#address}#${parameters}`);
  }

  /** Opens an example or a lesson, and waits until it stands. */
  async open(parameters) {
    await this.goto(`${parameters}&placement=in-thread`);
    await this.page.locator('[aria-label=example][aria-busy=false], [data-step]').first().waitFor();
  }

  press(name, role = 'button') {
    return this.page.getByRole(role, { name, exact: true }).first().click();
  }

  async choose(entry, menu = 'Menu') {
    await this.press(menu);
    await this.press(entry, 'menuitem');
  }

  /** Lets the cluster's time pass, and pauses it. */
  pass(seconds) {
    return this.page.evaluate(async (micros) => {
      const session = globalThis.kubarium.session();
      await session.runUntil((await session.status()).now + micros);
    }, seconds * 1_000_000);
  }

  async type(line) {
    await this.page.evaluate(() => globalThis.kubarium.session().resume());
    // A click could hit an address and open it.
    await this.page.locator('.xterm:visible .xterm-helper-textarea').focus();
    await this.page.keyboard.insertText(line);
    await this.page.keyboard.press('Enter');
    await this.page.locator('[aria-busy=false] > .xterm:visible').waitFor();
  }

  async picture(name) {
    await this.page.waitForTimeout(DRAWING);
    const png = await this.page.screenshot({ style: STYLE });
    const folder = join(this.#docs, 'pictures');
    mkdirSync(folder, { recursive: true });
    // Chromium can also encode lossless WebP, but its files are twice as large.
    execFileSync('cwebp', [...LOSSLESS, '-o', join(folder, `${name}.webp`), '--', '-'], { input: png });
  }

  /** Adds a frame to the animation, which shows it for so many milliseconds. */
  async frame(delay) {
    await this.page.waitForTimeout(DRAWING / 2);
    this.#frames.push({ delay, ...PNG.sync.read(await this.page.screenshot({ style: STYLE })) });
  }

  /** All frames share one palette, and each has only the pixels that have changed. */
  saveAnimation(name) {
    const palette = gifenc.quantize(new Uint8Array(Buffer.concat(this.#frames.map(({ data }) => data))), TRANSPARENT);
    const gif = gifenc.GIFEncoder();
    let before;
    for (const { data, width, height, delay } of this.#frames) {
      const pixels = gifenc.applyPalette(new Uint8Array(data), palette);
      const changed = pixels.map((pixel, i) => (pixel === before?.[i] ? TRANSPARENT : pixel));
      const first = before === undefined && { palette: Array.from({ length: 256 }, (_, i) => palette[i] ?? [0, 0, 0]) };
      gif.writeFrame(changed, width, height, {
        ...first,
        delay,
        transparent: true,
        transparentIndex: TRANSPARENT,
        dispose: 1,
      });
      before = pixels;
    }
    gif.finish();
    writeFileSync(join(this.#docs, name), gif.bytes());
  }
}

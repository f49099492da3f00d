// The HTML and CSS of the storefront. Its blue and purple are the colours that the map gives a first and a second revision.

/** Sizes follow the pane, so the name of the Pod stays in view in any layout. */
const styleOf = (colours: string): string => `:root { ${colours} }
body { display: flex; flex-direction: column; height: 100vh; margin: 0; color: var(--ink); background: var(--page);
  font: clamp(13px, 4.7vh, 4.2vw)/1.2 system-ui, sans-serif; overflow-wrap: anywhere; }
h1 { margin: 0; padding: .3em .45em; font: bold 2em/1.1 ui-serif, serif; color: var(--light); background: var(--brand); }
/* The awning */
h1::after { content: ""; position: absolute; left: 0; display: block; width: 100%; height: .45em; margin-top: .3em;
  background: linear-gradient(90deg, var(--brand) 50%, var(--stripe) 0) 0 0 / 12.5%;
  mask: radial-gradient(50% 100% at top, black 96%, transparent) 0 0 / 6.25%; }
main, form { flex: 1; display: grid; gap: .6em; min-height: 8em; margin: 1.4em .9em .6em; }
main { grid-template-rows: minmax(0, 11em); place-content: center; justify-items: center; text-align: center; }
main p { text-wrap: balance; }
main b, footer b { display: block; font-size: 1.15em; }
svg { width: 100%; height: 100%; stroke-linecap: round; stroke-linejoin: round; }
p { margin: 0; }
a, button { padding: .35em 1em; border: 0; border-radius: 1em; color: var(--light); background: var(--brand);
  font: inherit; font-weight: bold; text-decoration: none; white-space: nowrap; cursor: pointer; }
a:hover, button:hover { filter: brightness(1.2); }
footer { position: sticky; bottom: 0; padding: .5em .9em; background: var(--stripe); color: #1c2733; }
@media (height < 240px) {
  h1 { font-size: 1.4em; }
  main, form { min-height: 4em; margin-block: 1em .2em; }
  main { grid-template-rows: none; gap: .2em; }
  main svg { display: none; }
  footer b { display: inline; font-size: 1em; }
}`;

const PRODUCT_STYLE = `form { grid-template: minmax(0, 1fr) / 1fr 1fr 1fr; }
figure { display: grid; grid-template-rows: minmax(0, 1fr); gap: .3em; margin: 0; padding: .4em; text-align: center;
  border-radius: .7em; color: #1c2733; background: var(--card); box-shadow: 0 1px 4px #0003; }
aside { display: flex; align-items: center; gap: .5em; min-height: 2em; margin: 0 .9em .4em; }
aside svg { flex: none; width: 1.6em; height: 1.6em; fill: none; stroke: currentColor; stroke-width: 2; }
aside p { flex: 1; font-weight: bold; }
small { font-weight: normal; }
@media (aspect-ratio < 0.9) {
  form { grid-template: minmax(0, 1fr) minmax(0, 1fr) / 1fr 1fr; }
  figure:first-child { grid-column: span 2; }
}
@media (height < 240px) {
  figure { grid-template: 1fr 1fr / 2.4em 1fr; gap: .1em; padding: .2em; font-size: .9em; }
  figure svg { grid-row: span 2; }
}`;

const BLUE_COLOURS =
  '--brand: #0068a5; --stripe: #cfe6f5; --light: white; --page: #fbf7f0; --card: white; --ink: #1c2733;';

export const BLOG_STYLE = styleOf(
  '--brand: #007a58; --stripe: #d3eddf; --light: white; --page: #fbf7f0; --ink: #1c2733;',
);

export const BLUE = `${styleOf(BLUE_COLOURS)}\n${PRODUCT_STYLE}`;

/** The whole page turns dark, so it differs from 1.0 in brightness as well as in hue. */
export const NEW_LOOK = `${styleOf('--brand: #40237a; --stripe: #ffe14d; --light: #ffe14d; --page: #6340a6; --card: #ffe14d; --ink: white;')}
${PRODUCT_STYLE}
h1 { font-family: inherit; font-style: italic; text-align: center; }
figure { border-radius: 18vh 18vh 1.2em 1.2em; }`;

export const ALARM = styleOf('--brand: #b33c00; --stripe: #ffc4a3; --light: white; --page: #ffe3d3; --ink: #1c2733;');

const drawing = (...shapes: readonly string[]): string => `<svg viewBox="0 0 60 60" aria-hidden="true">
  ${shapes.join('\n  ')}
</svg>`;

export const TEAPOT = drawing(
  '<path d="M45 29c15-3 14 17-1 17M14 42C6 40 9 30 3 27" fill="none" stroke="#3c7a4b" stroke-width="4"/>',
  '<path d="M18 53C3 42 12 22 29 22s26 20 11 31z" fill="#5aa56c"/>',
  '<path d="M18 24q2-7 9-8a4 4 0 1 1 4 0q7 1 9 8z" fill="#3c7a4b"/>',
  '<path d="M22 45q-1-14 15-14 0 15-15 14" fill="#e6f4d9"/>',
);

const COFFEE_CUP = drawing(
  '<path d="M15 16h30l-4 38H19z" fill="#e3c9a3"/>',
  '<path d="M12 18v-5h4l2-6h24l2 6h4v5z" fill="#3d2a20"/>',
  '<path d="M15 27h30l-2 18H17z" fill="#8a5a3c"/>',
  '<path d="M28 42c-8-5 0-15 4-12q-5 5-4 12m2 0q-1-7 4-11c5 4 1 12-4 11" fill="#fbf0dd"/>',
);

const COCOA_MUG = drawing(
  '<path d="M43 31c14-2 14 16 0 15M36 20l6-14" fill="none" stroke="#7a4a2e" stroke-width="4"/>',
  '<path d="M13 26q-2-9 8-9 1-7 8-9-1 5 6 9 9 0 7 9z" fill="#fff6e5" stroke="#d9b98c"/>',
  '<path d="M11 25h33v21q0 8-8 8H19q-8 0-8-8z" fill="#d9775a"/>',
  '<path d="M27 47c-14-9-5-17 0-11 6-6 15 2 0 11" fill="#fff6e5"/>',
);

export const SPILLED_MUG = drawing(
  '<path d="M32 42q9 0 10 6c22 0 20 9-6 9-22 0-22-6-4-8z" fill="#7a4a2e"/>',
  '<path d="M11 22C9 7 27 7 25 22" fill="none" stroke="#b85a3e" stroke-width="4"/>',
  '<path d="M33 21v30H11q-8 0-8-8V29q0-8 8-8z" fill="#d9775a"/>',
  '<ellipse cx="33" cy="36" rx="5" ry="14" fill="#7a4a2e" stroke="#f0a78f" stroke-width="2"/>',
);

export const PACKED_BAG = drawing(
  '<path d="M13 18h34l3 38H10z" fill="#e3c9a3"/>',
  '<path d="M22 24c-3-25 19-25 16 0" fill="none" stroke="#8a5a3c" stroke-width="3"/>',
  '<path d="m21 40 7 7 12-14" fill="none" stroke="#007a58" stroke-width="5"/>',
);

export const indented = (text: string, spaces = 2): string => text.replace(/^/gm, ' '.repeat(spaces));

const product = (name: string, price: number, picture: string): string => `<figure>
${indented(picture)}
  <span><b>${name}</b> €${price}</span> <button name="item" value="${name}">Buy</button>
</figure>`;

export const PRODUCTS = `<form method="post" action="/buy">
${indented(product('Tea', 3, TEAPOT))}
${indented(product('Coffee', 4, COFFEE_CUP))}
${indented(product('Cocoa', 5, COCOA_MUG))}
</form>`;

export const basket = (contents: string): string => `<aside>
  <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M2 9h20l-3 12H5zM7 9l5-7 5 7M10 13v4m4-4v4"/></svg>
  ${contents}
</aside>`;

export const message = (picture: string, ...lines: readonly string[]): string =>
  `<main>\n${indented([picture, ...lines].join('\n'))}\n</main>`;

/** The heading is at the top and the Pod's name at the bottom, where `curl` leaves it in view. */
export const page = (title: string, heading: string, style: string, body: string): string => `<!doctype html>
<title>${title}</title>
<h1>${heading}</h1>
${style}
${body}
<footer>This page came from <b>\${hostname}</b></footer>`;

export const inline = (style: string): string => `<style>\n${indented(style)}\n</style>`;

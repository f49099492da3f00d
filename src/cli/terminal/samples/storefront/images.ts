// The image descriptions of the storefront. Its blue and purple are the colours that the map gives a first and a second revision.

const indented = (text: string): string => text.replace(/^/gm, '      ');

/** Its sizes follow the pane, so the page needs no scrolling in any layout. */
const styleOf = (colour: string): string => `body { margin: 0; font: clamp(15px, 6vh, 5vw)/1.2 sans-serif; }
h1 { margin: 0; padding: 5vh 5vw; font-size: 2.2em; color: white; background: ${colour}; }
p, form { margin: 3.5vh 5vw; overflow-wrap: anywhere; }
b { display: block; font-size: 1.15em; }
small { font-size: 0.8em; }`;

const PRODUCT_STYLE = `form { display: flex; gap: 3vw; text-align: center; }
form div { flex: 1; padding: 2vh 0; border: 1px solid silver; border-radius: 0.4em; }
i { display: block; width: 12vh; height: 12vh; margin: 0 auto 1vh; border-radius: 50%; }
button { display: block; margin: 1vh auto 0; font: inherit; }`;

const PRODUCTS = `<form method="post" action="/buy">
  <div><i style="background: #8bb174"></i>Tea <button name="item" value="Tea">Buy</button></div>
  <div><i style="background: #8a5a3c"></i>Coffee <button name="item" value="Coffee">Buy</button></div>
  <div><i style="background: #c98b5f"></i>Cocoa <button name="item" value="Cocoa">Buy</button></div>
</form>`;

/** The whole page turns dark, so it differs from 1.0 in brightness as well as in hue. */
const NEW_LOOK = `${styleOf('#40237a')}
${PRODUCT_STYLE}
body { color: white; background: #6340a6; }
h1 { color: #ffe14d; }
form div { color: black; background: #ffe14d; border-radius: 1.2em; }`;

const CAME_FROM = '<p>This page came from <b>${hostname}</b></p>';
const heading = (version: string): string => `<h1>\${env:SHOP_NAME:-The Shop} ${version}</h1>`;

const header = (file: string, image: string, about: string): string => `# ${about}
# Run "docker push storefront/images/${file}.yaml" so that Pods can pull it.
image: registry.example.com/${image}
ports: [80]`;

const standalone = (version: string, about: string, style: string): string =>
  `${header(`shop-${version}`, `shop:${version}`, about)}
counters:
  # Each container has its own basket, unless DATA_DIR is on a volume.
  basket:
    file: \${env:DATA_DIR:-/tmp}/basket
routes:
  /healthz: ok
  POST /buy:
    increment: basket
    redirect: /?note=\${query:item}+added+by+\${hostname}.
  /:
    html: |
      <!doctype html>
      <title>The Shop ${version}</title>
      ${heading(version)}
${indented(PRODUCTS)}
      ${CAME_FROM}
      <p><small>Basket: \${counter:basket}. \${query:note:-}</small></p>
      <style>
${indented(style)}
      </style>
`;

const BLUE = `${styleOf('#0068a5')}\n${PRODUCT_STYLE}`;

const BROKEN = `${header('shop-3.0', 'shop:3.0', 'Version 3.0 is broken. It starts, but every request fails, and so does a readiness probe.')}
routes:
  "*":
    status: 500
    html: |
      <!doctype html>
      <title>Internal Server Error</title>
      ${heading('3.0')}
      <p><b>500 Internal Server Error</b> The products could not be loaded.</p>
      ${CAME_FROM}
      <style>
${indented(styleOf('#b33c00'))}
      body { background: #ffe3d3; }
      </style>
`;

const linkedPage = (body: string): string => `<!doctype html>
<title>The Shop 1.1</title>
<link rel="stylesheet" href="/style.css">
${heading('1.1')}
${body}
${CAME_FROM}`;

const failure = (log: string, apology: string): string => `failure:
      status: 503
      log: "${log}: \${error}"
      html: |
${indented(linkedPage(`<p><b>${apology}</b></p>\n<p><a href="/">Back to the shop</a></p>`)).replace(/^/gm, '  ')}`;

const WITH_CHECKOUT = `${header('shop-1.1', 'shop:1.1', 'Version 1.1 keeps one basket for all Pods in Redis, and calls the payments Service at checkout.')}
dependencies:
  payments:
    url: http://\${env:PAYMENTS_HOST}/pay
    timeout: 2s
    ${failure('checkout failed', "Sorry, we can't take payments right now.")}
counters:
  basket:
    redis: \${env:REDIS_HOST}:6379
    timeout: 1s
    ${failure('basket unavailable', "Sorry, we can't reach your basket right now.")}
routes:
  /healthz: ok
  POST /buy: { increment: basket, redirect: / }
  /:
    # The text after :- stands in when Redis fails, so this page still loads.
    html: |
${indented(linkedPage(`${PRODUCTS}\n<p>Basket: \${counter:basket:-unavailable} · <a href="/checkout">Check out</a></p>`))}
  /checkout:
    html: |
${indented(linkedPage('<p><b>Ready to order</b> Basket: ${counter:basket}</p>\n<p>${call:payments}</p>\n<p><a href="/">Back to the shop</a></p>'))}
  /style.css:
    type: text/css
    text: |
${indented(BLUE)}
`;

const PAYMENTS = `${header('payments-1.0', 'payments:1.0', 'The service that version 1.1 of the shop calls at checkout.')}
routes:
  /healthz: ok
  /pay: Payment approved by \${hostname}.
`;

export const imageFiles: Readonly<Record<string, string>> = {
  'storefront/images/payments-1.0.yaml': PAYMENTS,
  'storefront/images/shop-1.0.yaml': standalone('1.0', 'The first version of the shop.', BLUE),
  'storefront/images/shop-1.1.yaml': WITH_CHECKOUT,
  'storefront/images/shop-2.0.yaml': standalone('2.0', 'Version 2.0 has a new look.', NEW_LOOK),
  'storefront/images/shop-3.0.yaml': BROKEN,
};

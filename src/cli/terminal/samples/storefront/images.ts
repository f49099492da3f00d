// The image descriptions of the storefront.
import {
  ALARM,
  basket,
  BLOG_STYLE,
  BLUE,
  indented,
  inline,
  message,
  NEW_LOOK,
  PACKED_BAG,
  page,
  PRODUCTS,
  SPILLED_MUG,
  TEAPOT,
} from './pages.ts';

const heading = (version: string): string => `\${env:SHOP_NAME:-The Shop} ${version}`;

/** A route's `html` field. */
const html = (text: string): string => `    html: |\n${indented(text, 6)}`;

const header = (file: string, image: string, about: string): string => `# ${about}
# Run "docker push storefront/images/${file}.yaml" so that Pods can pull it.
image: registry.example.com/${image}
ports: [80]`;

// Lessons look for this text, including its full stop.
const OWN_BASKET = basket('<p>Basket: ${counter:basket}. <small>${query:note:-}</small></p>');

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
${html(page(`The Shop ${version}`, heading(version), inline(style), `${PRODUCTS}\n${OWN_BASKET}`))}
`;

const SERVER_ERROR = message(SPILLED_MUG, '<p><b>500 Internal Server Error</b> The products could not be loaded.</p>');

const BROKEN = `${header('shop-3.0', 'shop:3.0', 'Version 3.0 is broken. It starts, but every request fails, and so does a readiness probe.')}
routes:
  "*":
    status: 500
${html(page('Internal Server Error', heading('3.0'), inline(ALARM), SERVER_ERROR))}
`;

const linkedPage = (body: string): string =>
  html(page('The Shop 1.1', heading('1.1'), '<link rel="stylesheet" href="/style.css">', body));

const BACK = '<a href="/">Back to the shop</a>';
const SHARED_BASKET = basket('<p>Basket: ${counter:basket:-unavailable} </p><a href="/checkout">Check out</a>');

const failure = (log: string, apology: string): string => `failure:
      status: 503
      log: "${log}: \${error}"
${indented(linkedPage(message(SPILLED_MUG, `<p><b>${apology}</b></p>`, BACK)))}`;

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
${linkedPage(`${PRODUCTS}\n${SHARED_BASKET}`)}
  /checkout:
${linkedPage(message(PACKED_BAG, '<p><b>Ready to order</b> Basket: ${counter:basket}</p>', '<p><small>${call:payments}</small></p>', BACK))}
  /style.css:
    type: text/css
    text: |
${indented(BLUE, 6)}
`;

const PAYMENTS = `${header('payments-1.0', 'payments:1.0', 'The service that version 1.1 of the shop calls at checkout.')}
routes:
  /healthz: ok
  /pay: Payment approved by \${hostname}.
`;

const ARTICLE = message(
  TEAPOT,
  '<p><b>How to brew green tea</b> Let the water cool to 80 °C, and wait two minutes.</p>',
);

const BLOG = `${header('blog-1.0', 'blog:1.0', "The shop's blog.")}
routes:
  /:
${html(page('The Blog', 'The Blog', inline(BLOG_STYLE), ARTICLE))}
`;

export const imageFiles: Readonly<Record<string, string>> = {
  'storefront/images/blog-1.0.yaml': BLOG,
  'storefront/images/payments-1.0.yaml': PAYMENTS,
  'storefront/images/shop-1.0.yaml': standalone('1.0', 'The first version of the shop.', BLUE),
  'storefront/images/shop-1.1.yaml': WITH_CHECKOUT,
  'storefront/images/shop-2.0.yaml': standalone('2.0', 'Version 2.0 has a new look.', NEW_LOOK),
  'storefront/images/shop-3.0.yaml': BROKEN,
};

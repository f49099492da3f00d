import { escapeHtml } from '../../lib/html-text.ts';
import { LimitError } from '../../lib/limits.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command } from '../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { ask } from '../common/client.ts';
import {
  addressOf,
  GRPC_HEALTH,
  html,
  json,
  LostNeighbour,
  portFrom,
  serviceImage,
  webService,
  type ServiceSpec,
  type Visit,
} from './service.ts';
import { redis } from './stores.ts';

/** Google's microservices demo. A gRPC call is a request whose path names the method and whose body is JSON. */
const PRODUCTS = [
  ['OLJCESPC7Z', 'Sunglasses', 19.99],
  ['66VCHSJNUP', 'Tank Top', 18.99],
  ['1YMWWN1N4O', 'Watch', 109.99],
  ['L9ECAV7KIM', 'Loafers', 89.99],
  ['2ZYFJ3GM2N', 'Hairdryer', 24.99],
  ['0PUK6V6EV0', 'Candle Holder', 18.99],
  ['LS4PSXUNUM', 'Salt & Pepper Shakers', 18.49],
  ['9SIQT8TOJO', 'Bamboo Glass Jar', 5.49],
  ['6E92ZMYYFZ', 'Mug', 8.99],
] as const;

interface Product {
  readonly id: string;
  readonly name: string;
  readonly price: number;
}
interface Item {
  readonly id: string;
  readonly quantity: number;
}

const rpc = async <T>(
  visit: Visit,
  variable: string,
  address: string,
  method: string,
  data: unknown = {},
): Promise<T> =>
  JSON.parse(await visit.call(addressOf(visit, variable, address), `/hipstershop.${method}`, JSON.stringify(data)));

const products = (visit: Visit): Promise<readonly Product[]> =>
  rpc(visit, 'PRODUCT_CATALOG_SERVICE_ADDR', 'productcatalogservice:3550', 'ProductCatalogService/ListProducts');
const cartOf = (visit: Visit, user: string): Promise<readonly Item[]> =>
  rpc(visit, 'CART_SERVICE_ADDR', 'cartservice:7070', 'CartService/GetCart', { user });

/** A gRPC server: its methods and their answers. */
const grpc = (
  port: number,
  methods: Readonly<Record<string, (visit: Visit) => unknown>>,
  ready: string,
): ServiceSpec => ({
  port: portFrom('PORT', port),
  ready: (_, actual) => [ready.replace('PORT', String(actual))],
  routes: {
    ...GRPC_HEALTH,
    ...Object.fromEntries(
      Object.entries(methods).map(([method, run]) => [
        `/hipstershop.${method}`,
        async (visit) => json(await run(visit)),
      ]),
    ),
  },
});

const sessionOf = (visit: Visit): string =>
  /shop_session-id=([\w-]+)/.exec(visit.headers['cookie'] ?? '')?.[1] ?? visit.task.env.random.hex(16);

const frontend: ServiceSpec = {
  port: portFrom('PORT', 8080),
  ready: (_, port) => [`{"message":"starting server on :${port}","severity":"info"}`],
  failed: (reason) =>
    html(
      'Online Boutique',
      `<h1>Uh, oh!</h1>\n<p>Something has failed. Below are some details for debugging.</p>\n<pre>rpc error: code = Unavailable desc = connection error: ${reason}</pre>`,
      500,
    ),
  routes: {
    '/_healthz': 'ok',
    '/robots.txt': 'User-agent: *\nDisallow: /',
    '/': async (visit) => {
      const session = sessionOf(visit);
      const currencies = await rpc<readonly string[]>(
        visit,
        'CURRENCY_SERVICE_ADDR',
        'currencyservice:7000',
        'CurrencyService/GetSupportedCurrencies',
      );
      const [list, cart] = [await products(visit), await cartOf(visit, session)];
      // The page works without advertisements.
      const ad = await rpc<string>(visit, 'AD_SERVICE_ADDR', 'adservice:9555', 'AdService/GetAds').catch(
        (error: unknown) => {
          if (!(error instanceof LostNeighbour)) throw error;
          return '';
        },
      );
      const items = list.map(({ id, name, price }) => `<li><a href="/product/${id}">${name}</a> $${price}</li>`);
      const page = html(
        'Online Boutique',
        `<h1>Online Boutique</h1>\n<p>${currencies.join(' ')} | <a href="/cart">Cart (${cart.length})</a></p>\n<h3>Hot Products</h3>\n<ul>${items.join('\n')}</ul>\n<p>${ad}</p>`,
      );
      return { ...page, headers: { 'set-cookie': `shop_session-id=${session}` } };
    },
    '/product/': async (visit) => {
      const id = visit.path.slice('/product/'.length);
      const product = (await products(visit)).find((one) => one.id === id);
      if (product === undefined) return html('Online Boutique', '<p>could not retrieve product</p>', 500);
      const others = await rpc<readonly string[]>(
        visit,
        'RECOMMENDATION_SERVICE_ADDR',
        'recommendationservice:8080',
        'RecommendationService/ListRecommendations',
        { id },
      );
      return html(
        'Online Boutique',
        `<h2>${product.name}</h2>\n<p>$${product.price}</p>\n<form method="post" action="/cart"><button name="product_id" value="${product.id}">Add To Cart</button></form>\n<p>You May Also Like: ${others.join(', ')}</p>`,
      );
    },
    '/cart': async (visit) => {
      const user = sessionOf(visit);
      if (visit.method === 'POST')
        await rpc(visit, 'CART_SERVICE_ADDR', 'cartservice:7070', 'CartService/AddItem', {
          user,
          id: visit.value('product_id'),
          quantity: Number(visit.value('quantity') || 1),
        });
      const cart = await cartOf(visit, user);
      const cost = await rpc<number>(
        visit,
        'SHIPPING_SERVICE_ADDR',
        'shippingservice:50051',
        'ShippingService/GetQuote',
        { items: cart.length },
      );
      return html(
        'Online Boutique',
        `<h3>Cart (${cart.length})</h3>\n<ul>${cart.map(({ id, quantity }) => `<li>${quantity} × ${escapeHtml(id)}</li>`).join('')}</ul>\n<p>Shipping: $${cost}</p>\n<form method="post" action="/cart/checkout"><button>Place Order</button> <a href="/">Continue Shopping</a></form>`,
      );
    },
    '/cart/checkout': async (visit) => {
      const order = await rpc<string>(
        visit,
        'CHECKOUT_SERVICE_ADDR',
        'checkoutservice:5050',
        'CheckoutService/PlaceOrder',
        { user: sessionOf(visit) },
      );
      return html('Online Boutique', `<h3>Your order is complete!</h3>\n<p>Order #${order}</p>`);
    },
  },
};

const checkout = grpc(
  5050,
  {
    'CheckoutService/PlaceOrder': async (visit) => {
      const { user }: { user: string } = JSON.parse(visit.body);
      const [cart, list] = [await cartOf(visit, user), await products(visit)];
      const total = cart.reduce(
        (sum, { id, quantity }) => sum + (list.find((one) => one.id === id)?.price ?? 0) * quantity,
        0,
      );
      await rpc(visit, 'PAYMENT_SERVICE_ADDR', 'paymentservice:50051', 'PaymentService/Charge', { total });
      await rpc(visit, 'SHIPPING_SERVICE_ADDR', 'shippingservice:50051', 'ShippingService/ShipOrder');
      await rpc(visit, 'CART_SERVICE_ADDR', 'cartservice:7070', 'CartService/EmptyCart', { user });
      const order = visit.task.env.random.hex(32);
      await rpc(visit, 'EMAIL_SERVICE_ADDR', 'emailservice:5000', 'EmailService/SendOrderConfirmation', { order });
      return order;
    },
  },
  '{"message":"starting to listen on tcp: \\"[::]:PORT\\"","severity":"info"}',
);

/** Carts live in Redis, or in memory without an address. */
const cart: Command = (task) => {
  const memory = new Map<string, string>();
  const address = task.vars.get('REDIS_ADDR') ?? '';
  const read = async (user: string): Promise<readonly Item[]> => {
    const text = address === '' ? memory.get(user) : await redis(task, address, ['GET', user]);
    return typeof text === 'string' && text !== '' ? JSON.parse(text) : [];
  };
  const write = async (user: string, items: readonly Item[]): Promise<void> => {
    if (address === '') memory.set(user, JSON.stringify(items));
    else await redis(task, address, ['SET', user, JSON.stringify(items)]);
  };
  const spec = grpc(
    7070,
    {
      'CartService/AddItem': async ({ body }) => {
        const { user, ...item }: Item & { user: string } = JSON.parse(body);
        await write(user, [...(await read(user)), item]);
        return {};
      },
      'CartService/EmptyCart': async ({ body }) => write(JSON.parse(body).user, []).then(() => ({})),
      'CartService/GetCart': ({ body }) => read(JSON.parse(body).user),
    },
    'Now listening on: http://[::]:PORT',
  );
  return webService(spec)(task);
};

const MAX_USERS = 10_000;

/** Visitors who click on something every few seconds. */
const loadGenerator: Command = async (task) => {
  const [host = '', port = '80'] = (task.vars.get('FRONTEND_ADDR') ?? '').split(':');
  const { random } = task.env;
  const visitor = async (): Promise<void> => {
    const cookie = `shop_session-id=${random.hex(16)}`;
    for (;;) {
      const id = PRODUCTS[random.below(PRODUCTS.length)]?.[0] ?? '';
      const [method, path, body] = [
        ['GET', '/', ''],
        ['GET', `/product/${id}`, ''],
        ['POST', '/cart', `product_id=${id}&quantity=1`],
        ['GET', '/cart', ''],
        ['POST', '/cart/checkout', 'email=someone@example.com'],
      ][random.below(5)] ?? ['GET', '/', ''];
      const answer = await ask(task, host, port, {
        method: method ?? '',
        path: path ?? '',
        body: body ?? '',
        headers: { cookie },
      });
      const problem = 'failure' in answer ? answer.text : answer.status >= 400 ? String(answer.status) : undefined;
      if (problem !== undefined) await task.print(`${method} ${path}: ${problem}\n`);
      await task.sleep(SECOND + random.below(9 * SECOND));
    }
  };
  const users = task.vars.get('USERS') ?? '10';
  if (Number(users) > MAX_USERS) throw new LimitError(`${MAX_USERS} users`);
  await task.print(`Starting Locust 2.41.6\nSpawning ${users} users\n`);
  for (let others = Number(users) - 1; others > 0; others--) task.env.spawn(visitor);
  await visitor();
  return 0;
};

export const services: Readonly<Record<string, ImageContent>> = {
  adservice: serviceImage('/app/build/install/hipstershop/bin/AdService', {
    ...grpc(
      9555,
      { 'AdService/GetAds': () => 'Hairdryer for sale. 50% off.' },
      'Ad service started, listening on PORT',
    ),
    startup: 2 * SECOND,
  }),
  cartservice: serviceImage('/app/cartservice', cart),
  checkoutservice: serviceImage('/src/checkoutservice', checkout),
  currencyservice: serviceImage(
    'node',
    grpc(
      7000,
      { 'CurrencyService/GetSupportedCurrencies': () => ['USD', 'EUR', 'CAD', 'JPY', 'GBP', 'TRY'] },
      'CurrencyService gRPC server started on port PORT',
    ),
  ),
  emailservice: serviceImage(
    'python',
    grpc(8080, { 'EmailService/SendOrderConfirmation': () => ({}) }, 'listening on port: PORT'),
  ),
  frontend: serviceImage('/src/server', frontend),
  loadgenerator: serviceImage('locust', loadGenerator, BUSYBOX_COMMANDS),
  paymentservice: serviceImage(
    'node',
    grpc(
      50051,
      { 'PaymentService/Charge': ({ task }) => ({ transaction: task.env.random.hex(32) }) },
      'PaymentService gRPC server started on port PORT',
    ),
  ),
  productcatalogservice: serviceImage(
    '/src/server',
    grpc(
      3550,
      {
        'ProductCatalogService/ListProducts': () => PRODUCTS.map(([id, name, price]): Product => ({ id, name, price })),
      },
      'starting grpc server at :PORT',
    ),
  ),
  recommendationservice: serviceImage(
    'python',
    grpc(
      8080,
      {
        'RecommendationService/ListRecommendations': async (visit) => {
          const { id }: { id: string } = JSON.parse(visit.body);
          return (await products(visit))
            .filter((one) => one.id !== id)
            .slice(0, 4)
            .map((one) => one.name);
        },
      },
      'listening on port: PORT',
    ),
  ),
  shippingservice: serviceImage(
    '/src/shippingservice',
    grpc(
      50051,
      {
        'ShippingService/GetQuote': ({ body }) => (JSON.parse(body).items === 0 ? 0 : 8.99),
        'ShippingService/ShipOrder': ({ task }) => ({ tracking: task.env.random.hex(16) }),
      },
      'Shipping Service listening on port :PORT',
    ),
  ),
};

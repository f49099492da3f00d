import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { html, json, LostNeighbour, serviceImage, type ServiceSpec, type Visit } from './service.ts';

/** Istio's sample: a page about a book that asks three services. */
const PORT = 9080;

/** `details` or `details:9080`, as the variables of the real services name them. */
const neighbour = ({ task }: Visit, name: string): string => {
  const host = task.vars.get(`${name.toUpperCase()}_HOSTNAME`) ?? name;
  return `${host}:${task.vars.get(`${name.toUpperCase()}_SERVICE_PORT`) ?? PORT}`;
};

async function section(visit: Visit, title: string, name: string): Promise<string> {
  try {
    const data: unknown = JSON.parse(await visit.call(neighbour(visit, name), `/${name}/0`));
    return `<h4>Book ${title}</h4>\n<pre>${JSON.stringify(data, undefined, 2)}</pre>`;
  } catch (error) {
    if (!(error instanceof LostNeighbour)) throw error;
    return `<h4>Error fetching product ${name}!</h4>\n<p>Sorry, product ${name} are currently unavailable for this book.</p>`;
  }
}

const productpage: ServiceSpec = {
  port: PORT,
  startup: SECOND,
  ready: () => ['INFO:root:start at port 9080'],
  routes: {
    '/': () =>
      html(
        'Simple Bookstore App',
        '<h3>Hello! This is a simple bookstore application.</h3>\n<a href="/productpage">Book</a>',
      ),
    '/health': 'Product page is healthy',
    '/productpage': async (visit) => {
      const parts = [await section(visit, 'Details', 'details'), await section(visit, 'Reviews', 'reviews')];
      return html('Simple Bookstore App', `<h3>The Comedy of Errors</h3>\n${parts.join('\n')}`);
    },
    '/api/v1/products': () => json([{ id: 0, title: 'The Comedy of Errors' }]),
  },
};

const details: ServiceSpec = {
  port: PORT,
  startup: SECOND / 2,
  routes: {
    '/health': () => json({ status: 'Details is healthy' }),
    '/details/': () =>
      json({
        id: 0,
        author: 'William Shakespeare',
        year: 1595,
        type: 'paperback',
        pages: 200,
        publisher: 'PublisherA',
        language: 'English',
        'ISBN-10': '1234567890',
        'ISBN-13': '123-1234567890',
      }),
  },
};

const ratings: ServiceSpec = {
  port: PORT,
  ready: () => [`Server listening on: http://0.0.0.0:${PORT}`],
  routes: {
    '/health': () => json({ status: 'Ratings is healthy' }),
    '/ratings/': () => json({ id: 0, ratings: { Reviewer1: 5, Reviewer2: 4 } }),
  },
};

/** Version 1 shows no ratings. The others show stars of their colour. */
const reviews = (colour?: string): ServiceSpec => ({
  port: PORT,
  startup: 3 * SECOND,
  ready: () => ['[AUDIT   ] CWWKF0011I: The defaultServer server is ready to run a smarter planet.'],
  routes: {
    '/health': () => json({ status: 'Reviews is healthy' }),
    '/reviews/': async (visit) => {
      const ratingOf = await starsFrom(visit, colour);
      const review = (reviewer: string, text: string): object => ({ reviewer, text, ...ratingOf(reviewer) });
      return json({
        id: '0',
        podname: visit.task.context.hostname,
        clustername: 'null',
        reviews: [review('Reviewer1', 'Very funny!'), review('Reviewer2', 'Good fun, but a little shallow.')],
      });
    },
  },
});

async function starsFrom(visit: Visit, color: string | undefined): Promise<(reviewer: string) => object> {
  if (color === undefined) return () => ({});
  try {
    const answer: { ratings: Record<string, number> } = JSON.parse(
      await visit.call(neighbour(visit, 'ratings'), '/ratings/0'),
    );
    return (reviewer) => ({ rating: { stars: answer.ratings[reviewer] ?? 0, color } });
  } catch (error) {
    if (!(error instanceof LostNeighbour)) throw error;
    return () => ({ rating: { error: 'Ratings service is currently unavailable' } });
  }
}

export const services: Readonly<Record<string, ImageContent>> = {
  'details-v1': serviceImage('ruby', details, DEBIAN_COMMANDS),
  'productpage-v1': serviceImage('python', productpage, DEBIAN_COMMANDS),
  'ratings-v1': serviceImage('node', ratings, DEBIAN_COMMANDS),
  'ratings-v2': serviceImage('node', ratings, DEBIAN_COMMANDS),
  'reviews-v1': serviceImage('/opt/ibm/wlp/bin/server', reviews(), DEBIAN_COMMANDS),
  'reviews-v2': serviceImage('/opt/ibm/wlp/bin/server', reviews('black'), DEBIAN_COMMANDS),
  'reviews-v3': serviceImage('/opt/ibm/wlp/bin/server', reviews('red'), DEBIAN_COMMANDS),
};

// Calico's demo of network policies: each star reports which others it reaches, and the collector shows them all.
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Task } from '../../unix/task.ts';
import { ask, reach } from '../common/client.ts';
import { flag } from '../common/server.ts';
import { html, json, serviceImage, type ServiceSpec } from './service.ts';

const STARS = ['client.client:9000', 'frontend.stars:80', 'backend.stars:6379'];
const nameOf = (address: string): string => address.split('.')[0] ?? '';
const split = (address: string): readonly [string, string] => {
  const [host = '', port = '80'] = address.split(':');
  return [host, port];
};

async function reached(task: Task, addresses: readonly string[]): Promise<readonly string[]> {
  const found: string[] = [];
  for (const address of addresses)
    if ((await reach(task, ...split(address), SECOND)) === undefined) found.push(nameOf(address));
  return found;
}

/** `probe --http-port=6379 --urls=http://frontend.stars:80/status,…` */
const probe: ServiceSpec = {
  port: (task) => Number(flag(task, 'http-port', '9000')),
  routes: {
    '/status': async ({ task }) => {
      const urls = flag(task, 'urls', '').split(',');
      return json({
        reached: await reached(
          task,
          urls.map((url) => url.replace(/^http:\/\/|\/.*$/g, '')),
        ),
      });
    },
  },
};

/** Stars that the collector does not reach are missing. */
const collector: ServiceSpec = {
  port: 9001,
  routes: {
    '/': async ({ task }) => {
      let rows = '';
      for (const star of STARS) {
        const answer = await ask(task, ...split(star), { method: 'GET', path: '/status' }, 5 * SECOND);
        if ('failure' in answer || answer.status !== 200) continue;
        const { reached: others } = JSON.parse(answer.body) as { readonly reached: readonly string[] };
        rows += `<p>${nameOf(star)} → ${others.filter((other) => other !== nameOf(star)).join(', ') || 'nobody'}</p>\n`;
      }
      return html('Management UI', rows.trimEnd());
    },
  },
};

export const services: Readonly<Record<string, ImageContent>> = {
  collect: serviceImage('collect', collector),
  probe: serviceImage('probe', probe),
};

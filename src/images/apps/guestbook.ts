import { escapeHtml } from '../../lib/html-text.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { resolveHost } from '../../unix/commands/find-host.ts';
import type { Task } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import {
  html,
  isFromBrowser,
  json,
  redirect,
  serviceImage,
  type Page,
  type ServiceSpec,
  type Visit,
} from './service.ts';
import { redis } from './stores.ts';

/** Version 4 and 5 of the page name Redis differently, and manifests combine them freely. */
function hostOf(task: Task, role: 'leader' | 'follower'): string {
  const old = role === 'leader' ? 'redis-master' : 'redis-slave';
  const names = [`redis-${role}`, old];
  if (task.vars.get('GET_HOSTS_FROM') === 'env')
    return (
      names.map((name) => task.vars.get(`${name.toUpperCase().replace('-', '_')}_SERVICE_HOST`)).find(Boolean) ?? ''
    );
  return names.find((name) => resolveHost(task, name) !== undefined) ?? names[0] ?? '';
}

/** The real page's script keeps the messages in one key, separated by commas. Here a form does the same. */
async function messagesPage({ task, method, value }: Visit): Promise<Page> {
  const stored = await redis(task, hostOf(task, 'follower'), ['GET', 'messages']);
  const messages = typeof stored === 'string' ? stored.split(',').filter(Boolean) : [];
  if (method === 'POST') {
    await redis(task, hostOf(task, 'leader'), ['SET', 'messages', [...messages, value('message')].join(',')]);
    return redirect('/');
  }
  return html(
    'Guestbook',
    `<h2>Guestbook</h2>
<form method="post"><input name="message" placeholder="Messages" required> <button>Submit</button></form>
${messages.map((message) => `<p>${escapeHtml(message)}</p>\n`).join('')}<p><small>Kubarium's model of this page uses a form instead of scripts.</small></p>`,
  );
}

const frontend: ServiceSpec = {
  port: 80,
  ready: () => [
    '[mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.59 (Debian) PHP/8.2 configured -- resuming normal operations',
  ],
  failed: (reason) =>
    html('Error', `<b>Fatal error</b>: Uncaught Predis\\Connection\\ConnectionException: ${reason}`, 500),
  routes: {
    // Only a browser would run the page's script, so other clients get the page even while Redis is down.
    '/': (visit) =>
      isFromBrowser(visit)
        ? messagesPage(visit)
        : html('Guestbook', '<h2>Guestbook</h2>\n<input placeholder="Messages">\n<button>Submit</button>'),
    '/guestbook.php': async (visit) => {
      const key = visit.value('key');
      if (visit.value('cmd') === 'set') {
        await redis(visit.task, hostOf(visit.task, 'leader'), ['SET', key, visit.value('value')]);
        return json({ message: 'Updated' });
      }
      return json({ data: await redis(visit.task, hostOf(visit.task, 'follower'), ['GET', key]) });
    },
  },
};

export const services: Readonly<Record<string, ImageContent>> = {
  frontend: serviceImage('apache2-foreground', frontend, DEBIAN_COMMANDS),
};

import type { ImageContent } from '../../oci/catalogue.ts';
import { resolveHost } from '../../unix/commands/find-host.ts';
import type { Task } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { html, json, serviceImage, type ServiceSpec } from './service.ts';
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

const frontend: ServiceSpec = {
  port: 80,
  ready: () => [
    '[mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.59 (Debian) PHP/8.2 configured -- resuming normal operations',
  ],
  failed: (reason) =>
    html('Error', `<b>Fatal error</b>: Uncaught Predis\\Connection\\ConnectionException: ${reason}`, 500),
  routes: {
    '/': () => html('Guestbook', '<h2>Guestbook</h2>\n<input placeholder="Messages">\n<button>Submit</button>'),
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

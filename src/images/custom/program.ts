import { parseDuration } from '../../lib/duration.ts';
import { parseUrl } from '../../lib/url.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { CURL_COMMANDS } from '../../unix/commands/network.ts';
import type { Command, Task } from '../../unix/task.ts';
import { LostNeighbour, webService, type ServiceSpec, type Visit } from '../apps/service.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { DEFINITION_FILE, type CustomImage } from '../../oci/custom-image.ts';
import { routedAnswer } from './routes.ts';

/** Asks the other services, then answers with the path's text or the last answer. */
export async function describedAnswer(
  { responses, calls }: Pick<CustomImage, 'responses' | 'calls'>,
  visit: Visit,
): Promise<string | { status: number; text: string }> {
  let last: string | undefined;
  for (const target of calls[visit.path] ?? []) {
    const url = parseUrl(target);
    if (url === undefined) throw new LostNeighbour(`invalid URL "${target}"`);
    last = await visit.call(`${url.host}:${url.port}`, url.path);
  }
  const text = responses[visit.path] ?? last ?? responses['*'];
  return text ?? { status: 404, text: '404 page not found\n' };
}

export async function serveAsDescribed(
  task: Task,
  image: CustomImage,
  spec: Pick<ServiceSpec, 'routes' | 'log'>,
): Promise<number> {
  const { sigterm } = image;
  await task.sleep(parseDuration(image.startup));
  const serve = (port: number): Command =>
    webService({
      port,
      anyScheme: true,
      ready: () => [`Listening on port ${port}`],
      failed: (reason) => ({ status: 502, text: `${reason}\n` }),
      ...(sigterm !== undefined && {
        goodbye: () => (sigterm === 'ignore' ? task.env.deferred<void>().promise : task.sleep(parseDuration(sigterm))),
      }),
      ...spec,
    });
  const [first = 80, ...others] = image.ports;
  for (const port of others)
    task.env.spawn(async () => {
      await serve(port)(task);
    });
  return serve(first)(task);
}

const app: Command = async (task) => {
  const image: CustomImage = JSON.parse(task.fs.read(DEFINITION_FILE));
  return serveAsDescribed(task, image, {
    routes: { '*': (visit) => routedAnswer(image, visit) ?? describedAnswer(image, visit) },
    log: ({ method, path }, status) => `${method} ${path} ${status}`,
  });
};

export const content: ImageContent = { commands: { ...BUSYBOX_COMMANDS, ...CURL_COMMANDS, '/app': app } };

// The watch of `kubarium:client`. The host keeps the connection, and sends the next change after the handler has ended.
import type { ChangeType, WatchEvent } from '../../protocol-kube.ts';
import { console } from '../console.ts';
import { Handle } from '../host.ts';
import { host, KubernetesError, selectionOf, type KubeObject, type Options } from './requests.ts';

type Handler = (type: ChangeType, object: KubeObject) => unknown;

export function watch(kind: string, second: Options | Handler, third?: Handler): { stop(): void } {
  const [options, handler] = typeof second === 'function' ? [{}, second] : [second, third];
  if (typeof handler !== 'function') throw new TypeError('watch needs a handler: watch(kind, (type, object) => …)');
  const selection = selectionOf(kind, options);
  const handle: Handle<WatchEvent> = new Handle((event) => {
    if (event.type === 'failure') console.error(`The watch of ${kind} failed, and tries again: ${event.message}`);
    else void run(handler, handle.id, event.type, JSON.parse(event.object));
  });
  const stop = (): void => {
    handle.close();
    host.kubeStop(handle.id);
  };
  try {
    host.kubeWatch(handle.id, selection);
  } catch (error) {
    stop();
    throw error;
  }
  return { stop };
}

async function run(handler: Handler, handle: number, type: ChangeType, object: KubeObject): Promise<void> {
  const subject = `${object.kind} ${object.metadata.name}`;
  try {
    await handler(type, object);
  } catch (error) {
    const seconds = host.kubeDone(handle, true);
    const again = seconds === 0 ? '' : `, and runs again in ${seconds} s`;
    return console.error(
      '%s',
      `The handler for ${subject} failed${again}:`,
      error instanceof KubernetesError ? error.message : error,
    );
  }
  host.kubeDone(handle, false);
}

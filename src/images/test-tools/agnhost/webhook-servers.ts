// The two webhooks of upstream's tests. Models test/images/agnhost/webhook and crd-conversion-webhook.
import { quote } from '../../../api/status.ts';
import { logText } from '../../../client/klog.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { flag, serveUntilStopped } from '../../common/server.ts';
import { answerReview, loadKeyPair, type Reviewer } from '../../common/webhook-server.ts';
import { reply } from './servers.ts';
import { admissionPaths } from './webhook-paths.ts';

/** The exit code of klog.Fatal. */
const FATAL = 255;
const [V1, V2] = ['stable.example.com/v1', 'stable.example.com/v2'];

export const webhook: Command = (task) => serve(task, 'AdmissionReview', admissionPaths(task));

export const crdConversionWebhook: Command = (task) => serve(task, 'ConversionReview', { '/crdconvert': convertAll });

async function serve(task: Task, kind: string, paths: Readonly<Record<string, Reviewer<never>>>): Promise<number> {
  const credentials = loadKeyPair(task, flag(task, 'tls-cert-file', ''), flag(task, 'tls-private-key-file', ''));
  if (typeof credentials === 'string') {
    logText(task.env, 'F', 'config.go:34', credentials);
    return FATAL;
  }
  return serveUntilStopped(
    task,
    Number(flag(task, 'port', '443')),
    (exchange) => {
      const [path = ''] = exchange.request.path.split('?');
      const review = Object.hasOwn(paths, path) ? paths[path] : undefined;
      if (review !== undefined) answerReview(task, exchange, kind, review);
      else if (path === '/readyz') reply(task, exchange, 'ok');
      else reply(task, exchange, '404 page not found\n', 404);
    },
    undefined,
    { credentials },
  );
}

interface Convertible {
  readonly apiVersion: string;
  readonly hostPort?: string;
  readonly host?: string;
  readonly port?: string;
}

function convertAll(request: { readonly desiredAPIVersion: string; readonly objects: readonly Convertible[] }): object {
  const convertedObjects = request.objects.map((object) => convert(object, request.desiredAPIVersion));
  const message = convertedObjects.find((result) => typeof result === 'string');
  return message === undefined
    ? { convertedObjects, result: { metadata: {}, status: 'Success' } }
    : { result: { metadata: {}, status: 'Failure', message } };
}

/** v1 has `hostPort`, and v2 has `host` and `port`. A text says why the conversion fails. */
function convert(object: Convertible, apiVersion: string): Convertible | string {
  if (object.apiVersion === apiVersion)
    return `conversion from a version to itself should not call the webhook: ${apiVersion}`;
  const unknown = [object.apiVersion, apiVersion].find((version) => version !== V1 && version !== V2);
  if (unknown !== undefined) return `unexpected conversion version ${quote(unknown)}`;
  if (apiVersion === V1) {
    const { host, port, ...rest } = object;
    return {
      ...rest,
      apiVersion,
      ...((host ?? port) === undefined ? {} : { hostPort: `${host ?? ''}:${port ?? ''}` }),
    };
  }
  const { hostPort, ...rest } = object;
  if (hostPort === undefined) return { ...rest, apiVersion };
  const [host = '', port, ...more] = hostPort.split(':');
  if (port === undefined || more.length > 0) return `invalid hostPort value \`${hostPort}\``;
  return { ...rest, apiVersion, host, port };
}

// Models cmd/kubeadm/app/cmd/token.go.
import { BOOTSTRAP_TOKEN, bootstrapTokenIn } from '../../api/bootstrap-token.ts';
import { encodeBase64 } from '../../lib/base64.ts';
import type { Secret } from '../../api/types.gen.ts';
import { connectionIn } from '../../client/kube-config.ts';
import { Secrets } from '../../client/resources.ts';
import { utf8Bytes } from '../../lib/fnv.ts';
import { formatTime } from '../../lib/time.ts';
import type { Random } from '../../sim/env.ts';
import { Tabwriter } from '../../cli/text/tabwriter.ts';
import { adminConfig, asAdmin, durationOf, KubeadmError, type Call, type KubeadmCommand } from './call.ts';
import { publicKeyPin } from './discovery.ts';
import { shortDuration } from './short-duration.ts';

const ID = '[a-z0-9]{6}';
const TOKEN = new RegExp(`^(${ID})\\.([a-z0-9]{16})$`);
const PATTERNS = ['\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z', '\\A([a-z0-9]{6})\\z'].map((text) => JSON.stringify(text));
const GROUP = 'system:bootstrappers:kubeadm:default-node-token';
const USAGES = ['signing', 'authentication'];

export const TOKEN_COMMANDS: readonly KubeadmCommand[] = [
  { name: 'token create', about: 'Create bootstrap tokens on the server', run: create },
  { name: 'token delete', about: 'Delete bootstrap tokens on the server', run: remove },
  {
    name: 'token generate',
    about: 'Generate and print a bootstrap token, but do not create it on the server',
    run: ({ task }) => task.print(`${generate(task.env.choices.stream('token'))}\n`),
  },
  { name: 'token list', about: 'List bootstrap tokens on the server', run: list },
];

function generate(random: Random): string {
  const letters = 'abcdefghijklmnopqrstuvwxyz0123456789';
  const word = (length: number): string =>
    Array.from({ length }, () => letters.charAt(random.below(letters.length))).join('');
  return `${word(6)}.${word(16)}`;
}

async function create(call: Call): Promise<void> {
  const { task, flags, args } = call;
  const [token = generate(task.env.choices.stream('token'))] = args;
  const [, id, secret] = TOKEN.exec(token) ?? [];
  if (id === undefined || secret === undefined)
    throw new KubeadmError(`the bootstrap token ${JSON.stringify(token)} was not of the form ${PATTERNS[0] ?? ''}`);
  const ttl = durationOf(call, 'ttl', '24h');
  const usages = flags.get('usages') === undefined ? USAGES : flags.list('usages');
  const wrong = usages.find((usage) => !USAGES.includes(usage));
  if (wrong !== undefined)
    throw new KubeadmError(`invalid bootstrap token usage string: ${wrong}, valid usage options: ${USAGES.join(',')}`);
  const description = flags.get('description') ?? '';
  const data = {
    'token-id': id,
    'token-secret': secret,
    ...(description === '' ? {} : { description }),
    ...(ttl === 0 ? {} : { expiration: formatTime(task.env.now() + ttl) }),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
    'auth-extra-groups': flags.get('groups') ?? GROUP,
  };
  const object: Secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
    type: BOOTSTRAP_TOKEN,
    data: Object.fromEntries(Object.entries(data).map(([name, text]) => [name, encodeBase64(utf8Bytes(text))])),
  };
  await asAdmin(call, (client) => task.wait(client.create(Secrets, object)));
  await task.print(flags.bool('print-join-command', false) ? joinCommand(call, token) : `${token}\n`);
}

/** As upstream's template, it leaves a blank after each pin. */
function joinCommand(call: Call, token: string): string {
  const { server, tls } = connectionIn(call.task.env.disk, adminConfig(call));
  const pin = publicKeyPin(tls.authorities ?? '');
  return `kubeadm join ${server} --token ${token} --discovery-token-ca-cert-hash ${pin} \n`;
}

async function remove(call: Call): Promise<void> {
  const { task, args } = call;
  if (args.length === 0)
    throw new KubeadmError(`missing argument; 'token delete' is missing token of form ${PATTERNS.join(' or ')}`);
  await asAdmin(call, async (client) => {
    for (const word of args) {
      const [id] = new RegExp(`^${ID}$`).exec(word) ?? TOKEN.exec(word)?.slice(1) ?? [];
      if (id === undefined) throw new KubeadmError(`given token didn't match pattern ${PATTERNS.join(' or ')}`);
      await task.wait(client.delete(Secrets, `bootstrap-token-${id}`, 'kube-system'));
      await task.print(`bootstrap token "${id}" deleted\n`);
    }
  });
}

async function list(call: Call): Promise<void> {
  const { task } = call;
  const options = { namespace: 'kube-system', fieldSelector: `type=${BOOTSTRAP_TOKEN}` };
  const { items } = await asAdmin(call, (client) => task.wait(client.list(Secrets, options)));
  const words = (all: readonly string[]): string => (all.length === 0 ? '<none>' : all.join(','));
  const rows = items
    .map(bootstrapTokenIn)
    .map(({ id, secret, description, expires, usages, groups }) => [
      `${id}.${secret}`,
      expires === undefined ? '<forever>' : shortDuration(expires - task.env.now()),
      expires === undefined ? '<never>' : formatTime(expires),
      words(usages),
      description === '' ? '<none>' : description,
      words(groups),
    ]);
  if (rows.length === 0) return;
  let text = '';
  const writer = new Tabwriter((part) => void (text += part), { minWidth: 10, padding: 3 });
  for (const row of [['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'], ...rows])
    writer.write(`${row.join('\t')}\n`);
  writer.flush();
  await task.print(text);
}

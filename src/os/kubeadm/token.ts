// Models cmd/kubeadm/app/cmd/token.go.
import { BOOTSTRAP_TOKEN, bootstrapTokenIn } from '../../api/bootstrap-token.ts';
import { connectionIn } from '../../client/kube-config.ts';
import { Secrets } from '../../client/resources.ts';
import { generateToken, TOKEN_DEFAULTS, tokenSecret } from '../../kubeadm/objects.ts';
import { formatTime } from '../../lib/time.ts';
import { Tabwriter } from '../../cli/text/tabwriter.ts';
import { unless } from './api.ts';
import { adminConfig, asAdmin, durationOf, KubeadmError, wrap, type Call, type KubeadmCommand } from './call.ts';
import { publicKeyPin } from './discovery.ts';
import { shortHumanDuration } from '../../lib/duration.ts';

const ID = '[a-z0-9]{6}';
const TOKEN = new RegExp(`^(${ID})\\.([a-z0-9]{16})$`);
const PATTERNS = ['\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z', '\\A([a-z0-9]{6})\\z'].map((text) => JSON.stringify(text));
const GROUP = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;
const USAGES = TOKEN_DEFAULTS.usages;

export const TOKEN_COMMANDS: readonly KubeadmCommand[] = [
  { name: 'token create', about: 'Create bootstrap tokens on the server', run: create },
  { name: 'token delete', about: 'Delete bootstrap tokens on the server', run: remove },
  {
    name: 'token generate',
    about: 'Generate and print a bootstrap token, but do not create it on the server',
    run: ({ task }) => task.print(`${generateToken(task.env.choices.stream('token'))}\n`),
  },
  { name: 'token list', about: 'List bootstrap tokens on the server', run: list },
];

async function create(call: Call): Promise<void> {
  const { task, flags, args } = call;
  const [token = generateToken(task.env.choices.stream('token'))] = args;
  const [, id, secret] = TOKEN.exec(token) ?? [];
  if (id === undefined || secret === undefined)
    throw new KubeadmError(`the bootstrap token ${JSON.stringify(token)} was not of the form ${PATTERNS[0] ?? ''}`);
  const ttl = durationOf(call, 'ttl', '24h');
  const usages = flags.get('usages') === undefined ? USAGES : flags.list('usages');
  const wrong = usages.find((usage) => !USAGES.includes(usage));
  if (wrong !== undefined)
    throw new KubeadmError(`invalid bootstrap token usage string: ${wrong}, valid usage options: ${USAGES.join(',')}`);
  const groups = flags.get('groups') === undefined ? TOKEN_DEFAULTS.groups : flags.list('groups');
  const foreign = groups.find((group) => !GROUP.test(group));
  if (foreign !== undefined)
    throw new KubeadmError(`bootstrap group "${foreign}" is invalid (must match ${GROUP.source})`);
  const expires = ttl > 0 ? task.env.now() + ttl : undefined;
  const object = tokenSecret({ token, description: flags.get('description'), expires, usages, groups });
  const created = await asAdmin(call, (client) =>
    wrap(`failed to create or update bootstrap token with name bootstrap-token-${id}: unable to create Secret`, () =>
      task.wait(unless('AlreadyExists', client.create(Secrets, object))),
    ),
  );
  if (created === undefined) throw new KubeadmError(`a token with id "${id}" already exists`);
  if (flags.bool('print-join-command', false)) return task.print(joinCommand(call, token));
  if (flags.get('certificate-key')) throw new KubeadmError('cannot use --certificate-key without --print-join-command');
  await task.print(`${token}\n`);
}

/** As upstream's template, it leaves a blank after each pin. */
function joinCommand(call: Call, token: string): string {
  const { server, tls } = connectionIn(call.task.env.disk, adminConfig(call));
  const pin = publicKeyPin(tls.authorities ?? '');
  const key = call.flags.get('certificate-key');
  const controlPlane = key ? `--control-plane --certificate-key ${key}` : '';
  return `kubeadm join ${server} --token ${token} --discovery-token-ca-cert-hash ${pin} ${controlPlane}\n`;
}

async function remove(call: Call): Promise<void> {
  const { task, args } = call;
  if (args.length === 0)
    throw new KubeadmError(`missing argument; 'token delete' is missing token of form ${PATTERNS.join(' or ')}`);
  await asAdmin(call, async (client) => {
    for (const word of args) {
      const [id] = new RegExp(`^${ID}$`).exec(word) ?? TOKEN.exec(word)?.slice(1) ?? [];
      if (id === undefined) throw new KubeadmError(`given token didn't match pattern ${PATTERNS.join(' or ')}`);
      await wrap(`failed to delete bootstrap token "${id}"`, () =>
        task.wait(client.delete(Secrets, `bootstrap-token-${id}`, 'kube-system')),
      );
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
      expires === undefined ? '<forever>' : shortHumanDuration(expires - task.env.now()),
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

// The command's own request: from the client to the API server and etcd, and the answer.
import { deepEqual } from '../lib/json.ts';
import type { AdmissionNote } from '../sim/trace.ts';
import type { CommandChain, Packet, Write } from '../observe/model/command-chains.ts';
import { parseObject, partsOfKey } from '../observe/store/stored.ts';
import { hostOf } from '../observe/model/world.ts';
import { listed } from '../observe/selectors/words.ts';
import { isRefusal, judgeOf } from './admission-text.ts';
import { changeText } from '../observe/selectors/change-text.ts';
import { objectText, type FollowStep } from '../observe/model/follow-step.ts';

/** The packets of one request to the API server. */
interface Exchange {
  readonly sent: Packet;
  /** The packet that reached the API server. A load balancer may have forwarded it. */
  readonly arrived: Packet | undefined;
  readonly toEtcd: Packet | undefined;
  readonly answer: Packet | undefined;
}

const BALANCER = 'balancer';
const DISCOVERY = /^GET \/(api(\/v1)?|apis(\/[^/?]+){0,2}|openapi\/.*)(\?|$)/;
const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'jobs', 'pods'];
/** The API server writes these for itself while it handles a request. */
export const BOOKKEEPING = ['ipaddresses', 'ranges', 'resourcequotas'];

const textOf = (packet: Packet | undefined): string => packet?.label?.text ?? '';
const isRead = (packet: Packet): boolean => textOf(packet).startsWith('GET ');

export function requestSteps(command: CommandChain): FollowStep[] {
  const own = command.writes.filter(({ cause }) => cause === command.id);
  const writes = own.filter(({ key }) => !BOOKKEEPING.includes(partsOfKey(key).resource));
  const write = writes.find(({ key }) => WORKLOADS.includes(partsOfKey(key).resource)) ?? writes[0] ?? own[0];
  const exchange = mainExchange(command, write);
  if (exchange === undefined) return [localStep(command)];
  const steps = [sendStep(command, exchange, writes.length)];
  const { sent, arrived, answer } = exchange;
  const verdicts = command.notes.flatMap(({ at, note }) =>
    note.type === 'admission' && at >= sent.at && at <= (answer?.at ?? Infinity) ? [note] : [],
  );
  if (arrived !== undefined) steps.push(...serverSteps(exchange, hostOf(arrived.to), write, verdicts));
  return write === undefined || errorOf(command) !== undefined ? [...steps, resultStep(command, exchange)] : steps;
}

/** Of several requests: the one that wrote, else a change that failed, else any change, else the first read. */
function mainExchange(command: CommandChain, write: Write | undefined): Exchange | undefined {
  const all = command.packets.filter(
    ({ from, protocol, label }) => from === command.source && protocol === 'api' && label?.shape === 'request',
  );
  const changes = all.filter((packet) => !isRead(packet));
  const sent =
    (write === undefined ? undefined : changes.findLast(({ at }) => at <= write.at)) ??
    changes.find((packet) => Number(textOf(exchangeOf(command, packet).answer)) >= 400) ??
    changes[0] ??
    all.find((packet) => !DISCOVERY.test(textOf(packet))) ??
    all[0];
  return sent === undefined ? undefined : exchangeOf(command, sent);
}

function exchangeOf({ packets }: CommandChain, sent: Packet): Exchange {
  const after = (since: Packet | undefined, fits: (packet: Packet) => boolean): Packet | undefined =>
    packets.find((packet) => packet.at >= (since?.arrives ?? Infinity) && packet.from === since?.to && fits(packet));
  const arrived = hostOf(sent.to) === BALANCER ? after(sent, ({ to }) => to !== sent.from) : sent;
  const answer = after(
    arrived,
    ({ connection, label }) => connection === arrived?.connection && label?.shape === 'answer',
  );
  const toEtcd = after(arrived, ({ protocol, at }) => protocol === 'etcd' && at <= (answer?.at ?? Infinity));
  return { sent, arrived: arrived?.arrives === undefined ? undefined : arrived, toEtcd, answer };
}

function clientOf({ action }: CommandChain): string {
  if (action.by === 'client') return action.client === 'dashboard' ? 'The dashboard' : action.client;
  return action.by === 'terminal' && /^\s*(kubectl|k)\s/.test(action.line) ? 'kubectl' : 'Your command';
}

function wayOf({ sent, arrived }: Exchange): string[] {
  return arrived === undefined || arrived === sent ? [...sent.path] : [...sent.path, ...arrived.path.slice(1)];
}

function sendStep(command: CommandChain, exchange: Exchange, writes: number): FollowStep {
  const { sent, arrived } = exchange;
  const [request = ''] = textOf(sent).split('?');
  const which = writes > 1 ? `, one of its ${writes} changes,` : '';
  const where = arrived === undefined ? ', but the request has reached no API server' : ' to the API server';
  return {
    key: 'send',
    at: sent.at,
    part: 'kubectl',
    says: `${clientOf(command)} sends ${request}${arrived === undefined ? '' : which}${where}.`,
    actors: [{ host: hostOf(sent.from) }],
    lines: [wayOf(exchange)],
    bad: arrived === undefined,
  };
}

const REFUSALS: Readonly<Record<number, string>> = {
  400: 'the request is not valid',
  401: 'it does not know the sender',
  403: 'the request is forbidden',
  404: 'the object does not exist',
  409: 'the object exists already, or has changed meanwhile',
  422: 'the object is not valid',
  429: 'it cannot allow this now',
};

function serverSteps(
  { sent, arrived, toEtcd, answer }: Exchange,
  host: string,
  write: Write | undefined,
  verdicts: readonly AdmissionNote[],
): FollowStep[] {
  const server = `The API server on ${host}`;
  const step = {
    key: 'server',
    part: 'API server',
    at: arrived?.arrives ?? sent.at,
    actors: [{ host, program: 'kube-apiserver' }],
  } as const;
  const lines = toEtcd === undefined ? [] : [toEtcd.path];
  const member = hostOf(toEtcd?.to ?? '');
  if (write !== undefined)
    return [
      {
        ...step,
        lines,
        says: `${server} checks the request${changesText(verdicts)} and asks etcd to store the change.`,
      },
      commitStep(write),
    ];
  const code = answer === undefined ? undefined : Number(textOf(answer));
  const refusal = verdicts.find(isRefusal);
  if (code !== undefined && refusal !== undefined) {
    const does = refusal.verdict === 'denied' ? 'denies the request' : 'has failed';
    return [
      {
        ...step,
        lines: [],
        bad: true,
        isRefused: true,
        says: `${server} answers ${code}: the ${judgeOf(refusal)} ${does}.`,
      },
    ];
  }
  if (code === undefined || code >= 500) {
    if (toEtcd === undefined)
      return [
        {
          ...step,
          lines,
          bad: true,
          says: `${server} ${code === undefined ? 'has not answered' : `fails with ${code}`}.`,
        },
      ];
    const end = code === undefined ? 'the API server has not answered' : `the API server fails with ${code}`;
    const stuck = isRead(sent)
      ? `etcd on ${member} gives no data, and ${end}.`
      : `etcd has not committed the change, and ${end}.`;
    return [
      { ...step, lines, says: `${server} passes the request on to etcd on ${member}.` },
      {
        key: 'etcd',
        part: 'etcd',
        at: toEtcd.arrives ?? toEtcd.at,
        actors: [{ host: member, program: 'etcd' }],
        lines: [],
        bad: true,
        says: stuck,
      },
    ];
  }
  if (code >= 400)
    return [
      {
        ...step,
        lines,
        bad: true,
        isRefused: true,
        says: `${server} answers ${code}: ${REFUSALS[code] ?? 'it refuses the request'}.`,
      },
    ];
  if (!isRead(sent)) return [{ ...step, lines, says: `${server} answers ${code}, and nothing changes in etcd.` }];
  const asks = toEtcd === undefined ? 'answers without a request to etcd' : `asks etcd on ${member} and answers`;
  return [{ ...step, lines, says: `${server} ${asks}: a read changes nothing.` }];
}

function changesText(verdicts: readonly AdmissionNote[]): string {
  const judges = new Set(verdicts.filter(({ verdict }) => verdict === 'changed').map((one) => `the ${judgeOf(one)}`));
  return judges.size === 0 ? '' : `, lets ${listed([...judges])} change it,`;
}

function commitStep(write: Write): FollowStep {
  const { at, durableOn, voters, leader } = write;
  const majority =
    voters === 1
      ? 'its only member has the change on disk'
      : `a majority (${durableOn.length} of ${voters}) has the change on disk`;
  return {
    key: 'etcd',
    at,
    part: 'etcd',
    says: `etcd commits, because ${majority}: ${resultOf(write)}.`,
    actors: durableOn.map((host) => ({ host, program: 'etcd' })),
    lines: durableOn.flatMap((host) => (leader === undefined || host === leader ? [] : [[leader, host]])),
  };
}

function resultOf(write: Write): string {
  const object = objectText(write);
  if (write.value === undefined) return `${object} is deleted`;
  if (write.created) return `${object} now exists`;
  const change = changeText(write);
  if (change !== undefined)
    return change === 'marked for deletion' ? `${object} is ${change}` : `${object} changes (${change})`;
  const [before, after] = [write.before, write.value].map((text) => parseObject(text, write.key).metadata?.labels);
  return `${object} changes${deepEqual(before, after) ? '' : ' its labels'}`;
}

const MAX_QUOTE = 140;

function quoted(line: string): string {
  const plain = line
    .replaceAll(/\u001b\[[\d;]*[A-Za-z]/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return `“${plain.length > MAX_QUOTE ? `${plain.slice(0, MAX_QUOTE)}…` : plain}”`;
}

export function errorOf({ printed }: CommandChain): string | undefined {
  return /^(error\b|The .* is invalid|The connection to|Unable to connect|bash: ).*/im.exec(printed)?.[0];
}

function localStep(command: CommandChain): FollowStep {
  const { at, source, ended, action } = command;
  const error = errorOf(command);
  const isOver = ended !== undefined || action.by === 'client';
  const says = isOver
    ? 'No request of this command reached the API server'
    : 'The command still runs, and no request of it has reached the API server';
  const end = error === undefined ? '.' : `: it printed ${quoted(error)}`;
  return {
    key: 'send',
    at,
    part: 'laptop',
    says: says + end,
    actors: [{ host: hostOf(source) }],
    lines: [],
    bad: error !== undefined,
  };
}

function resultStep(command: CommandChain, exchange: Exchange): FollowStep {
  const { sent, answer, toEtcd } = exchange;
  const { ended, printed, action } = command;
  const error = errorOf(command);
  const lines = printed.split('\n').filter((line) => line.trim() !== '');
  const [line] = lines;
  const prints = error ?? (lines.length === 1 ? line : undefined);
  const waits = answer === undefined && ended === undefined;
  const result =
    prints === undefined
      ? action.by === 'client' || line === undefined
        ? 'gets the answer.'
        : 'prints the answer.'
      : `prints ${quoted(prints)}`;
  return {
    key: 'result',
    at: ended ?? answer?.at ?? toEtcd?.arrives ?? sent.arrives ?? sent.at,
    part: 'kubectl',
    says: `${clientOf(command)} ${waits ? 'still waits for the answer.' : answer === undefined && error === undefined ? 'ends without an answer.' : result}`,
    actors: [{ host: hostOf(sent.from) }],
    lines: answer === undefined ? [] : [wayOf(exchange).toReversed()],
    bad: error !== undefined || answer === undefined,
  };
}

// The commands behind the buttons of the page. The terminal shows them, so they are as a teacher would type them.
import { optionsText, type Visit } from '../../api/visitors.ts';
import { drainCommand } from '../../contracts/drain-command.ts';
import { fnv1a32 } from '../../lib/fnv.ts';
import { shellWord } from '../../lib/shell-word.ts';
import type { PodSpec } from '../../api/types.gen.ts';
import { isCustomKey, objectOf, partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { nodeKeyOf } from '../../observe/model/node-names.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { addressesOfObject } from './addresses.ts';
import { GATEWAY_API } from '../../observe/selectors/gateways.ts';

export interface Action {
  readonly label: string;
  readonly commands: readonly string[];
  /** Its commands end with `open`. */
  readonly opensBrowser?: true;
}

export interface Named {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
}

const inNamespace = ({ namespace = 'default' }: Named): string => (namespace === 'default' ? '' : ` -n ${namespace}`);
const reference = (object: Named): string =>
  shellWord(`${object.kind.toLowerCase()}/${object.name}`) + inNamespace(object);

export function scaleCommand(object: Named, replicas: number): string {
  return `kubectl scale ${reference(object)} --replicas=${replicas}`;
}

export function imageCommand(object: Named, container: string, image: string): string {
  return `kubectl set image ${reference(object)} ${shellWord(`${container}=${image}`)}`;
}

/** Without `--wait=false`, the terminal would wait for a pod on a dead machine for ever. */
export function deletePodCommand(pod: Omit<Named, 'kind'>): string {
  return `kubectl delete pod ${pod.name}${inNamespace({ kind: 'Pod', ...pod })} --wait=false`;
}

export function visitCommand(visit: Visit, every = 500): string {
  const { url, resolve } = visit;
  return `visit ${resolve === undefined ? '' : `--resolve ${shellWord(resolve)} `}${shellWord(url)}${optionsText({ ...visit, every })}`;
}

/** Any name will do for a wildcard. */
const named = (text: string): string => text.replace('*', 'www');

export const openCommands = (visit: Visit): string[] => [
  ...hostsCommands(visit),
  `open ${shellWord(named(visit.url))}`,
];

/** The laptop's DNS doesn't know the host of an Ingress or a Gateway, so it needs a hosts entry first. */
export function hostsCommands({ resolve }: Visit): string[] {
  if (resolve === undefined) return [];
  const [host = '', , address] = resolve.split(':');
  return [`echo ${shellWord(`${address} ${named(host)}`)} | sudo tee -a /etc/hosts`];
}

/** Each object gets its own local port, because an earlier port-forward may still be running. */
function forwardCommands(object: Named, port: number): string[] {
  const local = 8000 + (fnv1a32(reference(object)) % 1000);
  return [
    `kubectl port-forward ${reference(object)} ${local}:${port} &`,
    `sleep 1; open ${port === 443 ? 'https' : 'http'}://localhost:${local}`,
  ];
}

export const standInCommand = (image: string): string => `stand-in ${shellWord(image)}`;

export const stopVisitsCommand = ({ url }: Visit): string => `visit stop ${shellWord(url)}`;

const SCALABLE = new Set(['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController']);
const ROLLED_OUT = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

export interface Actions {
  readonly object: Named;
  readonly buttons: readonly Action[];
  /** The containers whose image the user can set. */
  readonly containers: readonly { readonly name: string; readonly image?: string | undefined }[];
}

/** The things that users can do with the selection. Undefined: no object stands behind it. */
export function actionsOf(world: World, machines: readonly MachineInfo[], target: Target): Actions | undefined {
  const key = target.kind === 'machine' ? nodeKeyOf(world, target.host) : 'key' in target ? target.key : '';
  const stored = world.objects.get(key);
  if (stored === undefined) return undefined;
  const { kind, metadata } = objectOf(stored);
  if (kind === undefined || ('uid' in target && target.uid !== metadata?.uid)) return undefined;
  const object = { kind, ...partsOfKey(key) };
  const browse = browserActions(world, machines, stored, object);
  if (isCustomKey(key)) {
    const visits = key.startsWith(GATEWAY_API) ? visitActions(world, machines, stored, object) : [];
    return {
      object,
      buttons: [...visits, ...browse, editAction({ ...object, kind: object.resource })],
      containers: [],
    };
  }
  const own =
    kind === 'Pod'
      ? podActions(stored, object)
      : kind === 'Node'
        ? nodeActions(stored, object)
        : kind === 'Service' || kind === 'Ingress'
          ? visitActions(world, machines, stored, object)
          : workloadActions(stored, object);
  const containers = ROLLED_OUT.has(kind) ? (templateOf(stored)?.containers ?? []) : [];
  return { object, buttons: [...own, ...browse, editAction(object)], containers };
}

const action = (label: string, ...commands: string[]): Action => ({ label, commands });
const editAction = (object: Named): Action => action('Edit', `kubectl edit ${reference(object)}`);
const templateOf = (stored: StoredObject): PodSpec | undefined => readAs('deployments', stored).spec?.template?.spec;

function browserActions(world: World, machines: readonly MachineInfo[], stored: StoredObject, object: Named): Action[] {
  const offer = (commands: string[]): Action[] => [{ label: 'Open in the browser', commands, opensBrowser: true }];
  const isEntrance = [PREFIX.services, PREFIX.ingresses, GATEWAY_API].some((prefix) => stored.key.startsWith(prefix));
  const [address] = isEntrance ? addressesOfObject(world, machines, stored.key) : [];
  if (address !== undefined) return offer(openCommands(address));
  const port = forwardedPort(stored);
  return port === undefined ? [] : offer(forwardCommands(object, port));
}

/** Undefined: it can't be forwarded to. A Pod doesn't have to declare its port, so the guess is 80. */
function forwardedPort(stored: StoredObject): number | undefined {
  const isTcp = ({ protocol = 'TCP' }: { readonly protocol?: string | undefined }): boolean => protocol === 'TCP';
  if (stored.key.startsWith(PREFIX.services)) {
    const { selector, ports } = readAs('services', stored).spec ?? {};
    return selector && ports?.find(isTcp)?.port;
  }
  if (!stored.key.startsWith(PREFIX.pods)) return undefined;
  const { spec, status } = readAs('pods', stored);
  if (status?.phase !== 'Running' || spec?.hostNetwork === true) return undefined;
  return spec?.containers.flatMap(({ ports }) => ports ?? []).find(isTcp)?.containerPort ?? 80;
}

function podActions(stored: StoredObject, pod: Named): Action[] {
  const all = (readAs('pods', stored).spec?.containers.length ?? 0) > 1 ? ' --all-containers' : '';
  return [
    action('Delete', deletePodCommand(pod)),
    action('Logs', `kubectl logs ${pod.name}${inNamespace(pod)}${all} --tail=20`),
  ];
}

function nodeActions(stored: StoredObject, { name }: Named): Action[] {
  return [
    readAs('nodes', stored).spec?.unschedulable === true
      ? action('Uncordon', `kubectl uncordon ${name}`)
      : action('Cordon', `kubectl cordon ${name}`),
    action('Drain', drainCommand(name)),
  ];
}

function workloadActions(stored: StoredObject, object: Named): Action[] {
  const { kind } = object;
  const replicas = readAs('deployments', stored).spec?.replicas ?? 0;
  // A Deployment sets the size of its ReplicaSets itself.
  const scales = SCALABLE.has(kind) && !(kind === 'ReplicaSet' && objectOf(stored).metadata?.ownerReferences?.length);
  return [
    ...(scales ? [action('Scale up', scaleCommand(object, replicas + 1))] : []),
    ...(scales && replicas > 0 ? [action('Scale down', scaleCommand(object, replicas - 1))] : []),
    ...(ROLLED_OUT.has(kind) ? [action('Undo the rollout', `kubectl rollout undo ${reference(object)}`)] : []),
    ...(templateOf(stored) === undefined ? [] : [action('Logs', `kubectl logs ${reference(object)} --tail=20`)]),
  ];
}

function visitActions(world: World, machines: readonly MachineInfo[], stored: StoredObject, object: Named): Action[] {
  const all = addressesOfObject(world, machines, stored.key);
  const visited = all.filter(({ url }) => world.visitors.some((visitor) => visitor.url === url));
  if (visited.length > 0) return [action('Stop the visitors', ...visited.map(stopVisitsCommand))];
  const wanted = object.kind === 'Service' ? all.slice(0, 1) : all;
  if (wanted.length > 0) return [action('Send visitors', ...wanted.map((visit) => visitCommand(visit)))];
  const { type, clusterIP } = readAs('services', stored).spec ?? {};
  if (type !== 'ClusterIP' || clusterIP === 'None') return [];
  return [action('Open it to visitors', `kubectl patch ${reference(object)} -p '{"spec":{"type":"NodePort"}}'`)];
}

// A container's failed file operations, with the mount, the owner and the user involved.
import type { Container, Pod, Volume, VolumeMount } from '../../api/types.gen.ts';
import { isCommand } from '../../observe/model/commands.ts';
import type { FileFailure } from '../../observe/model/failure-history.ts';
import { between } from '../../observe/model/ring.ts';
import { objectAt } from '../../observe/model/writes.ts';
import { listed } from '../../observe/selectors/words.ts';
import { SECOND, type Micros, type ProcessId } from '../../sim/env.ts';
import type { Facts } from '../questions/question.ts';
import type { Clue } from './clue.ts';

const MAX_FILES = 2;
/** A denial this long before an exit may have led to it. */
const BEFORE_EXIT = 2 * SECOND;
/** nginx calls a directory forbidden when its index page is missing. */
const MISSING = /no such file|not found|cannot find|can't open|ENOENT|does not exist|directory index of/i;

export interface FileScene {
  readonly pod: Partial<Pod>;
  /** The container's name. */
  readonly name: string;
  readonly process: ProcessId;
  /** The lines that it logged about its failure. */
  readonly lines: readonly string[];
  readonly exitedAt?: Micros | undefined;
}

/** Programs probe files all the time, so a failure only counts if the log names its path or the container exited right after it. */
export function fileClues(facts: Facts, scene: FileScene): Clue[] {
  const { world, history } = facts;
  const { process, lines, exitedAt = Infinity } = scene;
  const log = lines.join('\n');
  const failures = between(history.fileFailures, 0, world.now).filter(({ source, container, cause = '' }) => {
    if (container !== undefined) return process.endsWith(`/${container}`);
    const action = source === process ? history.causes.get(cause)?.action : undefined;
    return source === process && !(action && isCommand(action));
  });
  const logged = failures.filter(({ path }) => path !== '/' && log.includes(path));
  const fatal = failures.filter(
    ({ at, problem }) => at > exitedAt - BEFORE_EXIT && !['hidden', 'unmounted'].includes(problem),
  );
  const relevant = logged.length > 0 ? logged : fatal.slice(-1);
  const texts =
    relevant.length > 0 ? relevant.map((failure) => failureText(scene, failure)) : missingTexts(facts, scene);
  return texts.slice(-MAX_FILES).map((says) => ({ says }));
}

function containerOf({ pod: { spec }, name }: FileScene): Container | undefined {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].find((container) => container.name === name);
}

interface Mount extends VolumeMount {
  readonly volume: Partial<Volume>;
}

/** The innermost mount that contains a path. */
function mountOf(scene: FileScene, path: string): Mount | undefined {
  const [mount] = (containerOf(scene)?.volumeMounts ?? [])
    .map((each) => ({ ...each, mountPath: each.mountPath.replace(/^(?:\.?\/)?/, '/') }))
    .filter(({ mountPath }) => `${path}/`.startsWith(mountPath.replace(/\/?$/, '/')))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  return mount && { ...mount, volume: scene.pod.spec?.volumes?.find(({ name }) => name === mount.name) ?? {} };
}

/** `volume data (claim db), mounted at /var/lib/db` */
function mountText({ name, mountPath, volume }: Mount): string {
  const { persistentVolumeClaim: claim, configMap, secret, hostPath, emptyDir } = volume;
  const source =
    (claim && `claim ${claim.claimName}`) ??
    (configMap && `ConfigMap ${configMap.name ?? ''}`) ??
    (secret && `Secret ${secret.secretName ?? ''}`) ??
    (hostPath && `hostPath ${hostPath.path}`) ??
    (emptyDir && 'emptyDir');
  return `volume ${name}${source === undefined ? '' : ` (${source})`}, mounted at ${mountPath}`;
}

const idText = (id: number): string => (id === 0 ? 'root' : String(id));

function failureText(scene: FileScene, failure: FileFailure): string {
  const { path, problem } = failure;
  const mount = mountOf(scene, path);
  const inside = mount ? mountText(mount) : "the container's own file system";
  const place = path === mount?.mountPath ? `The operation failed on ${inside}` : `${path} is in ${inside}`;
  switch (problem) {
    case 'hidden':
      return `The image has ${path}, but ${mount ? `${mountText(mount)},` : 'a mount'} hides it. A mount replaces the whole directory, unless subPath limits it to one file.`;
    case 'unmounted':
      return unmountedText(failure);
    case 'full':
      return `${place}, which has no space left.`;
    case 'read-only':
      if (mount === undefined) return `${place}, and readOnlyRootFilesystem is set. Only mounted volumes are writable.`;
      return `${place}, ${mount.readOnly ? 'with readOnly set' : 'and this kind of volume is read-only'}.`;
    case 'not-executable':
      return `${place}. ${executionText(mount, failure)}`;
    case 'denied':
    case 'not-owner':
      return `${place}. ${ownerText(failure)} ${remedyText(scene, mount, failure)}`.trim();
  }
}

export const unmountedText = ({ path }: FileFailure): string =>
  `${path} exists on the machine, but no volumeMount makes it visible inside the container.`;

function executionText(mount: Mount | undefined, failure: FileFailure): string {
  const { mode = 0 } = failure.owner ?? {};
  if ((mode & 0o111) !== 0) return `It isn't executable for this user. ${ownerText(failure)}`;
  const { configMap, secret, projected, downwardAPI } = mount?.volume ?? {};
  const source = configMap ?? secret ?? projected ?? downwardAPI;
  const hasOwnMode = (configMap ?? secret)?.items?.some((item) => item.mode === mode) === true;
  const field = hasOwnMode ? "its item's mode" : "the volume's defaultMode";
  const remedy = source ? `Set ${field} to 0755, or pass the file to sh.` : 'It needs chmod +x.';
  return `Its mode is ${modeText(mode)}, so it isn't executable. ${remedy}`;
}

const modeText = (mode: number): string => mode.toString(8).padStart(4, '0');

function ownerText({ owner, user, problem }: FileFailure): string {
  const { uid = 0, gid = 0, mode = 0 } = owner ?? {};
  const owned = `It is owned by user ${idText(uid)} and group ${idText(gid)} with mode ${modeText(mode)}`;
  const lacks = user.uid === 0 ? ', without the capability to override that' : '';
  const deed = problem === 'not-owner' && user.uid !== 0 ? ", which can't change its owner or mode" : '';
  return `${owned}, and the process runs as user ${idText(user.uid)} and group ${idText(user.gid)}${lacks}${deed}.`;
}

function remedyText({ pod }: FileScene, mount: Mount | undefined, { problem }: FileFailure): string {
  if (mount === undefined || problem !== 'denied') return '';
  if (mount.volume.hostPath) return "fsGroup doesn't apply to hostPath volumes.";
  const hasGroup = pod.spec?.securityContext?.fsGroup !== undefined;
  return hasGroup || mount.volume.nfs
    ? ''
    : 'The Pod sets no fsGroup, which would give one of its groups access to the volume.';
}

/** For a file that the log reports as missing, what the volume at that place contains instead. */
function missingTexts(facts: Facts, scene: FileScene): string[] {
  const paths = scene.lines.flatMap((line) =>
    MISSING.test(line) ? (line.match(/(?<![\w/:])\/[\w./-]*\w/g) ?? []).slice(0, 1) : [],
  );
  return [...new Set(paths)].flatMap((path) => {
    const mount = mountOf(scene, path);
    if (mount === undefined || mount.name.startsWith('kube-api-access-')) return [];
    const isWhole = path === mount.mountPath.replace(/\/$/, '');
    const place = isWhole ? 'The files there come from' : `${path} would be in`;
    return `${place} ${mountText(mount)}, which ${contentsText(facts, scene.pod, mount)}.`;
  });
}

function contentsText(facts: Facts, { metadata, spec }: Partial<Pod>, { volume, subPath }: Mount): string {
  const { configMap, secret, hostPath, emptyDir } = volume;
  if (hostPath) return `has only the files at that path on ${spec?.nodeName ?? ''}, the Pod's own node`;
  const hides = 'hides whatever the image has there';
  if (emptyDir) return `starts out empty and ${hides}`;
  const key = `${metadata?.namespace ?? ''}/${configMap?.name ?? secret?.secretName ?? ''}`;
  const { data = {} } = objectAt(facts, configMap ? 'configmaps' : 'secrets', key, facts.world.now) ?? {};
  const names = (configMap ?? secret)?.items?.map((item) => item.path) ?? Object.keys(data);
  return names.length > 0 && !subPath ? `contains only ${listed(names)}` : hides;
}

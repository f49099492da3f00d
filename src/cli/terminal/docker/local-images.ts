import { DAY, HOUR, MINUTE, SECOND } from '../../../lib/time.ts';
import type { Task } from '../../../unix/task.ts';

/** An image on the laptop. Only images from `docker build` have content. */
export interface LocalImage {
  /** `docker.io/ann/web:1.0` */
  readonly name: string;
  readonly id: string;
  readonly bytes: number;
  /** Microseconds since 1970. */
  readonly createdAt: number;
  /** The image in the form that a registry accepts. */
  readonly content?: object;
}

/** Whether the user has named this image, so that no registry has it before a push. */
export const isOwn = ({ content }: LocalImage): boolean => content !== undefined;

const FILE = '.docker/images.json';
const fileOf = (task: Task): string => `${task.vars.get('HOME') ?? '/root'}/${FILE}`;

export function localImages(task: Task): readonly LocalImage[] {
  const path = fileOf(task);
  return task.fs.kind(path) === 'file' ? (JSON.parse(task.fs.read(path)) as LocalImage[]) : [];
}

/** Finds an image by its name, or else by the start of its ID. */
export const findImage = (task: Task, word: string): LocalImage | undefined => imageIn(localImages(task), word);

export function imageIn<T extends Pick<LocalImage, 'name' | 'id'>>(images: readonly T[], word: string): T | undefined {
  const prefix = /^(?:sha256:)?([\da-f]+)$/.exec(word)?.[1];
  return images.find(({ name }) => name === fullName(word)) ?? images.find(({ id }) => prefix && id.startsWith(prefix));
}

/** Replaces an image with the same name. The newest comes first. */
export function keepImages(task: Task, images: readonly LocalImage[]): void {
  const path = fileOf(task);
  const folder = path.slice(0, path.lastIndexOf('/'));
  if (task.fs.kind(folder) === undefined) task.fs.makeDirectory(folder);
  const names = new Set<string>();
  task.fs.write(path, JSON.stringify(images.filter(({ name }) => !names.has(name) && names.add(name))));
  task.env.trace({ type: 'images.built', names: images.flatMap(({ name, content }) => (content ? name : [])) });
}

/** `web` becomes `docker.io/library/web:latest`, as Docker reads a name. */
export function fullName(text: string): string {
  const [, path = '', tag = 'latest'] = /^(.*?)(?::([\w.-]+))?$/.exec(text) ?? [];
  const [first = ''] = path.split('/');
  const host = path.includes('/') && /[.:]|^localhost$/.test(first) ? '' : 'docker.io/';
  return `${host}${host !== '' && !path.includes('/') ? 'library/' : ''}${path}:${tag}`;
}

/** The short form, without the tag. */
export const shortName = (name: string): string =>
  name.replace(/^docker\.io\/(?:library\/)?/, '').replace(/:[^:/]*$/, '');
export const tagOf = (name: string): string => /:([^:/]*)$/.exec(name)?.[1] ?? 'latest';

/** For an image that neither the laptop nor the registry has. */
export const standInHint = (image: string): string =>
  `hint: Kubarium doesn't have the image ${image}.\nIf the name is right, run: stand-in ${image}\n`;

/** Models go-units' HumanDuration. */
export function humanAge(age: number): string {
  const seconds = Math.floor(age / SECOND);
  if (seconds < 1) return 'Less than a second';
  if (seconds < 60) return `${seconds} second${seconds === 1 ? '' : 's'}`;
  if (age < 2 * MINUTE) return 'About a minute';
  if (age < HOUR) return `${Math.floor(age / MINUTE)} minutes`;
  if (age < 2 * HOUR) return 'About an hour';
  return age < 2 * DAY ? `${Math.floor(age / HOUR)} hours` : `${Math.floor(age / DAY)} days`;
}

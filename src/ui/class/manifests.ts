import { MAX_MANIFEST_LENGTH, MAX_MANIFESTS, type Manifest } from '../../class/protocol.ts';
import type { Lesson, Part, Prediction } from '../../course/lesson.ts';
import type { Files } from '../session/laptop-files.ts';

const TRUNCATED = '\n# The rest is too long to send.';

const editedIn = (parts: readonly Part[]): string[] =>
  parts.flatMap((part) => (part.kind === 'show' && part.editor) || []);

/**
 * The manifests that a prediction asks about: the files and YAML blocks that its step presents before the question, or else the
 * file that an earlier step left in the editor. Text after the question is skipped, because it may give the answer away.
 */
export function manifestsOf(
  { steps }: Lesson,
  prediction: Prediction,
  files: Files,
  fill: (text: string) => string,
): Manifest[] {
  const index = steps.findIndex(({ predictions }) => predictions.includes(prediction));
  const intro = steps[index]?.intro ?? [];
  const prose = fill(intro.map((part) => (part.kind === 'text' ? part.markdown : '')).join('\n'));
  const read = (paths: readonly string[]): Manifest[] =>
    [...new Set(paths)]
      .map((path) => ({ path, text: files.get(path)?.trim() ?? '' }))
      .filter(({ text }) => text !== '');
  const pathsIn = (text: string): string[] => text.match(/\w[\w./-]*\w/g) ?? [];
  const presented = [
    ...read([...pathsIn(fill(prediction.question)), ...editedIn(intro), ...pathsIn(prose)]),
    ...[...prose.matchAll(/^```ya?ml\n([^]*?)\n```/gm)].map(([, text = '']) => ({ path: '', text })),
  ];
  const earlier = editedIn(steps.slice(0, index).flatMap((step) => [...step.intro, ...step.task, ...step.reveal]));
  return (presented.length > 0 ? presented : read(earlier.slice(-1))).slice(0, MAX_MANIFESTS).map(({ path, text }) => ({
    path,
    text: text.length > MAX_MANIFEST_LENGTH ? text.slice(0, MAX_MANIFEST_LENGTH - TRUNCATED.length) + TRUNCATED : text,
  }));
}

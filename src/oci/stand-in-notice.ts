import { ANY_PORT } from '../sim/env.ts';

/** The name of the stand-in's program, and its path in the images of the table. */
export const STAND_IN = 'stand-in';
export const STAND_IN_ENTRYPOINT = '/stand-in';

export const NOT_RUN = 'Kubarium does not run this program.';

/** The stand-in's first words, in its log and in its answers. */
export function noticeOf(ports: readonly number[]): string {
  if (ports.length === 0) return `${NOT_RUN} A stand-in waits and opens no port.`;
  if (ports.includes(ANY_PORT)) return `${NOT_RUN} A stand-in answers on any port.`;
  return `${NOT_RUN} A stand-in answers on port${ports.length === 1 ? '' : 's'} ${ports.join(', ')}.`;
}

/** The ports of the stand-in that announces itself with this output. Undefined: the output is no such notice. */
export function announcedPorts(output: string): readonly number[] | undefined {
  if (!output.startsWith(`${NOT_RUN} A stand-in `)) return undefined;
  if (output.startsWith(noticeOf([ANY_PORT]))) return [ANY_PORT];
  const [, ports] = /^[^.]*\. A stand-in answers on ports? ([\d, ]+)\./.exec(output) ?? [];
  return ports?.split(', ').map(Number) ?? [];
}

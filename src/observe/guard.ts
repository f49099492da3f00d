/** Runs a reader of the trace. `part` names it for users, as the subject of a sentence. Undefined: the reader has failed. */
export type Guard = <T>(part: string, read: () => T) => T | undefined;

/** Tests want the error itself. */
export const UNGUARDED: Guard = (_part, read) => read();

/** A reader that throws misses one record. The run and the other readers go on. `onError` receives the first error of each part. */
export function createGuard(onError: (text: string, error: unknown) => void): Guard {
  const reported = new Set<string>();
  return (part, read) => {
    try {
      return read();
    } catch (error) {
      if (!reported.has(part)) onError(`${part} failed and may be incomplete. The cluster is not affected.`, error);
      reported.add(part);
      return undefined;
    }
  };
}

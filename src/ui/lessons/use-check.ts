import { proxy } from 'comlink';
import { useEffect, useState } from 'react';
import type { Mistake } from '../../course/lesson.ts';
import { messageOf } from '../session/messages.ts';
import { replayPool } from '../session/replay-pool.ts';

export interface Check {
  /** The text that it tests. */
  readonly text: string;
  readonly doing?: string;
  /** Undefined: it still runs. */
  readonly report?: { readonly mistakes: readonly Mistake[]; readonly measured: readonly string[] };
}

/** Tests a text in a worker. Undefined stops the test, and so does the end of the component. */
export function useCheck(): readonly [Check | undefined, (text: string | undefined) => void] {
  const [order, setOrder] = useState<Check>();
  const [news, setNews] = useState<Omit<Check, 'text'> & { readonly order: Check }>();
  useEffect(() => {
    if (order === undefined) return undefined;
    const ending = new AbortController();
    const onProgress = proxy((doing: string) =>
      setNews((old) => (old?.order === order && old.report ? old : { order, doing })),
    );
    replayPool
      .run((checker) => checker.checkLesson(order.text, {}, onProgress), ending.signal)
      .then(
        (report) => setNews({ order, report }),
        (error: unknown) => {
          if (ending.signal.aborted) return;
          setNews({ order, report: { mistakes: [{ line: 1, message: messageOf(error) }], measured: [] } });
        },
      );
    return () => ending.abort();
  }, [order]);
  const check = order && { ...(news?.order === order ? news : {}), text: order.text };
  return [check, (text) => setOrder(text === undefined ? undefined : { text })];
}

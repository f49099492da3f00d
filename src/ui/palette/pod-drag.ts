import type { PointerEvent as ReactPointerEvent } from 'react';
import type { Run } from '../session/run.ts';
import { targetAt } from './fault-drag.ts';
import { trackDrag } from './pointer-drag.ts';

/** Lifts the Pod under the pointer, if there is one. Pods can't move, so the drop offers what the user can do instead. */
export function startPodDrag({ view }: Run, event: ReactPointerEvent): void {
  const pod = targetAt(event.target);
  const { armed, set } = view.getState();
  if (event.button !== 0 || armed !== undefined || pod?.kind !== 'pod') return;
  trackDrag(event, {
    move: ({ clientX: x, clientY: y }) => set({ carried: { pod, x, y, isDropped: false } }),
    end(isDropped) {
      const { carried } = view.getState();
      set({ carried: isDropped && carried ? { ...carried, isDropped } : undefined });
    },
  });
}

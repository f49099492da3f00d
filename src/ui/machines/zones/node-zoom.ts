import { useRef, useState, type MouseEvent, type WheelEvent } from 'react';
import { keyboardTarget, targetAt } from '../../palette/fault-drag.ts';
import type { Target } from '../../../observe/model/target.ts';
import { useRun, useView } from '../../session/use-run.ts';
import type { MachineInfo } from '../../stores/map-layout.ts';
import { useCameraMoves } from '../camera.ts';

/** A wheel's events that follow each other within so many milliseconds are one gesture. */
const GESTURE = 300;

/** Zooms into one node, with the wheel, a double click, `+` or a button. */
export function useNodeZoom(nodes: readonly MachineInfo[]) {
  const run = useRun();
  const [wanted, setHost] = useState<string>();
  const nodeOf = (target: Target | undefined): string | undefined =>
    nodes.find(({ name }) => target !== undefined && 'host' in target && name === target.host)?.name;
  const host = nodes.find(({ name }) => name === wanted)?.name;
  const selected = nodeOf(useView((view) => view.selected));
  const [lastSelected, setLastSelected] = useState(selected);
  if (selected !== lastSelected) {
    setLastSelected(selected);
    // A link in the inspector can select something on another node.
    if (host !== undefined && selected !== undefined) setHost(selected);
  }
  useCameraMoves((move) => {
    const hovered = targetAt(document.querySelector('[data-target^="machine:"]:hover'));
    setHost(move === 'in' ? (nodeOf(keyboardTarget(run)) ?? nodeOf(hovered) ?? host ?? nodes[0]?.name) : undefined);
  });
  const lastWheel = useRef(-Infinity);
  const handlers = {
    // The first click can move the nodes, because it opens the inspector.
    onDoubleClick: (event: MouseEvent): void => {
      if (targetAt(event.target) && run.view.getState().selected?.kind === 'machine') setHost(selected);
    },
    onWheel: ({ target, currentTarget, deltaY, timeStamp }: WheelEvent): void => {
      const isNew = timeStamp - lastWheel.current > GESTURE;
      lastWheel.current = timeStamp;
      const scrollers = [currentTarget, ...currentTarget.querySelectorAll('[data-scrolls]')];
      if (!isNew || deltaY === 0 || scrollers.some((box) => box.scrollHeight > box.clientHeight + 1)) return;
      setHost(deltaY < 0 ? (nodeOf(targetAt(target)) ?? host) : undefined);
    },
  };
  const zoomIn = selected === undefined ? undefined : { label: 'Zoom in', key: '+', act: () => setHost(selected) };
  const button = host === undefined ? zoomIn : { label: 'All nodes', key: '0', act: () => setHost(undefined) };
  return { host, handlers, button };
}

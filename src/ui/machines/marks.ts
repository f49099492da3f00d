// The attributes that make an element of the map a target. The scene handles their clicks and keys in one place.
import type { CSSProperties } from 'react';
import { shownNames } from '../../observe/model/shown-names.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Box } from '../stores/map-layout.ts';
import { partText, type MachineView, type PartView } from './map-view.ts';

/** The ids of the targets on one machine that are selected and that a dragged fault is over, or ''. */
export interface Marks {
  readonly selected: string;
  readonly aimed: string;
}

export const boxStyle = ({ x, y, width, height }: Box): CSSProperties => ({ left: x, top: y, width, height });

export const targetProps = (id: string, { selected, aimed }: Marks) => ({
  'data-target': id,
  'data-selected': selected === id || undefined,
  'data-aimed': aimed === id || undefined,
});

const STATES = { on: 'on', off: 'powered off', paused: 'paused', waiting: 'not yet powered on' };

export function machineProps({ machine: { name, role }, state, node, pods, isBare, parts }: MachineView, marks: Marks) {
  const words = [
    name,
    role !== name && role,
    STATES[state],
    isBare ? 'not in the cluster' : node?.status,
    parts['kubelet']?.version?.full,
    pods.length > 0 && counted(pods.length, 'Pod'),
  ];
  return {
    ...targetProps(`machine:${name}`, marks),
    'data-state': state,
    'aria-label': shownNames(words.filter(Boolean).join(', ')),
    role: 'group',
    tabIndex: 0,
  };
}

export function partProps(host: string, program: string, part: PartView, marks: Marks) {
  const id = `component:${host}/${program}`;
  const label = `${program} on ${host}, ${partText(part)}${part.version ? `, ${part.version.full}` : ''}`;
  return {
    ...targetProps(id, marks),
    type: 'button' as const,
    'data-state': part.state,
    'aria-pressed': marks.selected === id,
    'aria-label': label,
    title: label,
  };
}

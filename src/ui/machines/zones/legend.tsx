// The line above the zones: what the colours mean, and the search.
import { useId, useMemo, useState, type ReactNode } from 'react';
import { sortedStrings } from '../../../lib/order.ts';
import { NO_COLOUR } from '../../../observe/model/colours.ts';
import { counted } from '../../../observe/selectors/words.ts';
import { onEscape } from '../../commands/keyboard.ts';
import { useCommands, type Command } from '../../commands/registry.ts';
import type { ShownPod } from '../../selectors/pod-status.ts';
import type { MachineInfo } from '../../stores/map-layout.ts';
import type { GroupedLook } from './node-tile.tsx';
import { groupOf, inGroups, isFound, paletteOf, searchFor, usualGrouping, workloadName } from './pod-groups.ts';
import type { Grouping, Palette } from './pod-groups.ts';
import css from './zones.module.css';

/** No namespace or workload can have this name. */
const OTHER = '(other)';

/** The user's choices. `picked` is an entry of the legend. */
export interface Choices {
  readonly grouping?: Grouping;
  readonly query?: string;
  readonly picked?: string;
}

interface Groups {
  readonly grouping: Grouping;
  readonly palette: Palette;
  readonly look: Pick<GroupedLook, 'sort' | 'colourOf' | 'groupOf' | 'isFound'>;
}

/** The look stays the same object while Pods come and go, so only their own nodes are drawn again. */
export function useGroups(pods: readonly ShownPod[], { query = '', picked, ...choices }: Choices): Groups {
  const grouping = useMemo(() => choices.grouping ?? usualGrouping(pods), [choices.grouping, pods]);
  const [before, remember] = useState<Palette>(new Map());
  const palette = useMemo(() => paletteOf(pods, grouping, before), [pods, grouping, before]);
  if (palette !== before) remember(palette);
  const { text, isExact } = useMemo(() => searchFor(query, pods), [query, pods]);
  return useMemo(() => {
    const group = (pod: ShownPod): string => groupOf(pod, grouping);
    const isPicked = (pod: ShownPod): boolean => picked === (palette.has(group(pod)) ? group(pod) : OTHER);
    const look: Groups['look'] = {
      sort: (own) => inGroups(own, grouping, palette),
      colourOf: (pod) => palette.get(group(pod)) ?? NO_COLOUR,
      groupOf: group,
      ...(text !== '' && { isFound: (pod) => isFound(pod, text, isExact) }),
      ...((picked === OTHER || palette.has(picked ?? '')) && { isFound: isPicked }),
    };
    return { grouping, palette, look };
  }, [grouping, palette, text, isExact, picked]);
}

interface Props {
  readonly groups: Groups;
  readonly pods: readonly ShownPod[];
  readonly machines: readonly MachineInfo[];
  readonly choices: Choices;
  readonly choose: (choices: Choices) => void;
}

export function Legend({ groups: { grouping, palette }, pods, choices, choose }: Omit<Props, 'machines'>): ReactNode {
  const { query: _query, picked, ...kept } = choices;
  const hasOthers = pods.some((pod) => !palette.has(groupOf(pod, grouping)));
  const entries = hasOthers ? [...palette, [OTHER, NO_COLOUR] as const] : [...palette];
  return (
    <div className={css.legend} role="group" aria-label="legend">
      <select
        aria-label="Colour Pods by"
        value={grouping}
        onChange={({ target }) => choose({ query: choices.query ?? '', grouping: target.value as Grouping })}
      >
        <option value="namespace">By namespace</option>
        <option value="workload">By workload</option>
      </select>
      {entries.map(([group, colour]) => (
        <button
          key={group}
          type="button"
          translate={group === OTHER ? undefined : 'no'}
          title={group === OTHER ? 'Highlight the smaller groups and the cluster’s own Pods' : `Highlight ${group}`}
          aria-pressed={group === picked}
          onClick={() => choose(group === picked ? kept : { ...kept, picked: group })}
        >
          <i style={{ background: `var(--app-${colour})` }} />
          {group === OTHER ? 'other' : group.replace(/^default\//, '')}
        </button>
      ))}
    </div>
  );
}

const FIND: readonly Command[] = [
  {
    name: 'Find a workload on the map',
    key: '/',
    act: () => document.querySelector<HTMLElement>(`.${css.search} input`)?.focus(),
  },
];

export function Search({ groups: { look }, pods, machines, choices, choose }: Props): ReactNode {
  const list = useId();
  useCommands(FIND);
  const { query = '', picked: _picked, ...kept } = choices;
  const [isOffering, offer] = useState(false);
  const workloads = useMemo(
    () => (isOffering ? sortedStrings(new Set(pods.map(workloadName))) : []),
    [isOffering, pods],
  );
  return (
    <div className={css.search}>
      <output>{look.isFound && foundText(pods.filter(look.isFound), machines)}</output>
      <input
        ref={(input) => onEscape(input, () => (query === '' ? input?.blur() : choose(kept)))}
        type="search"
        list={list}
        value={query}
        placeholder="Find a workload"
        aria-label="Find a workload, a Pod or a node"
        aria-keyshortcuts="/"
        spellCheck={false}
        onFocus={() => offer(true)}
        onBlur={() => offer(false)}
        onChange={({ target }) => choose({ ...kept, query: target.value })}
      />
      <datalist id={list}>
        {workloads.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </div>
  );
}

function foundText(pods: readonly ShownPod[], machines: readonly MachineInfo[]): string {
  if (pods.length === 0) return 'No Pod matches';
  const hosts = new Set(pods.flatMap(({ node }) => node || []));
  const zones = new Set(machines.flatMap(({ name, zone }) => (hosts.has(name) && zone) || []));
  const pending = pods.filter(({ node }) => node === '').length;
  const where = zones.size > 0 ? ` in ${counted(zones.size, 'zone')}` : '';
  return `${counted(pods.length, 'Pod')} on ${counted(hosts.size, 'node')}${where}${pending > 0 ? `, ${pending} Pending` : ''}`;
}

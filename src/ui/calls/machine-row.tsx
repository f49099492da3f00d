import type { ReactNode } from 'react';
import { hostOf } from '../../observe/model/world.ts';
import type { Apps } from '../apps/apps.ts';
import { useChoose, useDropTarget } from '../apps/choose.ts';
import { columnsOf } from '../apps/columns.ts';
import type { Column } from '../apps/model.ts';
import { FaultChip, useShownFaults } from '../palette/fault-chip.tsx';
import { useRunState, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import css from './calls.module.css';

/** `w2` or `cp1`: what a Pod's mark has room for. */
export function tagOf(machines: readonly MachineInfo[], host: string): string {
  const machine = machines.find(({ name }) => name === host);
  if (machine === undefined) return '';
  const number = /^(?:worker|cp)-(\d+)$/.exec(host)?.[1];
  const place = machines.filter(({ role }) => role === machine.role).indexOf(machine) + 1;
  return `${machine.role === 'worker' ? 'w' : 'cp'}${number ?? place}`;
}

/** With more machines, each shows only its tag, and the status line lists their faults. */
const MAX_NAMED = 6;

/** The machines that the Pods run on, as targets for faults. */
export function MachineRow({ apps, children }: { readonly apps: Apps; readonly children: ReactNode }): ReactNode {
  const world = useWorld('machines', 'faults');
  const machines = useRunState((state) => state.machines);
  const belief = useView((view) => view.belief);
  const columns = columnsOf({ world, objects: apps.objects, machines, belief }, apps.pods).slice(1);
  const faults = useShownFaults().filter(({ scope }) => scope === undefined && !belief);
  const isNamed = columns.length <= MAX_NAMED;
  const hostOfChip = ({ targets }: (typeof faults)[number]) =>
    targets.filter((target) => target === hostOf(target)).find((host) => columns.some(({ id }) => id === host));
  return (
    <div className={css.machines} role="group" aria-label="machines">
      {columns.map((column) => (
        <Machine
          key={column.id}
          column={column}
          tag={tagOf(machines, column.id)}
          isNamed={isNamed}
          fault={faults.find((fault) => hostOfChip(fault) === column.id)?.id}
        />
      ))}
      <div className={css.tools}>{children}</div>
    </div>
  );
}

interface Props {
  readonly column: Column;
  readonly tag: string;
  readonly isNamed: boolean;
  readonly fault: string | undefined;
}

function Machine({ column, tag, isNamed, fault }: Props): ReactNode {
  const { id, hosts, title, shortTitle = title, look, short } = column;
  const target = hosts.length === 1 ? ({ kind: 'machine', host: id } as const) : undefined;
  const label = look === 'plain' ? title : `${title}, ${short}`;
  const drop = useDropTarget(target);
  return (
    <div className={css.machine} data-look={look} data-named={isNamed || undefined} {...drop}>
      <button {...useChoose(target)} {...drop} title={label} aria-label={label}>
        <b translate="no">{tag}</b> {(isNamed || tag === '') && <span translate="no">{shortTitle}</span>}
      </button>
      {isNamed && fault !== undefined && <FaultChip id={fault} />}
    </div>
  );
}

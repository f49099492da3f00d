import type { ReactNode } from 'react';
import type { Target } from '../../../observe/model/target.ts';
import { ComponentIcon } from '../../base/icons.tsx';
import { useView } from '../../session/use-run.ts';
import { sameTarget, targetId } from '../../stores/view-store.ts';
import { Heading } from '../parts/shapes.tsx';
import { commandForProcess } from './commands.ts';
import type { RuntimeStep } from './model.ts';
import { FIRST_POD_ROW, type ProcessRow } from './processes.ts';
import css from './runtime.module.css';
import { lines, type SectionProps } from './section.tsx';

interface ProcessTreeProps extends SectionProps {
  readonly host: string;
  readonly step: RuntimeStep;
  readonly targetOf: (row: ProcessRow) => Target;
}

export function ProcessTree({ rows, current, offer, host, step, targetOf }: ProcessTreeProps): ReactNode {
  const aimedAt = useView(({ drag }) => drag?.over);
  const indexOf = (wanted: ProcessRow['role']): number => rows.findIndex(({ role }) => role === wanted);
  const shim = indexOf('shim');
  const parentOf = (index: number): number => (index >= FIRST_POD_ROW && rows[shim]?.pid ? shim : 0);
  const links = {
    call: { from: indexOf('kubelet'), to: indexOf('containerd'), label: `gRPC: ${step.call}` },
    shim: { from: indexOf('containerd'), to: shim, label: 'starts it' },
    runc: { from: shim, to: current, label: 'runc starts it, then exits' },
    present:
      current < 0 || parentOf(current) !== shim
        ? undefined
        : { from: shim, to: current, label: 'runc started it, then exited' },
    loss: undefined,
  };
  const link = links[step.stage];
  return (
    <section className={css.processes} aria-label={`Processes on ${host}`}>
      <Heading title={`Processes on ${host}`} />
      <small className={css.pidLabel} aria-hidden="true">
        PID
      </small>
      {rows.map((row, index) => {
        const { role, command, container, pid } = row;
        const parent = parentOf(index);
        const target = targetOf(row);
        const remark = container !== undefined && container !== command && container;
        const look = {
          className: css.process,
          style: lines(index),
          'data-depth': index === 0 ? 0 : index < FIRST_POD_ROW ? 1 : 2,
        };
        const label = (
          <span translate="no">
            {(role === 'kubelet' || role === 'containerd') && <ComponentIcon program={role} />}
            {command} {remark && <small>{remark}</small>}
          </span>
        );
        if (pid === undefined)
          return (
            <p key={container ?? role + index} {...look} data-absent data-failed={index === current && step.failed}>
              {label} <small>{row.isInBackOff ? 'in back-off' : 'not running'}</small>
            </p>
          );
        return [
          index > 0 && (
            <i
              key="branch"
              className={css.branch}
              data-depth={parent === 0 ? 1 : 2}
              data-long={parent === 0 && index >= FIRST_POD_ROW}
              style={lines(parent, index - parent + 1)}
            />
          ),
          <button
            key={container ?? role + index}
            {...look}
            {...offer(commandForProcess(row), pid)}
            data-current={index === current}
            data-target={targetId(target)}
            data-aimed={sameTarget(aimedAt, target) || undefined}
            {...(target.kind === 'pod' && { 'data-key': target.key, 'data-host': host, 'data-label': command })}
          >
            {label} <span className="visually-hidden">PID</span> <code>{pid}</code>
            {index > 0 && <span className="visually-hidden">{`, child of ${rows[parent]?.command}`}</span>}
          </button>,
        ];
      })}
      {link && link.to >= 0 && (
        <p className={css.link} style={lines(link.from, link.to - link.from + 1)} data-stage={step.stage}>
          <small>{link.label}</small>
        </p>
      )}
    </section>
  );
}

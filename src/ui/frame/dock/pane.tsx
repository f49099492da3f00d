import type { ReactNode } from 'react';
import { EtcdLog } from '../../etcd-log/etcd-log.tsx';
import { EventList } from '../../records/event-list.tsx';
import { useView } from '../../session/use-run.ts';
import { useHidesCluster } from '../../stores/guide.ts';
import { TouchKeys } from '../../terminal/touch-keys.tsx';
import { Boundary, late } from '../../widgets/boundary.tsx';
import { NeedsHistory } from '../../widgets/needs-history.tsx';
import css from '../../widgets/panes/dock.module.css';
import { leaveByEscape } from './leave-by-escape.ts';
import { PaneTabs, type Front, type PaneProps } from './pane-tabs.tsx';

const Terminal = late(async () => (await import('../../terminal/terminal.tsx')).TerminalScreen);
const Editor = late(async () => (await import('../../editor/editor.tsx')).YamlEditor);

const RECORDS = {
  etcd: EtcdLog,
  events: EventList,
  dashboard: late(async () => (await import('../../dashboard/page-dashboard.tsx')).PageDashboard),
  messages: late(async () => (await import('../../records/messages.tsx')).Messages),
  internet: late(async () => (await import('../../records/internet.tsx')).Internet),
  invariants: late(async () => (await import('../../records/invariant-list.tsx')).InvariantList),
};

const LOADING = <p className={css.loading}>Loading</p>;

/** Tabs with their content. Terminals and the editor stay mounted behind other tabs. */
export function Pane(props: PaneProps): ReactNode {
  const { area, hasEditor, hasRecords } = props;
  const front = useView(({ left, showsRecords }): Front => {
    if (area !== 'terminal') return area;
    return hasRecords && showsRecords ? 'records' : hasEditor ? left.kind : 'terminal';
  });
  const sessions = useView((view) => view.sessions);
  const session = useView((view) => view.session);
  const edited = useView((view) => view.edited);
  const right = useView((view) => view.right);
  // The dock enlarges a terminal and the editor beside it together.
  const isLarge = useView((view) =>
    front === 'records' ? view.large : view.largeLeft && area === 'terminal' && (hasEditor || !view.edited),
  );
  const hidesCluster = useHidesCluster();
  const Records = RECORDS[right];
  return (
    <div
      className={`${css.pane} ${isLarge ? css.large : ''}`}
      style={{ gridArea: area }}
      data-side={area !== 'terminal' || undefined}
      {...(front === 'records' && {
        'data-records': true,
        'data-pane': true,
        role: 'group',
        'aria-label': 'records pane',
      })}
    >
      <PaneTabs {...props} front={front} />
      <div className={css.body} data-pane={front !== 'records' || undefined}>
        {area === 'terminal' &&
          sessions.map((one) => (
            <div key={one} ref={leaveByEscape} className={css.fill} hidden={front !== 'terminal' || one !== session}>
              <Boundary part="The terminal" loading={LOADING}>
                <Terminal session={one} front={front === 'terminal' && one === session} />
              </Boundary>
            </div>
          ))}
        {hasEditor && edited && (
          <div ref={leaveByEscape} className={css.fill} hidden={front !== 'editor'}>
            <Boundary part="The editor" loading={LOADING}>
              <Editor front={front === 'editor'} />
            </Boundary>
          </div>
        )}
        {front === 'records' && (
          <Boundary key={right} part="This tab">
            <NeedsHistory>
              {hidesCluster ? <p className={css.loading}>This tab is hidden in this round.</p> : <Records />}
            </NeedsHistory>
          </Boundary>
        )}
      </div>
      {front === 'terminal' && <TouchKeys />}
    </div>
  );
}

import type { Judge } from '../../course/judge.ts';
import type { Show } from '../../course/lesson.ts';
import { showBelief } from '../machines/show-belief.ts';
import type { Run } from '../session/run.ts';

/** Changes the page as a lesson's `show` block says. The caller sets the speed. */
export function applyShow(run: Run, judge: Judge, show: Show): void {
  const { set } = run.view.getState();
  const { view, inside, select, tab, records, belief, traffic, details, charts, editor, follow } = show;
  if (view !== undefined) set({ mode: view });
  if (inside !== undefined) set({ inside: inside === 'off' ? undefined : { view: inside } });
  if (belief === 'on') showBelief(run);
  else if (belief === 'off') set({ belief: false });
  else if (belief !== undefined) {
    const [host = '', program = ''] = judge.fill(belief).split('/');
    set({ belief: true, believer: { host, program } });
  }
  if (select !== undefined) set({ selected: judge.target(select) });
  if (tab !== undefined) set({ tab });
  if (records === 'off') set({ isSplit: false, showsRecords: false });
  else if (records !== undefined)
    set({ right: records, isRawLog: records === 'etcd', isSplit: true, showsRecords: false, edited: false });
  if (traffic !== undefined) set({ allTraffic: traffic === 'all' });
  if (details !== undefined) set({ details: details === 'on' });
  if (charts !== undefined) set({ charts: charts === 'off' ? undefined : judge.fill(charts) });
  if (editor !== undefined) set({ left: { kind: 'editor', file: editor } });
  if (follow === 'on') set({ follow: { kind: 'command' }, mode: 'machines', belief: false });
  if (follow === 'off') {
    set({ follow: undefined });
    run.playhead.backToNow();
  }
}

import { browserInputOf, browserLinesOf } from '../../course/browser-lines.ts';
import type { Judge } from '../../course/judge.ts';
import type { Line, Part, Show } from '../../course/lesson.ts';
import { messageOf } from '../../proof/actions.ts';
import { deepEqual } from '../../lib/json.ts';
import { showBelief } from '../machines/show-belief.ts';
import type { Run } from '../session/run.ts';
import type { JudgedRun } from './judged-run.ts';
import type { Position } from './position.ts';

/** Changes the page as a lesson's `show` block says. The caller sets the speed. */
export function applyShow(run: Run, judge: Judge, show: Show): void {
  const { set } = run.view.getState();
  const { view, inside, select, tab, records, belief, traffic, details, charts, editor, follow, browser } = show;
  if (browser !== undefined) set({ browser: browser.isOpen });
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
  if (editor === 'off') set({ edited: false, left: { kind: 'terminal', session: run.view.getState().session } });
  else if (editor !== undefined) set({ left: { kind: 'editor', file: editor } });
  if (follow === 'on') set({ follow: { kind: 'command' }, mode: 'machines', belief: false });
  if (follow === 'off') {
    set({ follow: undefined });
    run.playhead.backToNow();
  }
}

/** Loads the last address that the step's new parts show. A resumed run may have loaded it already. */
export function loadShownPage(
  { run: { work, control }, judge }: JudgedRun,
  { step, index }: Position,
  parts: readonly Part[],
): void {
  const linesOf = (own: readonly Part[]): Line[] => browserLinesOf(own.filter((part) => parts.includes(part)));
  const revealed = linesOf(step.reveal);
  const { since: begunAt = 0, doneAt = 0 } = judge.results[index] ?? {};
  const [lines, since] = revealed.length > 0 ? [revealed, doneAt] : [linesOf([...step.intro, ...step.task]), begunAt];
  const wanted = lines.flatMap(({ text }) => browserInputOf(judge.command(text)) ?? []);
  if (wanted.length === 0) return;
  const sent = (work.recording()?.inputs ?? []).filter(({ at }) => at >= since).map(messageOf);
  if (sent.some((message) => message?.kind === 'browser' && deepEqual(message.input, wanted[0]))) return;
  for (const input of wanted) void control.browse(input);
}

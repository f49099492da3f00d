import { useEffect, useRef, type ReactNode } from 'react';
import type { BrowserView } from '../../observe/selectors/browser.ts';
import { SECOND } from '../../sim/env.ts';
import { announce } from '../base/announce.ts';
import { useBrowser } from '../session/use-browser.ts';
import { useIsUntouched, useRun, useTrace } from '../session/use-run.ts';
import { useHidesCluster, useVeil } from '../stores/guide.ts';
import { isPast } from '../stores/trace-store.ts';
import app from '../widgets/app.module.css';
import { AddressBar } from './address-bar.tsx';
import css from './browser.module.css';
import { FailurePage, LoginPage, StartPage } from './own-pages.tsx';
import { PageFrame } from './page-frame/page-frame.tsx';
import { Results } from './results.tsx';
import { hostOf, newsOf } from './words.ts';

export interface BrowserProps {
  /** There is no inspector or map to lead to. */
  readonly isPlain?: boolean;
}

/** A load that takes longer than this dims the page. */
const SLOW_LOAD = 0.5 * SECOND;

/** The laptop's browser. It only shows the program's notes and sends it inputs. */
export function Browser({ isPlain = false }: BrowserProps): ReactNode {
  const browser = useBrowser();
  const veil = useVeil() ?? 'future';
  const isVeiled = useHidesCluster() || veil !== 'future';
  const canExplain = !isPlain && !isVeiled;
  useSpokenLoads(browser);
  return (
    <aside className={css.browser} aria-label="browser">
      <AddressBar browser={browser} isPlain={isPlain} />
      <div className={css.page}>
        <Content browser={browser} canExplain={canExplain} />
        <Waiting pending={browser.pending} />
      </div>
      <Results browser={browser} canExplain={canExplain} />
    </aside>
  );
}

function Content({ browser, canExplain }: { readonly browser: BrowserView; readonly canExplain: boolean }): ReactNode {
  const { control } = useRun();
  const { last, result, pending } = browser;
  if (last === undefined || result === undefined) return pending === undefined && <StartPage />;
  if (result === 'dropped') return <p className={css.own}>To save memory, this page was discarded from the history.</p>;
  switch (result.kind) {
    case 'page':
      return (
        <PageFrame
          html={result.html}
          title={`Simulated page: ${result.title || hostOf(last.url)}`}
          url={last.url}
          onInput={(input) => void control.browse(input)}
        />
      );
    case 'text':
      return (
        <pre className={css.text} translate="no" role="group" aria-label="Simulated page" tabIndex={0}>
          {result.text || <i>The response is empty.</i>}
        </pre>
      );
    case 'login':
      return <LoginPage key={last.url} url={last.url} realm={result.realm} />;
    case 'failure':
      return <FailurePage load={last} failure={result} canExplain={canExplain} />;
  }
}

/** Covers the page during a slow load, and during a user's load that can't proceed because the clock is paused. */
function Waiting({ pending }: Pick<BrowserView, 'pending'>): ReactNode {
  const { playhead } = useRun();
  const seconds = useTrace(({ status }) => {
    const waited = pending === undefined ? 0 : status.now - pending.startedAt;
    return waited < SLOW_LOAD ? undefined : Math.round(waited / SECOND);
  });
  const isPaused = useTrace((state) => pending !== undefined && !state.status.running && !isPast(state));
  if (pending === undefined || (seconds === undefined && (!isPaused || pending.by === 'repeat'))) return null;
  return (
    <div className={css.waiting} data-brief={seconds === undefined || undefined}>
      <p>
        Waiting for <span translate="no">{hostOf(pending.url)}</span>…{seconds !== undefined && <b> {seconds} s</b>}
      </p>
      {isPaused && (
        <p>
          The clock is paused.{' '}
          <button type="button" className={app.button} onClick={() => playhead.toggle()}>
            Resume
          </button>
        </p>
      )}
    </div>
  );
}

/** Loads that were there before, and those of a replay or an example's setup, aren't news. */
function useSpokenLoads({ recent, result }: BrowserView): void {
  const run = useRun();
  const isUntouched = useIsUntouched();
  const heard = useRef(recent.at(-1)?.load ?? 0);
  useEffect(() => {
    const since = heard.current;
    heard.current = Math.max(since, recent.at(-1)?.load ?? 0);
    const { replaying, arriving } = run.state.getState();
    if (replaying || arriving !== undefined || isUntouched) return;
    const news = newsOf(recent, since, typeof result === 'object' && result.kind === 'page' ? result.title : '');
    if (news !== undefined) announce(`Browser: ${news}`);
  }, [run, recent, result, isUntouched]);
}

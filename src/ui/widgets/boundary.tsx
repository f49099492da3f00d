import { Component, createContext, lazy, Suspense, useContext, type ComponentType, type ReactNode } from 'react';
import { createStore } from 'zustand';
import { messageOf } from '../session/messages.ts';
import { isLoadError, reportProblem } from '../session/problems.ts';
import { checkForUpdate, useUpdate } from '../session/update.ts';
import { singleFile } from '../base/single-file.ts';
import { Notices } from './notice-area.tsx';
import css from './boundary.module.css';

/** The ways in which a page can protect its user's work. */
export interface Rescue {
  readonly download?: () => Promise<void>;
  /** Rejects if a reload would lose work. */
  readonly save?: () => Promise<void>;
}

export const RescueContext = createContext<Rescue>({});

/** Counts the parts that have come back. Portals into them must look for their place again. */
export const recoveries = createStore(() => 0);

interface Props {
  /** The subject of the message: "The inspector". */
  readonly part: string;
  /** The part's area in its parent's grid. */
  readonly area?: string;
  /** The part tries again when this value changes. */
  readonly shows?: unknown;
  readonly loading?: ReactNode;
  /** Puts the message into a dialog or a card. */
  readonly frame?: (message: ReactNode) => ReactNode;
  /** More buttons. */
  readonly buttons?: ReactNode;
  readonly children: ReactNode;
}

interface State {
  readonly failure?: { readonly error: unknown } | undefined;
  readonly hasTried?: boolean;
}

/** Its children load late and fail without harm to the rest of the page. */
export class Boundary extends Component<Props, State> {
  override state: State = {};

  static getDerivedStateFromError(error: unknown): State {
    return { failure: { error } };
  }

  override componentDidCatch(): void {
    for (const forget of failedLoads.splice(0)) forget();
  }

  override componentDidUpdate({ shows }: Props, { failure }: State): void {
    if (failure === undefined) return;
    if (this.state.failure === undefined) recoveries.setState((count) => count + 1);
    else if (shows !== this.props.shows) this.setState({ failure: undefined });
  }

  override render(): ReactNode {
    const { part, area, loading, frame, buttons, children } = this.props;
    const { failure, hasTried } = this.state;
    if (failure === undefined) return <Suspense fallback={loading}>{children}</Suspense>;
    const retry = (): void => this.setState({ failure: undefined, hasTried: true });
    const message = (
      <div className={css.failed} style={{ gridArea: area }} role="alert">
        <FailureMessage
          part={part}
          error={failure.error}
          hasTried={hasTried === true}
          retry={retry}
          buttons={buttons}
        />
      </div>
    );
    return frame?.(message) ?? message;
  }
}

interface FailureProps extends Pick<Props, 'part' | 'buttons'> {
  readonly error: unknown;
  readonly hasTried: boolean;
  readonly retry: () => void;
}

function FailureMessage({ part, error, hasTried, retry, buttons }: FailureProps): ReactNode {
  const update = useUpdate();
  const isMissing = isLoadError(error);
  const isOutdated = isMissing && update === 'available';
  const advice = {
    available: 'Reload to get the new version of Kubarium.',
    checking: '',
    // Older browsers remember a failed import until the next reload.
    none: hasTried ? 'If you are online, try reloading.' : 'Check your connection.',
  };
  return (
    <>
      <p title={messageOf(error)}>
        <b>{`${part} ${isMissing ? 'could not be loaded' : 'stopped working'}.`}</b> {isMissing && advice[update]}
      </p>
      <div>
        {!isOutdated && (
          <button type="button" onClick={retry}>
            Try again
          </button>
        )}
        {(isOutdated || (isMissing && hasTried)) && <ReloadButton />}
        {buttons}
      </div>
    </>
  );
}

/** A frame for a part that has no place of its own in the layout. */
export const inCard = (message: ReactNode): ReactNode => (
  <Notices>
    <div className={css.card}>{message}</div>
  </Notices>
);

const failedLoads: (() => void)[] = [];
const failedStyles = new Set<HTMLLinkElement>();

/** After `preload`, the component renders at once. Call it only while none is mounted. */
export type Late<P> = ComponentType<P> & { preload(): Promise<void> };

/** As React's `lazy`, which never forgets a failed load. This one loads again after a boundary has shown the failure. */
export function late<P extends object>(load: () => Promise<ComponentType<P>>): Late<P> {
  const create = (hasFailed: boolean): ComponentType<P> =>
    lazy(async () => {
      try {
        const hasStyles = await loadFailedStyles();
        // The missing styles may belong to another part, so they do not stop a first attempt.
        if (hasFailed && !hasStyles) throw new Error('Unable to preload CSS');
        return { default: await load() };
      } catch (error) {
        void checkForUpdate();
        failedLoads.push(() => (Loaded = create(true)));
        throw error;
      }
    });
  let Loaded = create(false);
  const preload = async (): Promise<void> => void (Loaded = await load());
  return Object.assign((props: P) => <Loaded {...props} />, { preload });
}

/** Vite asks for each style sheet only once, so a part would come back without its styles. */
export function noteFailedStyles(): void {
  const note = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement && target.rel === 'stylesheet') failedStyles.add(target);
  };
  document.head.addEventListener('error', note, true);
}

async function loadFailedStyles(): Promise<boolean> {
  const loads = [...failedStyles].map((link) => {
    const again = link.cloneNode();
    failedStyles.delete(link);
    link.replaceWith(again);
    return new Promise((done) => ['load', 'error'].forEach((type) => again.addEventListener(type, done)));
  });
  await Promise.all(loads);
  return failedStyles.size === 0;
}

export function ReloadButton({ className }: { readonly className?: string }): ReactNode {
  const { save } = useContext(RescueContext);
  const reload = async (): Promise<void> => {
    let problem = "The server isn't responding, so the page wasn't reloaded. Try again when you are online.";
    try {
      const response = singleFile ? undefined : await fetch(location.href, { cache: 'no-store' });
      if (response?.ok === false) throw new Error(`HTTP ${response.status}`);
      problem = 'Your work could not be saved. Download the run, and then reload the page yourself.';
      await save?.();
      location.reload();
    } catch (error) {
      reportProblem(problem, error, true);
    }
  };
  return (
    <button type="button" className={className} onClick={() => void reload()}>
      {save === undefined ? 'Reload' : 'Save and reload'}
    </button>
  );
}

import { useMemo, type ReactNode } from 'react';
import type { DifferenceLine } from '../../course/experiment/experiment.ts';
import { freshAt } from '../../explain/headline/index.ts';
import { shownNames } from '../../observe/model/shown-names.ts';
import { Icon } from '../base/icons.tsx';
import { useRun } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';
import { Boundary } from '../widgets/boundary.tsx';
import css from './column.module.css';
import type { Column } from './comparison.ts';
import { useMissedActions } from './missed-actions.ts';
import { Picture } from './picture.tsx';
import { ScoreBox } from './score-box.tsx';
import { sentenceOf } from './sentence.ts';
import { Strip } from './strip.tsx';
import { useComparisonState, useExperiment } from './use-comparison.ts';
import type { Reading } from './use-reading.ts';
import { VerdictList } from './verdict-list.tsx';
import type { Aftermaths } from './verdicts.ts';

interface Props {
  readonly column: Column;
  readonly index: number;
  readonly reading: Reading | undefined;
  /** They replace the score in a comparison of snapshot runs. */
  readonly aftermaths: Aftermaths | undefined;
  readonly isFinal: boolean;
  readonly isBest: boolean;
  readonly showsControlPlane: boolean;
  /** Undefined: it is too late for a prediction. */
  readonly pick: (() => void) | undefined;
  /** The user has pressed something in this column, so a selection belongs to its cluster. */
  readonly touch: () => void;
}

const SIGNS: Readonly<Record<DifferenceLine['kind'], string>> = { added: '+ ', removed: '- ', command: '$ ', note: '' };

/** One cluster. It needs its own `RunContext`. */
export function VariantColumn(props: Props): ReactNode {
  const { column, index, reading, aftermaths, isFinal, isBest, showsControlPlane, pick, touch } = props;
  const { id, variant, failure } = column;
  const { comparison, openCluster } = useExperiment();
  const { view, score } = comparison.experiment;
  const isPredicted = useComparisonState(({ guess }) => guess === index);
  const canOpen = useComparisonState(({ phase }) => phase === 'ready') && failure === undefined;
  const missed = useMissedActions(index);
  return (
    <section
      className={css.column}
      aria-label={`${id}: ${variant.name}`}
      data-winner={(isBest && isFinal) || undefined}
      onClickCapture={touch}
    >
      <header>
        {/* The buttons above the columns make the same choice, also by keyboard. */}
        <h3 onClick={pick} data-pickable={pick !== undefined || undefined}>
          <span data-predicted={isPredicted || undefined}>{id}</span> {variant.name}
        </h3>
        <button
          type="button"
          className={css.link}
          aria-label="Open this cluster"
          title="Open this cluster: it continues as an ordinary run"
          aria-disabled={!canOpen}
          onClick={() => canOpen && openCluster(index)}
        >
          Open
        </button>
      </header>
      <pre className={css.lines} translate="no">
        {variant.lines.map(({ kind, text }, i) => (
          <span key={i} data-kind={kind}>
            {SIGNS[kind]}
            {kind === 'command' ? text.split(' ').flatMap((word, j) => [<code key={j}>{word}</code>, ' ']) : text}
          </span>
        ))}
        {missed !== '' && <strong role="alert">{missed}</strong>}
      </pre>
      {failure !== undefined && (
        <div className={css.failure} role="alert">
          <b>This variant could not be set up.</b> <samp>{failure.message}</samp> It stopped at line {failure.line}.
        </div>
      )}
      {failure === undefined && reading !== undefined && (
        <Boundary part={`Column ${id}`}>
          <Picture view={view} showsControlPlane={showsControlPlane} reading={reading} />
          {aftermaths !== undefined ? (
            <VerdictList aftermaths={aftermaths} index={index} />
          ) : (
            <>
              <ScoreBox index={index} score={score} results={reading.results}>
                {isBest && (
                  <p className={css.best}>
                    <Icon name="check" /> {isFinal ? 'Best' : 'Best so far'}
                  </p>
                )}
              </ScoreBox>
              <Strip id={id} reading={reading} />
              <Sentence index={index} reading={reading} isFinal={isFinal} refusal={column.refusal} />
            </>
          )}
        </Boundary>
      )}
    </section>
  );
}

/** A longer one gets a smaller font, so that it still fits into three lines. */
const LONG_SENTENCE = 95;

type SentenceProps = Pick<Props, 'index' | 'isFinal'> & Pick<Column, 'refusal'> & { readonly reading: Reading };

function Sentence({ index, reading, isFinal, refusal }: SentenceProps): ReactNode {
  const { trace, options, view } = useRun();
  const { score } = useExperiment().comparison.experiment;
  const from = useComparisonState((state) => state.from);
  const epoch = options.recording?.epoch ?? options.epoch;
  const sentence = useMemo(() => {
    const { model, status } = trace.getState();
    const measures = reading.results[index];
    const fresh = freshAt(status.running ? status.speed : 1) / 2;
    const moment = { world: model.world, history: model.history, now: status.now, epoch, fresh };
    return measures && sentenceOf(moment, { score, from, measures, isFinal });
  }, [trace, reading, index, epoch, score, from, isFinal]);
  const why = (): void => {
    const { subject: selected = { kind: 'run' }, question: name = '' } = sentence ?? {};
    view.getState().set({ selected, asked: { about: targetId(selected), name, isDirect: true } });
  };
  return (
    <div className={css.sentence}>
      <p>
        <span data-says data-long={(sentence?.text.length ?? 0) > LONG_SENTENCE || undefined}>
          {sentence?.text}
        </span>
        {refusal !== undefined && <small>The last action failed here: {shownNames(refusal)}</small>}
      </p>
      <button type="button" className={css.link} onClick={why}>
        Why?
      </button>
    </div>
  );
}

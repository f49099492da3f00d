import { use, useEffect, useId, useState, type ReactNode } from 'react';
import { Markdown } from '../widgets/markdown.tsx';
import { Language } from './parts.tsx';
import css from './prediction.module.css';
import { isGuessFor, secondsText, toggled, type Guess, type Question } from './question.ts';
import { TimeScale } from './time-scale.tsx';
import { STOPS } from './time-stops.ts';

interface Props {
  readonly question: Question;
  readonly onGuess: (guess: Guess) => void;
  /** The word on the button. */
  readonly submit?: string;
  /** Reports options that the user picks elsewhere, such as on the map. Returns a function that ends the reports. */
  readonly watchPicks?: ((pick: (id: string) => void) => () => void) | undefined;
}

const noAction = (): undefined => undefined;

/** Asks a question and takes one guess. It needs no run. Give it the question's id as its key. */
export function PredictionInput({ question, onGuess, submit = 'Predict', watchPicks }: Props): ReactNode {
  const id = useId();
  const [guess, setGuess] = useState<Guess>();
  const chosen = typeof guess === 'object' ? guess : [];
  useEffect(
    () => watchPicks?.((option) => setGuess((old) => toggled(question, typeof old === 'object' ? old : [], option))),
    [watchPicks, question],
  );
  const isReady = isGuessFor(question, guess);
  return (
    <form
      className={css.prediction}
      aria-label="prediction"
      data-kind={question.kind}
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady) onGuess(guess);
      }}
    >
      <div id={id} className={css.question} lang={use(Language)}>
        <Markdown text={question.text} topLevel={3} actionOf={noAction} />
      </div>
      {question.kind === 'when' && <WhenInput labelId={id} guess={guess} choose={setGuess} />}
      {question.kind === 'number' && (
        <input
          type="number"
          min={0}
          step="any"
          aria-labelledby={id}
          onChange={({ target }) => setGuess(target.valueAsNumber)}
        />
      )}
      {question.options.length > 0 && (
        <Options
          question={question}
          labelId={id}
          chosen={chosen}
          choose={(option) => setGuess(toggled(question, chosen, option))}
        />
      )}
      <footer>
        <button type="submit" disabled={!isReady}>
          {submit}
        </button>
        {question.many && !question.ordered && chosen.length === 0 && (
          <button type="button" onClick={() => onGuess([])}>
            None of them
          </button>
        )}
        <small>{adviceOf(question, watchPicks !== undefined)}</small>
      </footer>
    </form>
  );
}

function adviceOf({ kind, many, ordered }: Question, hasMap: boolean): string {
  if (kind === 'when') return 'Move the flag to your guess.';
  if (kind === 'number') return 'Type a number.';
  const place = kind === 'which' && hasMap ? ', here or on the map' : '';
  return `${ordered ? 'Choose them in order' : many ? 'Choose one or more' : 'Choose one'}${place}.`;
}

interface WhenProps {
  readonly labelId: string;
  readonly guess: Guess | undefined;
  readonly choose: (seconds: number) => void;
}

/** The flag starts without a time, because any first value would steer the guess. */
function WhenInput({ labelId, guess, choose }: WhenProps): ReactNode {
  const seconds = typeof guess === 'number' ? guess : STOPS[0];
  const text = guess === undefined ? '?' : secondsText(seconds);
  const take = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void =>
    choose(STOPS[currentTarget.valueAsNumber] ?? seconds);
  return (
    <TimeScale marks={[{ seconds, label: text, kind: 'guess' }]}>
      <input
        type="range"
        min={0}
        max={STOPS.length - 1}
        value={STOPS.findIndex((stop) => stop === seconds)}
        aria-labelledby={labelId}
        aria-valuetext={guess === undefined ? 'no guess yet' : text}
        onChange={take}
        onClick={take}
      />
    </TimeScale>
  );
}

interface OptionsProps {
  readonly question: Question;
  readonly labelId: string;
  readonly chosen: readonly string[];
  readonly choose: (id: string) => void;
}

function Options({ question: { options, many, ordered }, labelId, chosen, choose }: OptionsProps): ReactNode {
  return (
    <div className={css.options} role={many ? 'group' : 'radiogroup'} lang={use(Language)} aria-labelledby={labelId}>
      {options.map(({ id, label }) => (
        <label key={id}>
          <input
            type={many ? 'checkbox' : 'radio'}
            name={labelId}
            checked={chosen.includes(id)}
            onChange={() => choose(id)}
          />
          {ordered && chosen.includes(id) && <b>{chosen.indexOf(id) + 1}.</b>}
          <span>
            {label.split('`').map((part, index) =>
              index % 2 === 0 ? (
                part
              ) : (
                <code translate="no" key={index}>
                  {part}
                </code>
              ),
            )}
          </span>
        </label>
      ))}
    </div>
  );
}

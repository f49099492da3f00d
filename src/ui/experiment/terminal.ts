// One terminal for all clusters. A typed line goes to each of them, and their output comes back labelled.
import { LAPTOP_HOME } from '../../cli/terminal/home.ts';
import { parseInput, SETUP_SESSION, type TerminalOutput } from '../../cli/terminal/messages.ts';
import { VARIANT_IDS } from '../../course/experiment/experiment.ts';
import { ACTION_SESSION } from '../../course/experiment/lockstep.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import type { TraceListener } from '../session/run.ts';
import type { Terminals } from '../session/terminals.ts';
import { TERMINAL } from '../stores/trace-store.ts';
import { dim } from '../terminal/screen-style.ts';

/** Output waits this long for the other clusters, so that each cluster's lines stay together. */
const HOLD = SECOND;
const CLEAR = /^[^]*\x1b\[[23]J(?:\x1b\[H)?/;
const ALONE = 'Choose Open this cluster to do that.\n';
const DECLINED: Partial<Record<TerminalOutput['kind'], string>> = {
  edit: `An experiment has no editor. ${ALONE}`,
  download: `An experiment doesn't download from the real internet. ${ALONE}`,
  clone: `An experiment doesn't download from the real internet. ${ALONE}`,
};

/** A terminal that neither the actions nor the recorded runs use, because a command may still be running there. */
export function freeSession(starts: readonly Recording[]): number {
  const used = starts.flatMap(({ inputs }) =>
    inputs.flatMap((input) => (input.kind === 'text' && input.process === TERMINAL && parseInput(input.text)) || []),
  );
  return used.reduce(
    (free, { session }) => (session < SETUP_SESSION ? Math.max(free, session + 1) : free),
    ACTION_SESSION + 1,
  );
}

/** Equal outputs are shown once. Undefined: that cluster has stopped. */
export function labelled(outputs: readonly (string | undefined)[]): string {
  const texts = outputs.map((output) => output?.replace(CLEAR, ''));
  const clear = outputs.map((output) => CLEAR.exec(output ?? '')?.[0]).find(Boolean) ?? '';
  const blocks = [...new Set(texts)].map((text) => {
    if (text === undefined || text === '') return '';
    const ids = VARIANT_IDS.filter((_, i) => texts[i] === text);
    const label = dim(`${(ids.length === texts.length ? 'all' : ids.join('+')).padEnd(3)} │ `);
    return text
      .replace(/\n$/, '')
      .split('\n')
      .map((line) => `${label}${line}\n`)
      .join('');
  });
  return clear + blocks.join('');
}

interface Source {
  held: string;
  /** The lines that it has read in each session, and the latest prompt of the user's. */
  readonly echoes: Map<number, number>;
  prompt: TerminalOutput | undefined;
  reached: Micros;
}

export class MergedTerminal {
  readonly #terminals: Pick<Terminals, 'hear'>;
  readonly #session: number;
  readonly #isLive: (index: number) => boolean;
  readonly #sources: Source[] = [];
  #heldSince: Micros | undefined;

  /** `terminals` gets the messages of all sessions as those of the user's `session`. */
  constructor(terminals: Pick<Terminals, 'hear'>, session: number, isLive: (index: number) => boolean) {
    this.#terminals = terminals;
    this.#session = session;
    this.#isLive = isLive;
    // Otherwise, an action's output would look like that of a running command.
    this.#show({ session, kind: 'prompt', text: 'laptop:~$ ', place: LAPTOP_HOME }, 0);
  }

  /** The listener for the next cluster's trace. It ignores everything before `from`. */
  listener(from: Micros): TraceListener {
    const source: Source = { held: '', echoes: new Map(), prompt: undefined, reached: 0 };
    this.#sources.push(source);
    return {
      part: 'The terminal',
      see: (event) => {
        if (event.kind !== 'output' || event.process !== TERMINAL || event.at < from) return;
        for (const line of event.text.split('\n').filter(Boolean))
          this.#take(source, JSON.parse(line) as TerminalOutput, event.at);
      },
      reached: (now) => {
        source.reached = now;
        const live = this.#sources.filter((_, i) => this.#isLive(i));
        if (live.some(({ reached }) => reached < now)) return;
        const prompt = live.every((each) => each.prompt !== undefined) ? source.prompt : undefined;
        if (prompt !== undefined || now >= (this.#heldSince ?? Infinity) + HOLD) this.#flush(now);
        if (prompt === undefined) return;
        for (const each of live) each.prompt = undefined;
        this.#show(prompt, now);
      },
    };
  }

  #take(source: Source, message: TerminalOutput, at: Micros): void {
    const { kind, session } = message;
    if (session >= SETUP_SESSION) return;
    const isOwn = session === this.#session;
    if (isOwn && (kind === 'prompt' || kind === 'exit')) source.prompt = message;
    if (kind === 'echo') {
      const count = (source.echoes.get(session) ?? 0) + 1;
      const isFirst = this.#sources.every(({ echoes }) => (echoes.get(session) ?? 0) < count);
      source.echoes.set(session, count);
      if (isOwn) source.prompt = undefined;
      if (!isFirst) return;
      this.#flush(at);
      this.#show(isOwn ? message : { session, kind: 'output', text: `${dim('action $')} ${message.text}\n` }, at);
    }
    const text = kind === 'output' ? message.text : DECLINED[kind];
    if (text === undefined) return;
    source.held += text;
    this.#heldSince ??= at;
  }

  #flush(at: Micros): void {
    const text = labelled(this.#sources.map(({ held }, i) => (this.#isLive(i) ? held : undefined)));
    for (const source of this.#sources) source.held = '';
    this.#heldSince = undefined;
    if (text !== '') this.#show({ session: this.#session, kind: 'output', text }, at);
  }

  #show(message: TerminalOutput, at: Micros): void {
    this.#terminals.hear(JSON.stringify({ ...message, session: this.#session }), at);
  }
}

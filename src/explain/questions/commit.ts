import type { CommandChain } from '../../observe/model/command-chains.ts';
import { MAX_WRITES, type Command } from '../../observe/model/commands.ts';
import { entryFate, hasEntry } from '../../observe/model/raft-entries.ts';
import type { History } from '../../observe/model/history.ts';
import { partsOfKey, PREFIX } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import type { Revision, World } from '../../observe/model/world.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { BOOKKEEPING } from '../../observe/model/exchanges.ts';
import { answerOfCommandError } from '../answers/missing-part.ts';
import { errorOf, requestSteps } from '../request-steps.ts';
import type { Step } from '../why.ts';
import { blamedForWrite } from '../../observe/diagnosis/blame.ts';
import { Rank, type Facts, type Finding, type Question } from './question.ts';
import { merged, stepOfCause, stepsFor, makeStep } from './steps.ts';
import { isWriteRequest } from '../../observe/selectors/message-labels.ts';

type Proposal = History['proposals']['items'][number];

const isOwn = (key: string): boolean =>
  !BOOKKEEPING.includes(partsOfKey(key).resource) && !key.startsWith(PREFIX.events);

/** The commands that have tried to change something or failed for lack of a part, the newest first. */
export function changingCommands(facts: Facts): Command[] {
  const { history } = facts;
  const unserved = history.chains.list.filter((chain) => answerOfCommandError(facts, errorOf(chain) ?? '', chain.at));
  const proposed = new Set(history.proposals.items.map(({ cause }) => cause));
  const sends = (id: string): boolean =>
    history.chains.list
      .find((chain) => chain.id === id)
      ?.packets.some((packet) => packet.protocol === 'api' && isWriteRequest(packet)) === true;
  return history.commands.items
    .filter(
      ({ id, writes }) =>
        writes.length > 0 || proposed.has(id) || sends(id) || unserved.some((chain) => chain.id === id),
    )
    .reverse();
}

export const commit: Question = {
  name: 'commit',
  text: 'Did my write commit?',
  label: 'Did it commit?',
  rank: (_, { target }) => (target.kind === 'command' ? Rank.first : undefined),
  offer: {
    needs: 'Change something with kubectl first.',
    candidates: (facts) =>
      changingCommands(facts)
        .slice(0, 1)
        .map(({ id }): Target => ({ kind: 'command', id })),
  },
  answer(facts, { target }) {
    const command = facts.history.commands.items.findLast(({ id }) => target.kind === 'command' && id === target.id);
    if (command === undefined)
      return { bad: false, says: 'There is no record of this command at this point in the run.', steps: [] };
    return outcomeOf(facts, command);
  },
};

/** The records of a command up to the shown moment. The page keeps them for the newest commands. */
function chainOf({ world, history }: Facts, id: string): CommandChain | undefined {
  const chain = history.chains.list.find((candidate) => candidate.id === id);
  if (chain === undefined) return undefined;
  const { ended, ...rest } = chain;
  const isPast = ({ at }: { readonly at: number }): boolean => at <= world.now;
  const end = ended === undefined || ended <= world.now ? chain : { ...rest, printed: '' };
  return { ...end, packets: chain.packets.filter(isPast), writes: chain.writes.filter(isPast) };
}

function outcomeOf(facts: Facts, command: Command): Finding {
  const { world, history } = facts;
  const { id, at, action } = command;
  const chain = chainOf(facts, id);
  const error = chain && errorOf(chain);
  const own = command.writes.filter(({ key }) => isOwn(key));
  // A command can also be about the bookkeeping itself, such as a quota.
  const writes = own.length > 0 || error !== undefined ? own : command.writes;
  const proposals = history.proposals.items.filter(
    ({ cause, text = '' }) => cause === id && isOwn(text.replace(/^\S+ /, '')),
  );
  const stuck = proposals.findLast(
    (proposal) => entryFate(world, proposal) !== 'committed' && !writes.some((write) => write.index >= proposal.index),
  );
  const write = writes[0];
  const hops = chain === undefined ? [] : requestSteps(chain);
  const isUnsure =
    hops.some(
      ({ bad, part, isRefused }) => bad === true && part !== 'laptop' && part !== 'kubectl' && isRefused !== true,
    ) ||
    (hops[0]?.part === 'kubectl' && hops[0].bad === true);
  const bad = stuck !== undefined || error !== undefined || isUnsure;
  const isHindered =
    stuck !== undefined || isUnsure || /refused|timeout|timed out|EOF|connect|Unauthorized/i.test(error ?? '');
  const via = hops.find(({ part }) => part === 'API server')?.actors[0]?.host;
  const missingPart = answerOfCommandError(facts, error ?? '', at);
  const fault = isHindered
    ? blamedForWrite(facts, 'laptop', 'terminal', at, Math.min(world.now, chain?.ended ?? stuck?.at ?? world.now), via)
    : undefined;
  const entry = stuck ?? proposals.find(({ index }) => index === write?.index);
  const steps = merged(
    stepsFor(history, missingPart?.causes?.[0] ?? fault),
    [stepOfCause(history, command)],
    hops.map(({ key, at: when, says, actors, lines, bad: fails = false }) =>
      makeStep('program', when, '', says, {
        key,
        bad: fails,
        isKey: true,
        place: { actors, lines },
        ...(key === 'etcd' && write ? { index: write.index } : {}),
      }),
    ),
    entry === undefined ? [] : [appendStep(entry)],
  );
  const [says, ...details] = verdictOf(world, {
    writes,
    isCut: command.writes.length >= MAX_WRITES,
    stuck,
    chain,
    isUnsure,
  });
  return {
    bad,
    says,
    details: [
      ...(missingPart === undefined ? [] : [missingPart.says]),
      ...details,
      ...(error !== undefined && write !== undefined ? ['The command still printed an error.'] : []),
    ],
    steps:
      stuck === undefined
        ? steps
        : [...steps, makeStep('missing', world.now, 'a majority', `stores entry ${stuck.index}`, { isUntimed: true })],
    effect:
      bad && action.by === 'terminal'
        ? { kind: 'command', line: action.line, at: chain?.ended ?? world.now }
        : undefined,
    diagram: entry || write || isUnsure ? { kind: 'write', index: (entry ?? write)?.index, cause: id } : undefined,
  };
}

function appendStep({ at, member, index, term }: Proposal): Step {
  const place = { actors: [{ host: member, program: 'etcd' }], lines: [] };
  return makeStep('program', at, member, `appends entry ${index} to its log as leader for term ${term}`, {
    index,
    place,
    isKey: true,
  });
}

interface Outcome {
  readonly writes: readonly Revision[];
  /** The history has kept only the newest writes. */
  readonly isCut: boolean;
  readonly stuck: Proposal | undefined;
  readonly chain: CommandChain | undefined;
  /** The request got no answer that says what became of it. */
  readonly isUnsure: boolean;
}

function verdictOf(world: World, { writes, isCut, stuck, chain, isUnsure }: Outcome): [string, ...string[]] {
  const earlier =
    writes.length === 0 ? [] : [`etcd committed ${counted(writes.length, 'earlier write')} from this command.`];
  if (stuck !== undefined) {
    const { index, member } = stuck;
    if (entryFate(world, stuck) === 'replaced')
      return [`No: ${member} appended it as entry ${index}, but a later leader overwrote that entry.`, ...earlier];
    const holders = [...world.members.values()].filter((peer) => hasEntry(peer, stuck)).map(({ host }) => host);
    return [
      `Not yet: entry ${index} is stored on ${listed(holders) || 'no member'}, and no leader has confirmed that a majority has it.`,
      'It may still be committed, even after the command has failed.',
      ...earlier,
    ];
  }
  const [write] = writes;
  if (write === undefined)
    return isUnsure
      ? [
          'Not so far: no etcd leader has appended it to the log.',
          'A request that is still in flight may arrive later.',
        ]
      : [
          chain !== undefined && chain.ended === undefined && chain.action.by === 'terminal'
            ? "Not so far: the command is still running and hasn't changed anything in etcd."
            : 'No: the command changed nothing in etcd.',
        ];
  const count = isCut ? `at least ${writes.length}` : writes.length;
  if (writes.length > 1)
    return [`Yes: etcd committed ${count} writes, the last as entry ${writes.at(-1)?.index ?? 0}.`];
  const { durableOn, voters } = chain?.writes.find(({ index }) => index === write.index) ?? {};
  const when =
    durableOn === undefined || voters === 1 ? '' : ` once ${durableOn.length} of ${voters ?? 0} members had it on disk`;
  return [`Yes: etcd committed it as entry ${write.index} (rv ${write.revision})${when}.`];
}

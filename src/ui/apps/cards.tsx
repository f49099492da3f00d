import type { ReactNode } from 'react';
import { groupBy } from '../../lib/group-by.ts';
import { visitCommand } from '../selectors/command-lines.ts';
import { marksOnObject } from '../selectors/fault-marks.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import type { Lane } from './arrangement.ts';
import type { Card } from './model.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { useWorld } from '../session/use-world.ts';
import css from './cards.module.css';
import { objectAt, useChoose, useDropTarget } from './choose.ts';
import { Chips, useDetails } from './details.tsx';
import { ShareLine } from './share.tsx';
import { VisitorsCard } from './visitors-card.tsx';

interface Props {
  readonly cards: readonly Card[];
  readonly lanes: readonly Lane[];
  /** Ids of the grid's rows. */
  readonly order: readonly string[];
  readonly isLarge: boolean;
  /** Cards keep to their own row, because headings cross their lanes. */
  readonly isGrouped: boolean;
}

/** The way of the traffic, left of the rows: visitors, load balancers, Ingresses, Gateways, routes and Services. */
export function Cards({ cards, lanes, order, isLarge, isGrouped }: Props): ReactNode {
  const { visitors } = useWorld('machines');
  const reached = new Set(cards.flatMap(({ kind, next }) => (kind === 'visitors' || kind === 'ingress' ? next : [])));
  for (const { id, next } of cards) if (reached.has(id)) for (const one of next) reached.add(one);
  const isVisited = ({ id, visits }: Card): boolean =>
    reached.has(id) && visits.some(({ url }) => visitors.some((visitor) => visitor.url === url));
  const byRow = groupBy(cards, ({ row }) => row);
  const cardsAt = (row: string, j: number): Card[] =>
    (byRow.get(row) ?? []).filter(({ kind }) => lanes[j]?.includes(kind));
  const isFree = (row: string, j: number): boolean => cardsAt(row, j).length === 0;
  const hasRouteInOnlyLane = lanes.length === 1 && cards.some(({ kind }) => kind === 'route' || kind === 'ingress');
  return order.flatMap((row, i) =>
    lanes.map((lane, j) => {
      // Large or many cards would stretch the row beside them, so their lane takes the whole height.
      const isWhole = !isGrouped && (isLarge || hasRouteInOnlyLane) && lane.length > 1;
      if (isWhole && i > 0) return null;
      const own = isWhole
        ? lane.flatMap((kind) => order.flatMap((id) => cardsAt(id, j).filter((card) => card.kind === kind)))
        : cardsAt(row, j);
      if (own.length === 0) return null;
      // A route and the cards before it stand beside all its backends, and the entrances of a shared lane beside all free rows, so that they make no row tall.
      const backends = isGrouped || lane.includes('service') ? [] : backendRows(cards, row);
      const isTall = !isGrouped && lane.length > 1 && !lane.includes('service');
      const end = order.findIndex((other, k) => k > i && !((isTall || backends.includes(other)) && isFree(other, j)));
      const start = lane.length > 1 && i === 0 ? 1 : i + 2;
      return (
        <div
          key={`${row} ${j}`}
          data-shared={lane.length > 1 || undefined}
          data-hangs={(isTall && !isWhole && order.length > 2) || undefined}
          data-whole={isWhole || undefined}
          className={css.stack}
          style={{
            gridColumn: j + 1,
            gridRow: isWhole ? '1 / -1' : `${start} / ${(end < 0 ? order.length : end) + 2}`,
            order: i * 2 + 1,
          }}
        >
          {own.map((card) =>
            card.kind === 'visitors' ? (
              <VisitorsCard key={card.id} card={card} />
            ) : (
              <ObjectCard
                key={card.id}
                card={card}
                isLarge={isLarge}
                invites={card.kind !== 'gateway' && card.visits.length > 0 && !isVisited(card)}
              />
            ),
          )}
        </div>
      );
    }),
  );
}

/** The rows of the Services to which the routes beside a row lead. */
function backendRows(cards: readonly Card[], row: string): string[] {
  const ids = cards.flatMap((card) => (card.kind === 'route' && card.row === row ? card.next : []));
  return cards.flatMap((card) => (ids.includes(card.id) ? card.row : []));
}

interface CardProps {
  readonly card: Card;
  readonly invites: boolean;
  readonly isLarge: boolean;
}

function ObjectCard({ card, invites, isLarge }: CardProps): ReactNode {
  const run = useRun();
  const isExercise = useVeil() === 'exercise';
  const { id, key, kind, title, lines, visits } = card;
  const service = kind === 'service' ? key : undefined;
  const marks = marksOnObject(useFaultMarks(), service);
  // The rest is a Service's selector.
  const details = useDetails();
  const over = (isExercise || details || isLarge) && kind === 'service' ? card.over.replace(/ · .*/, '') : card.over;
  const isBroken = (kind === 'gateway' || kind === 'route') && lines.some(({ bad }) => bad);
  const commands = (kind === 'service' ? visits.slice(0, 1) : visits).map((visit) => visitCommand(visit));
  return (
    <div
      className={css.card}
      data-anchor={id}
      data-card={kind}
      data-broken={isBroken || marks.length > 0 || undefined}
      data-stale={card.stale || undefined}
    >
      <button {...useChoose(objectAt(key))} {...useDropTarget(objectAt(service))} title={`${title}\n${over}`}>
        <small>{shortLabels(over)}</small> <b translate="no">{title}</b>
        {details && <Chips word="selects" texts={Object.entries(card.selector ?? {}).map((pair) => pair.join('='))} />}
        {lines.map(({ text, plain = text, bad, dot, share }, i) =>
          share === undefined ? (
            <span key={i} data-bad={bad || undefined} data-dot={dot}>
              {' '}
              {isExercise ? plain : text}
            </span>
          ) : (
            <ShareLine key={i} name={text} share={share} />
          ),
        )}
      </button>
      {invites && (
        <button
          type="button"
          className={css.send}
          title={['Types into the terminal:', ...commands].join('\n')}
          onClick={() => runInTerminal(run, commands)}
        >
          Send visitors
        </button>
      )}
    </div>
  );
}

/** Nearly every chart selects Pods by labels with this prefix, which would fill the card. The tooltip has the full names. */
const shortLabels = (text: string): string => text.replaceAll('app.kubernetes.io/', '…/').replaceAll(',', ', ');

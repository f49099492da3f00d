import { useEffect, useMemo, useRef, type ReactNode } from 'react';
import { Boundary, late } from '../widgets/boundary.tsx';
import { CloseInspector } from '../widgets/panes/close-inspector.tsx';
import { openPanel, useScreen, useSheet } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { Crown, Icon } from '../base/icons.tsx';
import { TabList } from '../widgets/tab-list.tsx';
import { FaultActions } from './fault-actions.tsx';
import { PartActions } from './part-actions.tsx';
import { purposeOf } from './purpose.ts';
import { subjectOf, type Subject } from '../../explain/subject.ts';
import { colourOf, NO_COLOUR, revisionOf } from '../../observe/model/colours.ts';
import { readAs } from '../../observe/store/stored.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useTick, useWorld } from '../session/use-world.ts';
import { targetId, type InspectorTab } from '../stores/view-store.ts';
import { eventsOf } from '../records/event-list.tsx';
import { PodMark } from '../machines/pod-mark.tsx';
import { LookInside } from '../inside/look-inside.tsx';
import { cutawayOf } from '../inside/open.ts';
import { WhyTab } from './why-tab.tsx';
import { Facts } from './facts.tsx';
import { Load } from './load.tsx';
import { Simulation } from './simulation.tsx';
import { BeliefTab, EventsTab, LogsTab, RulesTab } from './tabs.tsx';
import css from '../widgets/details.module.css';
import { NeedsHistory } from '../widgets/needs-history.tsx';
import { Unveiled } from '../widgets/unveiled.tsx';

const Actions = late(async () => (await import('./actions.tsx')).Actions);

const YamlTab = late(async () => (await import('./yaml-tab.tsx')).YamlTab);

const TABS: readonly (readonly [InspectorTab, string])[] = [
  ['why', 'Why'],
  ['yaml', 'YAML'],
  ['events', 'Events'],
  ['logs', 'Logs'],
  ['belief', 'Belief'],
  ['rules', 'Rules'],
];

/** Whether the subject has something to show there. */
function hasTab(tab: InspectorTab, { target, stored, host, involved }: Subject): boolean {
  switch (tab) {
    case 'why':
      return true;
    case 'yaml':
      return stored !== undefined;
    case 'events':
      return involved !== undefined;
    case 'belief':
      return stored !== undefined || target.kind === 'component';
    case 'logs':
    case 'rules':
      return host !== undefined;
  }
}

/** Everything about the selected part: its purpose, its state, the parts that it works with, and the reasons. */
export function Inspector({ isEmbedded = false }: { readonly isEmbedded?: boolean }): ReactNode {
  const selected = useView((view) => view.selected);
  const world = useWorld('machines', 'objects', 'pods', 'raft');
  const tick = useTick('machines', 'objects', 'pods');
  const history = useTrace((state) => state.model.history);
  const subject = useMemo(
    () => (selected === undefined ? undefined : subjectOf(world, selected, history)),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
    [world, history, selected, tick],
  );
  const sheet = useSheetSize(isEmbedded);
  const aside = useRef<HTMLElement>(null);
  useEffect(() => {
    // Why? opens the sheet from outside, and its answer would be below the edge.
    if (sheet === 'expanded' && !aside.current?.matches(':focus-within'))
      aside.current?.querySelector('[role="tablist"]')?.scrollIntoView({ block: 'start' });
  }, [sheet, selected]);
  if (subject === undefined) return null;
  const isShort = sheet === 'short';
  return (
    <aside ref={aside} className={css.inspector} aria-label="inspector" data-sheet={sheet}>
      <header className={css.head}>
        <Glyph subject={subject} />
        <div>
          <h2 translate="no" title={subject.title}>
            {subject.title}
          </h2>
          <p>{subject.under}</p>
        </div>
        {!isShort && <LookInside inside={cutawayOf(subject.target)} />}
        {sheet !== undefined && (
          <button
            type="button"
            className={css.lookInside}
            aria-expanded={!isShort}
            onClick={() => openPanel('inspector', isShort)}
          >
            {isShort ? 'Details' : 'Less'}
          </button>
        )}
        <CloseInspector />
      </header>
      <FaultActions target={subject.target} isInSheet={sheet !== undefined} />
      {!isShort && <Details subject={subject} />}
    </aside>
  );
}

/** Undefined: the window is large enough for a column, or an embed lays it out. */
function useSheetSize(isEmbedded: boolean): 'short' | 'expanded' | undefined {
  const { view } = useRun();
  const { isExpanded } = useSheet();
  const hasRoom = useScreen((screen) => screen.tab === 'cluster');
  useEffect(
    () => view.subscribe(({ selected }) => selected === undefined && useSheet.setState({ isExpanded: false })),
    [view],
  );
  if (!useIsPhone() || isEmbedded) return undefined;
  return isExpanded && hasRoom ? 'expanded' : 'short';
}

function Details({ subject }: { readonly subject: Subject }): ReactNode {
  const selected = useView((view) => view.selected);
  const wanted = useView((view) => view.tab);
  const set = useView((view) => view.set);
  const world = useWorld('objects');
  const tick = useTick('objects');
  const events = useMemo(
    () => (subject.involved === undefined ? 0 : eventsOf(world, subject.involved).length),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- as above
    [world, subject, tick],
  );
  const machines = useRunState((state) => state.machines);
  // A user who came with a question needs the room for its answer.
  const isAsked = useView(({ asked }) => asked?.isDirect === true && asked.about === (selected && targetId(selected)));
  const tab = hasTab(wanted, subject) ? wanted : 'why';
  const body = <Tab tab={tab} subject={subject} />;
  const purpose = purposeOf(subject.target, machines, subject.involved?.kind);
  return (
    <>
      {purpose !== undefined && !isAsked && <p className={css.purpose}>{purpose}</p>}
      <Boundary part="The action bar" shows={selected}>
        <Actions target={subject.target} />
        <PartActions target={subject.target} />
      </Boundary>
      {subject.target.kind === 'pod' && <Load uid={subject.target.uid} />}
      <Simulation subject={subject} />
      <TabList
        label="about it"
        className={css.tabs}
        tabs={(['request', 'command', 'run'].includes(subject.target.kind)
          ? []
          : TABS.filter(([name]) => hasTab(name, subject))
        ).map(([value, word]) => ({
          value,
          children: (
            <>
              {word}
              {value === 'events' && events > 0 && <small>{events}</small>}
            </>
          ),
        }))}
        chosen={tab}
        choose={(name) => set({ tab: name })}
      />
      {/* The key gives each selection its own folds, buttons and scroll position. */}
      <div key={targetId(subject.target)} className={css.body} role="tabpanel" tabIndex={0} aria-label={tab}>
        <Boundary key={tab} part="This tab">
          {tab === 'yaml' ? body : <NeedsHistory>{body}</NeedsHistory>}
        </Boundary>
      </div>
    </>
  );
}

function Tab({ tab, subject }: { readonly tab: InspectorTab; readonly subject: Subject }): ReactNode {
  switch (tab) {
    case 'why':
      return (
        <>
          <Unveiled>
            <WhyTab subject={subject} />
          </Unveiled>
          <Facts subject={subject} />
        </>
      );
    case 'yaml':
      return <YamlTab subject={subject} />;
    case 'events':
      return <EventsTab subject={subject} />;
    case 'logs':
      return <LogsTab subject={subject} />;
    case 'belief':
      return <BeliefTab subject={subject} />;
    case 'rules':
      return <RulesTab subject={subject} />;
  }
}

function Glyph({ subject }: { readonly subject: Subject }): ReactNode {
  const world = useWorld();
  const colour = subject.stored && colourOf(world, revisionOf(readAs('pods', subject.stored)));
  if (subject.shape !== undefined)
    return (
      <svg className={css.glyph} viewBox="-1 -1 16 16" aria-hidden="true">
        <PodMark shape={subject.shape} size={14} colour={colour ?? NO_COLOUR} />
      </svg>
    );
  if (subject.leads) return <Crown label="leader" />;
  return <Icon name={subject.icon} className={css.glyph} />;
}

// The goal `survive`. A drill needs runs of its own, so the page, the checker and the grader run it and tell the judge.
import type { MinorVersion } from '../api/releases.ts';
import { manifestOfObject, ownObjects } from '../drill/own-objects.ts';
import type { DrillInput, DrillResult, FailureName, FailureResult } from '../drill/result.ts';
import type { Facts } from '../observe/queries/facts.ts';
import { PREFIX, readAs, type Stored } from '../observe/store/stored.ts';
import { hash32 } from '../sim/random.ts';
import type { Expression, Goal, Run, Survival } from './lesson.ts';

/** The result of one drill. It is JSON. */
export interface DrillVerdict {
  /** A hash of the drill's files. */
  readonly of: number;
  /** The reason why no failure counts. */
  readonly obstacle?: string;
  /** True, or the reason why the application has not survived. */
  readonly failures: Readonly<Partial<Record<FailureName, true | string>>>;
}

export const isSurvival = (line: Expression | Run): line is Survival => 'failures' in line;

export const failuresOf = (goal: Goal | undefined): FailureName[] => [
  ...new Set(goal?.requires.filter(isSurvival).flatMap(({ failures }) => failures)),
];

const hashOfDrill = ({ files }: DrillInput): number => hash32(0, JSON.stringify(files), 0);

/** Drills the objects of the cluster, with a drill file that the learner cannot change. */
export class DrillGoal {
  readonly #facts: Facts;
  readonly #file: string;
  readonly #only: readonly FailureName[];
  readonly #version: MinorVersion;
  /** The Services at the start of the step. The learner must not hide one from the visitors. */
  readonly #services: readonly string[];
  #hashed = { version: -1, hash: 0 };

  constructor(facts: Facts, file: string, only: readonly FailureName[], version: MinorVersion) {
    this.#version = version;
    this.#facts = facts;
    this.#file = file;
    this.#only = only;
    this.#services = ownObjects(facts)
      .filter(isPlainService)
      .map(({ key }) => key.slice(PREFIX.services.length));
  }

  get input(): DrillInput {
    const objects = ownObjects(this.#facts);
    const manifests = objects.map((one) => JSON.stringify(manifestOfObject(one, objects), null, 2));
    return {
      files: { 'application.yaml': manifests.join('\n---\n'), 'drill.yaml': this.#file },
      only: this.#only,
      kubernetesVersion: this.#version,
    };
  }

  get hash(): number {
    const version = this.#facts.objectsVersion;
    if (this.#hashed.version !== version) this.#hashed = { version, hash: hashOfDrill(this.input) };
    return this.#hashed.hash;
  }

  verdictOf(input: DrillInput, { obstacle, failures }: Pick<DrillResult, 'obstacle' | 'failures'>): DrillVerdict {
    return {
      of: hashOfDrill(input),
      ...(obstacle && { obstacle: obstacle.reason }),
      failures: Object.fromEntries(failures.map((row) => [row.name, this.#failureReason(row) ?? true])),
    };
  }

  #failureReason({ survived, outcome, cause, entries }: FailureResult): string | undefined {
    if (survived !== true) return cause ?? outcome;
    const unjudged = entries.find((entry) => entry.survived !== true);
    if (unjudged !== undefined) return `${unjudged.name} has no verdict. ${unjudged.outcome}`;
    const hidden = this.#services.find((key) => !entries.some(({ name }) => name.startsWith(`Service ${key}:`)));
    return hidden && `The drill sent no requests to Service ${hidden}.`;
  }
}

function isPlainService(stored: Stored): boolean {
  if (!stored.key.startsWith(PREFIX.services)) return false;
  const { selector, clusterIP, internalTrafficPolicy, ports = [] } = readAs('services', stored).spec ?? {};
  const hasTcp = ports.some(({ protocol }) => protocol === 'TCP');
  return selector !== undefined && clusterIP !== 'None' && internalTrafficPolicy === 'Cluster' && hasTcp;
}

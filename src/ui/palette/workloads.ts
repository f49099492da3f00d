import type { IconName } from '../base/icons.tsx';
import { PREFIX } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';

/** A sample workload with the commands that start it. */
export interface Workload {
  readonly label: string;
  /** The label for narrow places. */
  readonly word: string;
  readonly key: string;
  readonly icon: IconName;
  readonly commands: readonly string[];
}

export const WORKLOADS: readonly Workload[] = [
  {
    label: 'nginx × 6',
    word: 'nginx',
    key: '1',
    icon: 'nginx',
    commands: [
      'kubectl create deployment web --image=nginx --replicas=6 --port=80',
      'kubectl expose deployment web --port=80 --type=NodePort',
    ],
  },
  {
    label: 'redis',
    word: 'redis',
    key: '2',
    icon: 'redis',
    commands: [
      'kubectl create deployment redis --image=redis --port=6379',
      'kubectl expose deployment redis --port=6379',
    ],
  },
  {
    label: 'one Pod',
    word: 'shell',
    key: '3',
    icon: 'speech',
    commands: ['kubectl run shell --image=busybox -- sleep 3600'],
  },
  {
    label: 'crash loop',
    word: 'crash',
    key: '4',
    icon: 'loop',
    commands: ['kubectl create deployment crash --image=busybox -- sh -c "echo starting; sleep 3; exit 1"'],
  },
];

/** The name of the object in a workload's command. */
const NAME = /(?<=^kubectl (?:\w+ deployment|run) )\S+/;

/** The workload's commands. They use `web-2` if the cluster has a `web` already. */
export function commandsOf({ commands }: Workload, { objects }: Pick<World, 'objects'>): string[] {
  const usual = NAME.exec(commands[0] ?? '')?.[0] ?? '';
  const isTaken = (name: string): boolean =>
    [PREFIX.deployments, PREFIX.services, PREFIX.pods].some((prefix) => objects.has(`${prefix}default/${name}`));
  let name = usual;
  for (let number = 2; isTaken(name); number++) name = `${usual}-${number}`;
  return commands.map((command) => command.replace(NAME, name));
}

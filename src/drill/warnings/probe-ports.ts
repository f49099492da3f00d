// A stand-in listens on every port that is probed, so a probe with the wrong port passes in a drill.
import { list, str, stringMap } from '../../cli/kubectl/object.ts';
import { listed } from '../../observe/selectors/words.ts';
import { podDependencies } from '../application/placeholders.ts';
import {
  argumentsOf,
  isNamed,
  ofKind,
  selecting,
  targetPort,
  type Manifests,
  type PodOwner,
  type Risk,
} from './manifests.ts';

const HANDLERS = ['readinessProbe', 'livenessProbe', 'startupProbe'].flatMap((probe) =>
  ['httpGet', 'tcpSocket', 'grpc'].map((handler) => [probe, handler] as const),
);

export function strayProbePorts(manifests: Manifests): Risk[] {
  return manifests.workloads.flatMap((source) => {
    const targets = selecting(manifests, 'Service', source)
      .flatMap(({ object }) => list(object, 'spec', 'ports'))
      .flatMap((port) => targetPort(port, source) ?? []);
    const declared = source.containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
    const known = [...new Set([...declared, ...targets])].map(String);
    return source.containers.flatMap((container) => {
      const { name, ports = [] } = container;
      const problemOf = (port: string): string | undefined => {
        if (!/^\d+$/.test(port))
          return ports.some((declaration) => declaration.name === port)
            ? undefined
            : "which it doesn't declare, so the probe can't run";
        // Without ports of its own to compare with, nothing suggests a mistake.
        if (known.length === 0 || (ports.length === 0 && source.containers.length > 1)) return undefined;
        if (known.includes(port) || isConfigured(manifests, source, port)) return undefined;
        return `but the Pod otherwise uses ${listed(known)}, so the probe may never pass with your real image`;
      };
      return HANDLERS.flatMap((path) => {
        const port = str(container, ...path, 'port');
        const problem = port === '' || str(container, ...path, 'host') !== '' ? undefined : problemOf(port);
        if (problem === undefined) return [];
        const text = `The ${path[0]} of container ${name} uses port ${port}, ${problem}. Correct the port, or declare it under ports.`;
        return { source, path: [...container.path, ...path, 'port'], text };
      }).slice(0, 1);
    });
  });
}

/** Whether an argument, a variable or a ConfigMap mentions the port, other than in the address of another host. */
function isConfigured(manifests: Manifests, { namespace, pod, containers }: PodOwner, port: string): boolean {
  const needs = podDependencies(namespace, pod);
  const files = ofKind(manifests, 'ConfigMap')
    .filter((source) => needs.some((need) => need.kind === source.kind && isNamed(source, need)))
    .flatMap(({ object }) => Object.values(stringMap(object, 'data')));
  return [...containers.flatMap(argumentsOf), ...files].some((text) =>
    text
      .replace(/\/\/(?!localhost)[a-z][\w.-]*:\d+/g, '')
      .split(/\W+/)
      .includes(port),
  );
}

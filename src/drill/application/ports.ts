import type { Container, IntOrString } from '../../api/types.gen.ts';

/**
 * The TCP ports of a pod's running containers, by their names. A port has one owner: the container that declares it, or else the one that
 * probes it. `targets` are the Services' ports. If they have no owner, the first container that declares no port gets them.
 */
export function portsByContainer(
  containers: readonly Container[],
  targets: readonly IntOrString[],
): Map<string, number[]> {
  const owners = new Map<number, string>();
  const give = (name: string, port: IntOrString | undefined): void => {
    if (typeof port === 'number' && port > 0 && port < 65_536 && !owners.has(port)) owners.set(port, name);
  };
  for (const { name, ports = [] } of containers)
    for (const { containerPort, protocol = 'TCP' } of ports) if (protocol === 'TCP') give(name, containerPort);
  for (const { name, readinessProbe, livenessProbe, startupProbe } of containers)
    for (const probe of [readinessProbe, livenessProbe, startupProbe])
      give(name, (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port);
  const portless = containers.find(({ ports = [] }) => ports.length === 0);
  if (portless !== undefined) for (const port of targets) give(portless.name, port);
  return new Map(containers.map(({ name }) => [name, [...owners.keys()].filter((port) => owners.get(port) === name)]));
}

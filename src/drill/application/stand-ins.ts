// Each container gets an image of its own, because one image often serves as a server, a worker and a migration.
import type { Container, LifecycleHandler, Probe } from '../../api/types.gen.ts';
import type { CustomImage } from '../../oci/custom-image.ts';
import { NOT_RUN } from '../../oci/stand-in-notice.ts';
import type { SourceObject } from './application.ts';
import type { Assumptions } from './assumptions.ts';

const REGISTRY = 'stand-in.example';
const START_SECONDS = 5;

/** It runs, but opens no port. */
export const PORTLESS_IMAGE: CustomImage = {
  image: `${REGISTRY}/silent:1`,
  standIn: 'drill',
  ports: [],
  startup: `${START_SECONDS}s`,
  cpu: '0',
  memory: '4Mi',
  responses: { '*': `${NOT_RUN} A stand-in answers.\n` },
  calls: {},
};

const DEFAULTS = `Unless a drill file says otherwise, a stand-in starts listening after ${PORTLESS_IMAGE.startup}, responds on every path, calls no other services, uses ${PORTLESS_IMAGE.memory} of memory, and exits immediately on SIGTERM`;

/** Commands that look only at files and processes. */
const LOCAL_CHECK = /^(?:\S*sh -\w*c )?(?:\S*\/)?(?:true|exit|echo|cat|ls|stat|test|\[|pgrep|pidof)(?: [^|;&`(\n]*)?$/;
const PLAIN_SLEEP = /^(?:\S*sh -\w*c )?(?:\S*\/)?sleep [\d.]+[sm]?$/;

function withoutProgram({
  command: _,
  args: __,
  imagePullPolicy: ___,
  lifecycle: ____,
  ...rest
}: Container): Container {
  return rest;
}

/** The shell's own `kill` needs the real server's pid, whereas the stand-in's `/bin/kill` finds the server itself. */
function withKillProgram(hook: LifecycleHandler): LifecycleHandler {
  const command = hook.exec?.command?.map((word) => word.replace(/(?<=^|[;&|\s])kill /g, '/bin/kill '));
  return command === undefined ? hook : { exec: { command } };
}

/** The kubelet may kill a container that needs longer. */
function secondsToStart({ startupProbe, livenessProbe }: Container): number {
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = startupProbe ?? livenessProbe ?? {};
  return initialDelaySeconds + periodSeconds * (failureThreshold - 1);
}

/** For an init container, and for the container of a Job. */
export function completingStandIn(container: Container, { name }: SourceObject, assumptions: Assumptions): Container {
  assumptions.add(
    'stand-in',
    'Stand-ins for Jobs and init containers succeed immediately',
    `${container.name} in ${name}`,
  );
  return { ...withoutProgram(container), image: PORTLESS_IMAGE.image, command: ['true'] };
}

export function servingStandIn(
  container: Container,
  { kind, namespace, name }: SourceObject,
  ports: readonly number[],
  given: Partial<CustomImage>,
  assumptions: Assumptions,
  upstreamPort?: number,
): { readonly container: Container; readonly image: CustomImage } {
  const mustStartImmediately = given.startup === undefined && secondsToStart(container) <= START_SECONDS;
  const image = {
    ...PORTLESS_IMAGE,
    ports,
    ...(mustStartImmediately && { startup: '0s' }),
    ...(upstreamPort !== undefined && { calls: { '*': [`http://127.0.0.1:${upstreamPort}/`] } }),
    ...given,
    image: `${REGISTRY}/${namespace}/${kind.toLowerCase()}/${name}:${container.name}`,
  };
  const assume = (statement: string, subject?: string): void => assumptions.add('stand-in', statement, subject);
  const [port] = image.ports;
  const shown = container.image?.replace(/(@sha256:.{7}).*/, '$1…');
  assume(
    'These images are replaced with stand-ins',
    `${shown} (${port === undefined ? 'no port' : `port ${image.ports.join(', ')}`})`,
  );
  assume(DEFAULTS);
  if (mustStartImmediately)
    assume('These stand-ins listen immediately, because a slower start could fail their probes', name);
  if (Object.keys(given).length > 0)
    assume('Configured in the drill file', `${shown} (${Object.keys(given).join(', ')})`);

  const adapt = (probe: Probe): Probe => {
    if (probe.exec?.command === undefined) return probe;
    const passes = port === undefined || LOCAL_CHECK.test(probe.exec.command.join(' ').trim());
    assume(
      passes
        ? 'Exec probes that do not contact a server always pass'
        : 'Exec probes pass as long as the stand-in is listening',
      name,
    );
    return { ...probe, exec: { command: passes ? ['true'] : ['nc', '-z', '127.0.0.1', String(port)] } };
  };
  const { readinessProbe, livenessProbe, startupProbe, lifecycle: { preStop, postStart } = {} } = container;
  const [onlySleepsAtStop, onlySleepsAtStart] = [preStop, postStart].map(
    (hook) => hook?.sleep !== undefined || PLAIN_SLEEP.test(hook?.exec?.command?.join(' ').trim() ?? ''),
  );
  if (preStop && !onlySleepsAtStop)
    assume(
      `In a preStop hook, the image's own programs return immediately, and commands such as "nginx -s quit" stop the server`,
      name,
    );
  if (postStart && !onlySleepsAtStart) assume('Stand-ins skip their postStart hooks', name);
  const lifecycle = {
    ...(preStop && { preStop: withKillProgram(preStop) }),
    ...(postStart && onlySleepsAtStart && { postStart }),
  };
  return {
    image,
    container: {
      ...withoutProgram(container),
      image: image.image,
      ...(readinessProbe && { readinessProbe: adapt(readinessProbe) }),
      ...(livenessProbe && { livenessProbe: adapt(livenessProbe) }),
      ...(startupProbe && { startupProbe: adapt(startupProbe) }),
      ...(container.lifecycle && { lifecycle }),
    },
  };
}

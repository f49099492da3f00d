import { GatewayHost, gatewayInputText } from '../api/protocols/gateway.ts';
import { DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { gatewayPkiOf } from '../cluster/provision.ts';
import { MINUTE, type Micros, type ProgramTable } from '../sim/env.ts';
import type { NoteTap } from '../sim/placement/tap.ts';
import type { Session } from '../sim/session.ts';
import { bootUntilReady, createRun, goOn, type BootListener } from './cluster-behind.ts';
import { GatewayServer } from './gateway-server.ts';
import { listenLocally } from './listen.ts';
import { kubeconfigOf } from './kubeconfig.ts';
import type { ServeOptions } from './serve-options.ts';
import { Upgrades } from './upgrade.ts';

/** Virtual time for the boot. Afterwards, the cluster catches up with this machine's clock. */
const BOOT_TIME = 3 * MINUTE;

/** A running cluster with an address of the real network. */
export interface Serving {
  readonly session: Session;
  /** `https://127.0.0.1:N` */
  readonly address: string;
  /** The administrator's. */
  readonly kubeconfig: string;
  readonly gateway: GatewayServer;
  /** Closes the gateway; the run stands still and can be saved. */
  close(): Promise<void>;
}

const wallNow = (): Micros => Date.now() * 1_000;

export interface ServingOptions extends Omit<ServeOptions, 'kubeconfig' | 'recording'> {
  readonly programs?: ProgramTable;
  /** Gets the trace from the beginning. */
  readonly observer?: Parameters<Session['observe']>[0] | undefined;
  /** Gets the kubeconfig as soon as the gateway has an address. The gateway answers 503 until every node is Ready. */
  readonly listening?: (kubeconfig: string) => void;
  readonly onProgress?: BootListener;
}

/** Resolves when every node is Ready. */
export async function startServing(options: ServingOptions): Promise<Serving> {
  // At full speed, the cluster's clock soon leaves the real time anyway, so it starts where tests start.
  const epoch = options.speed === Infinity ? DEFAULT_EPOCH : wallNow() - BOOT_TIME;
  let open = false;
  const { topology, seed, speed, programs } = options;
  const notes: NoteTap = { hear: undefined };
  // Clients compare the cluster's times with their own clock: ages, leases, and the expiry of tokens and certificates.
  const follows = speed === 1 ? { realTime: (): Micros => wallNow() - epoch } : {};
  const hear = (text: string): void => gateway.hear(text);
  const session: Session = createRun({ topology, seed, epoch, programs, notes, hear, ...follows });
  const gateway = new GatewayServer({
    send: (input) => {
      if (open) void session.input({ kind: 'text', process: GatewayHost.process, text: gatewayInputText(input) });
    },
    closed: () => (open ? undefined : 'the cluster behind this gateway is not up'),
  });
  new Upgrades(gateway);
  const pki = gatewayPkiOf(topology, seed, epoch);
  gateway.serve(pki);
  const address = `https://127.0.0.1:${await listenLocally(gateway.server, options.port)}`;
  const kubeconfig = kubeconfigOf(address, pki);
  options.listening?.(kubeconfig);
  if (options.observer !== undefined) await session.observe(options.observer);
  await bootUntilReady(session, topology, notes, options.onProgress);
  await goOn(session, epoch, wallNow(), speed);
  open = true;
  return {
    session,
    address,
    kubeconfig,
    gateway,
    async close() {
      await gateway.close();
      open = false;
      await session.pause();
    },
  };
}

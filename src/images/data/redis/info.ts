import { KERNEL_RELEASE } from '../../../sim/hardware.ts';
/** The facts that INFO and ROLE print about a server. */
export interface State {
  readonly version: string;
  readonly mode: string;
  readonly port: string;
  readonly runId: string;
  /** Seconds since the start. */
  readonly uptime: number;
  readonly clients: number;
  readonly commands: number;
  readonly persistence: boolean;
  readonly primary: { readonly host: string; readonly port: number; readonly isUp: boolean } | undefined;
  readonly replicas: readonly { readonly ip: string; readonly port: string }[];
  readonly offset: number;
  readonly keys: number;
  readonly expires: number;
}

type Lines = Readonly<Record<string, string | number>>;

const NOTHING: Lines = {};

function replication({ primary, replicas, offset, runId }: State): Lines {
  return {
    role: primary === undefined ? 'master' : 'slave',
    ...(primary === undefined
      ? {}
      : {
          master_host: primary.host,
          master_port: primary.port,
          master_link_status: primary.isUp ? 'up' : 'down',
          master_last_io_seconds_ago: primary.isUp ? 1 : -1,
          master_sync_in_progress: 0,
          slave_read_repl_offset: offset,
          slave_repl_offset: offset,
          slave_priority: 100,
          slave_read_only: 1,
          replica_announced: 1,
        }),
    connected_slaves: replicas.length,
    ...Object.fromEntries(
      replicas.map(({ ip, port }, i) => [`slave${i}`, `ip=${ip},port=${port},state=online,offset=${offset},lag=0`]),
    ),
    master_failover_state: 'no-failover',
    master_replid: runId,
    master_replid2: '0'.repeat(40),
    master_repl_offset: offset,
    second_repl_offset: -1,
    repl_backlog_active: replicas.length > 0 ? 1 : 0,
    repl_backlog_size: 1_048_576,
    repl_backlog_first_byte_offset: replicas.length > 0 ? 1 : 0,
    repl_backlog_histlen: offset,
  };
}

const SECTIONS: Readonly<Record<string, (state: State) => Lines>> = {
  Server: ({ version, mode, port, runId, uptime }) => ({
    redis_version: version,
    redis_mode: mode,
    os: `Linux ${KERNEL_RELEASE} x86_64`,
    arch_bits: 64,
    process_id: 1,
    run_id: runId,
    tcp_port: port,
    uptime_in_seconds: uptime,
    uptime_in_days: Math.floor(uptime / 86_400),
    config_file: '',
  }),
  Clients: ({ clients }) => ({ connected_clients: clients, blocked_clients: 0 }),
  Memory: () => ({ used_memory: 1_048_576, used_memory_human: '1.00M', maxmemory_policy: 'noeviction' }),
  Persistence: ({ persistence }) => ({ loading: 0, rdb_last_bgsave_status: 'ok', aof_enabled: persistence ? 1 : 0 }),
  Stats: ({ commands }) => ({ total_commands_processed: commands }),
  Replication: replication,
  Cluster: ({ mode }) => ({ cluster_enabled: mode === 'cluster' ? 1 : 0 }),
  Keyspace: ({ keys, expires }) => (keys === 0 ? NOTHING : { db0: `keys=${keys},expires=${expires},avg_ttl=0` }),
};

/** `INFO` or `INFO replication`. */
export function infoText(state: State, wanted: readonly string[]): string {
  const names = wanted.map((name) => name.toLowerCase());
  const isAll = names.length === 0 || names.some((name) => ['all', 'default', 'everything'].includes(name));
  return Object.entries(SECTIONS)
    .filter(([name]) => isAll || names.includes(name.toLowerCase()))
    .map(
      ([name, lines]) =>
        `# ${name}\r\n${Object.entries(lines(state))
          .map(([key, value]) => `${key}:${value}\r\n`)
          .join('')}`,
    )
    .join('\r\n');
}

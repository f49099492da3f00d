import type { Command, CommandTable } from '../../../unix/task.ts';
import { untilSignalled } from '../../common/server.ts';
import { connect } from './connect.ts';
import { grpcHealthChecking } from './grpc-health-checking.ts';
import { guestbook } from './guestbook.ts';
import { issuerDiscovery } from './issuer-discovery.ts';
import { logsGenerator } from './logs-generator.ts';
import { mounttest } from './mounttest.ts';
import { netexec } from './netexec.ts';
import { nettest } from './nettest.ts';
import { PRINTERS } from './printers.ts';
import { liveness, porter, serveHostname, testWebserver } from './servers.ts';
import { crdConversionWebhook, webhook } from './webhook-servers.ts';

/** The subcommands of the image of upstream's end-to-end tests: many small programs in one. */
const SUBCOMMANDS: CommandTable = {
  ...PRINTERS,
  connect,
  'crd-conversion-webhook': crdConversionWebhook,
  'grpc-health-checking': grpcHealthChecking,
  guestbook,
  liveness,
  'logs-generator': logsGenerator,
  mounttest,
  netexec,
  nettest,
  pause: async (task) => {
    await task.print('Paused\n');
    return untilSignalled(task);
  },
  porter,
  'serve-hostname': serveHostname,
  'test-service-account-issuer-discovery': issuerDiscovery,
  'test-webserver': testWebserver,
  webhook,
};

const run: Command = async (task) => {
  const name = task.argv[1] ?? 'help';
  const command = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (command !== undefined) return command(task);
  if (name === 'help') {
    const list = Object.keys(SUBCOMMANDS).map((word) => `  ${word}\n`);
    await task.print(`Usage:\n  app [command]\n\nAvailable Commands:\n${list.join('')}`);
    return 0;
  }
  await task.printError(`Error: unknown command "${name}" for "app"\nRun 'app --help' for usage.\n`);
  return 1;
};

export const AGNHOST_COMMANDS: CommandTable = { '/agnhost': run, agnhost: run, '/agnhost-2': run, 'agnhost-2': run };

import { unsupportedPluginText } from '../../api/network-plugins.ts';
import type { Command, CommandTable } from '../../unix/task.ts';

const refusal =
  (plugin: string): Command =>
  async (task) => {
    await task.printError(`${task.name}: ${unsupportedPluginText(plugin)}\n`);
    return 2;
  };

export const UNSUPPORTED_PLUGIN_COMMANDS: CommandTable = { calicoctl: refusal('Calico'), cilium: refusal('Cilium') };

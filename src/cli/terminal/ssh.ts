import type { Instance } from '../../api/protocols/cloud.ts';
import { createCloudClient, isCloudFailure } from '../../client/cloud-client.ts';
import { resolveHost } from '../../unix/commands/find-host.ts';
import type { SshClient } from '../ssh/client.ts';
import type { Session } from './laptop.ts';

/** On the laptop, ssh uses the page's prompt and editor. */
export const sshClient = (session: Session): SshClient => ({
  async addressOf(task, name) {
    const { machines } = session.laptop;
    const ip = Object.hasOwn(machines, name)
      ? machines[name]
      : Object.values(machines).find((each) => each === resolveHost(task, name));
    return ip ?? (name === '' ? undefined : rentedAddress(session, name));
  },
  prompt: (_task, text) => session.prompt(text),
  edit: (file) => session.edit(file),
});

/** The address of a machine that the cloud has added. */
async function rentedAddress({ laptop }: Session, machine: string): Promise<string | undefined> {
  const cloud = createCloudClient(laptop.env, 'ssh');
  try {
    return (await cloud.get<Instance>(`instances/${encodeURIComponent(machine)}`)).ip;
  } catch (error) {
    if (!isCloudFailure(error)) throw error;
    return undefined;
  } finally {
    cloud.close();
  }
}

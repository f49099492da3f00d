// kubeadm's calls to the container runtime. Models cmd/kubeadm/app/util/runtime.
import { CriPaths, type CriMethods } from '../../api/protocols/cri.ts';
import { HOUR } from '../../lib/time.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { KubeadmError, type Run } from './call.ts';

export async function callRuntime<M extends 'version' | 'imageStatus' | 'pullImage'>(
  { task, node: { criSocket } }: Pick<Run, 'task' | 'node'>,
  method: M,
  request: CriMethods[M]['request'],
): Promise<CriMethods[M]['response']> {
  const socket = criSocket.replace('unix://', '');
  const address = `unix:${socket.replace(/^\/var\/run\//, '/run/')}`;
  const client = createHttpClient(task.env, address, {
    protocol: 'cri',
    ...(method === 'pullImage' && { timeout: HOUR }),
  });
  try {
    const { status, body } = await task.wait(
      client.request({ method: 'POST', path: CriPaths[method], body: JSON.stringify(request) }),
    );
    if (status === 200) return JSON.parse(body) as CriMethods[M]['response'];
    const { code, message } = JSON.parse(body) as { code: string; message: string };
    throw new KubeadmError(`rpc error: code = ${code} desc = ${message}`);
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    const cause =
      error.reason === 'timeout'
        ? 'DeadlineExceeded desc = context deadline exceeded'
        : `Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${socket}: connect: no such file or directory"`;
    throw new KubeadmError(
      `failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint "${criSocket}": rpc error: code = ${cause}`,
    );
  } finally {
    client.close();
  }
}

// Logs over WebSocket. Models apimachinery/pkg/util/httpstream/wsstream/stream.go.
import { textToBytes } from '../lib/byte-text.ts';
import { Channels } from './channels.ts';
import { UNREAD_LIMIT, type GatewayServer } from './gateway-server.ts';
import { STDOUT } from './remote-command.ts';
import { statusBody } from './status-body.ts';
import { reject, type Accept, type Upgrade } from './upgrade-request.ts';

/** Sends what the same request without an upgrade would answer, and ignores what the client sends. */
export function serveRead(gateway: GatewayServer, { request, socket, path }: Upgrade, accept: Accept): void {
  let channels: Channels | undefined;
  const open = (): void =>
    accept((client) => {
      channels = new Channels(client, client.protocol.includes('channel'));
      channels.send(STDOUT, new Uint8Array());
    });
  const send = (text: string): void => {
    if (text !== '' && channels?.send(STDOUT, textToBytes(text)) === false)
      speaking.cancel(`it left more than ${UNREAD_LIMIT} bytes unread`);
  };
  const speaking = gateway.begin(request, path, '', {
    hear(output) {
      switch (output.t) {
        case 'answer':
          speaking.over();
          if (output.status >= 300) return reject(socket, output.status, output.body, output.headers['content-type']);
          open();
          send(output.body);
          return channels?.client.close(1000);
        case 'head':
          return open();
        case 'data':
          return send(output.data);
        case 'end':
          speaking.over();
          return channels?.client.close(1000);
        case 'fail':
          speaking.over();
          if (channels === undefined) reject(socket, 503, statusBody(503, output.text));
          else channels.client.close(1011, 'the connection to the cluster broke');
      }
    },
    lost: () => socket.destroy(),
  });
  socket.once('close', () => speaking.cancel('the client went away'));
}

import { connect } from 'node:tls';
import { expect, it } from 'vitest';
import { Bench } from './clients.testing.ts';
import { UNREAD_LIMIT } from './gateway-server.ts';

it('a client that reads nothing loses its connection, and the run records it', { timeout: 180_000 }, async () => {
  const { client, serving } = await Bench.start('--workers', '0', '--control-planes', '1');
  const socket = connect({ host: '127.0.0.1', port: Number(new URL(client.address).port), ...client.options });
  socket.on('error', () => socket.destroy());
  const closed = new Promise((resolve) => socket.on('close', resolve));
  socket.write('GET /api/v1/configmaps?watch=1 HTTP/1.1\r\nhost: localhost\r\n\r\n');
  socket.pause();
  const url = '/api/v1/namespaces/default/configmaps';
  for (let i = 0; i < 18; i++) {
    const body = JSON.stringify({ metadata: { name: `big-${i}` }, data: { text: 'x'.repeat(900_000) } });
    const headers = { 'content-type': 'application/json' };
    expect((await client.fetch(url, { method: 'POST', headers, body })).status).toBe(201);
    await client.fetch(`${url}/big-${i}`, { method: 'DELETE' });
  }
  socket.resume();
  await closed;
  const { inputs } = await serving.session.export();
  const text = `more than ${UNREAD_LIMIT} bytes unread`;
  expect(inputs.filter((input) => input.kind === 'text' && input.text.includes(text))).toHaveLength(1);
  await serving.close();
  await serving.session.stop();
});

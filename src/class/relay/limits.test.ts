import { describe, expect, it } from 'vitest';
import { chooseAddress, hostOf, type Interfaces } from './address.ts';
import { Admission, MAX_WRONG_TRIES, TRY_WINDOW } from './admission.ts';
import { Connection, MAX_BUFFERED_BYTES } from './connection.ts';
import { HeldRun } from './held-run.ts';

const v4 = (address: string) => [{ address, family: 'IPv4', internal: false }];
const lo = [{ address: '127.0.0.1', family: 'IPv4', internal: true }];

describe("the class's address", () => {
  it.each<[string, Interfaces]>([
    ['192.168.1.23', { lo, docker0: v4('172.17.0.1'), tun0: v4('10.8.0.2'), wlan0: v4('192.168.1.23') }],
    ['10.1.2.3', { en0: [{ address: 'fe80::1', family: 'IPv6', internal: false }, ...v4('10.1.2.3')] }],
    ['203.0.113.9', { 'vEthernet (WSL)': v4('172.20.0.1'), Ethernet: v4('169.254.1.1'), 'Wi-Fi': v4('203.0.113.9') }],
    ['192.168.0.5', { eth0: v4('203.0.113.9'), wlan0: v4('192.168.0.5') }],
  ])('is %s', (address, interfaces) => {
    expect(chooseAddress(undefined, interfaces)).toBe(address);
  });

  it("is the user's choice if the computer has it", () => {
    const interfaces = { lo, wlan0: v4('192.168.1.23') };
    expect(chooseAddress('127.0.0.1', interfaces)).toBe('127.0.0.1');
    for (const wrong of ['0.0.0.0', '192.168.1.24', 'laptop'])
      expect(() => chooseAddress(wrong, interfaces)).toThrow(`(192.168.1.23, 127.0.0.1): got ${wrong}`);
    expect(() => chooseAddress(undefined, { lo })).toThrow('not on a network');
  });

  it('is written as browsers send it', () => {
    expect([hostOf('Teacher.test', 80), hostOf('::1', 4180)]).toEqual(['teacher.test', '[::1]:4180']);
  });
});

it('wrong codes lock one address for a minute', () => {
  const admission = new Admission();
  const { code } = admission;
  for (let i = 0; i < MAX_WRONG_TRIES; i++) expect(admission.checkCode('0', 'a', i)).toEqual({ reason: 'wrong-code' });
  expect(admission.checkCode(code, 'a', 1_000)).toEqual({ reason: 'locked', wait: TRY_WINDOW - 1_000 });
  expect(admission.checkCode(code.toLowerCase(), 'b', 1_000)).toBe('right');
  expect(admission.checkCode(code, 'a', TRY_WINDOW)).toBe('right');
});

it('a slow reader has a bounded buffer, and later gets every input and the newest clock', () => {
  const sent: string[] = [];
  const socket = {
    readyState: 1 as const,
    OPEN: 1 as const,
    bufferedAmount: 0,
    send(message: unknown): void {
      socket.bufferedAmount += String(message).length;
      sent.push(String(message));
    },
  };
  const run = new HeldRun(
    1,
    { format: 'kubarium/1', seed: 1, topology: {}, epoch: 0, inputs: [], until: 0, hash: '' },
    0,
  );
  const connection = new Connection(socket, true, 0);
  const text = 'a'.repeat(10_000);
  for (let at = 0; at < 300; at++) {
    run.extend([{ at, kind: 'text', process: 'a/b', text }], { until: at + 1, hash: '', speed: 1, running: true }, 0);
    connection.update({ state: '', look: '', run }, 0);
  }
  expect(socket.bufferedAmount).toBeLessThan(MAX_BUFFERED_BYTES + 2 * text.length);
  while (socket.bufferedAmount > 0) {
    socket.bufferedAmount = 0;
    connection.update({ state: '', look: '', run }, 0);
  }
  expect(sent.filter((message) => message.includes(text))).toHaveLength(300);
  expect(sent.at(-1)).toContain('"until":300');
});

// The user of a request, from certificates, tokens and front proxies, or anonymous.
import { createHash, X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { testAuthority } from '../../lib/x509/authority.testing.ts';
import { parseTime } from '../../lib/time.ts';
import { CLIENT_AUTHORITY, createHarness, type ApiReply, type Harness } from './harness.testing.ts';

const WHO_AM_I = '/apis/authentication.k8s.io/v1/selfsubjectreviews';

describe('the user of a request', async () => {
  const harness = await createHarness();
  const alice = CLIENT_AUTHORITY.certify('alice', ['dev']);
  const token = await tokenOf(harness, 'app');

  const ask = (headers: Readonly<Record<string, string>>, certificate?: string): Promise<ApiReply> =>
    harness.call('POST', WHO_AM_I, {}, { 'x-remote-user': '', 'x-remote-group': '', ...headers }, certificate);
  const nameOf = (answer: ApiReply): unknown => answer.body.status?.userInfo?.username ?? answer.status;

  it('is the subject of the certificate, and whoami shows its digest', async () => {
    const { body } = await ask({}, alice);
    const digest = createHash('sha256').update(new X509Certificate(alice).raw).digest('hex');
    expect(body.status.userInfo).toEqual({
      username: 'alice',
      groups: ['dev', 'system:authenticated'],
      extra: { 'authentication.kubernetes.io/credential-id': [`X509SHA256=${digest}`] },
    });
  });

  it('cannot be forged in headers', async () => {
    const forged = { 'x-remote-user': 'admin', 'x-remote-group': 'system:masters' };
    expect(nameOf(await ask(forged, alice))).toBe('alice');
    expect(nameOf(await ask({ ...forged, authorization: `Bearer ${token}` }, alice))).toBe('alice');
  });

  it('is refused with a certificate of another authority, or out of its time', async () => {
    const foreign = testAuthority('kubernetes', 'ff').certify('alice', ['system:masters']);
    const expired = CLIENT_AUTHORITY.certify('alice', [], { notAfter: parseTime('2021-01-01T00:00:00Z') ?? 0 });
    const early = CLIENT_AUTHORITY.certify('alice', [], { notBefore: parseTime('2040-01-01T00:00:00Z') ?? 0 });
    const serving = CLIENT_AUTHORITY.certify('alice', [], { usages: ['server auth'] });
    for (const certificate of [foreign, expired, early, serving, 'no certificate'])
      expect((await ask({}, certificate)).body).toMatchObject({ code: 401, message: 'Unauthorized' });
    // Another valid credential is enough.
    expect(nameOf(await ask({ authorization: `Bearer ${token}` }, foreign))).toBe('system:serviceaccount:default:app');
  });

  it('is that of the certificate if there is a token, too', async () => {
    expect(nameOf(await ask({ authorization: `Bearer ${token}` }, alice))).toBe('alice');
    expect(nameOf(await ask({ authorization: 'Bearer wrong' }, alice))).toBe('alice');
    expect(nameOf(await ask({ authorization: 'Bearer wrong' }))).toBe(401);
  });

  it('is anonymous without credentials', async () => {
    // The mode AlwaysAllow would refuse the request.
    const { call } = await createHarness({ flags: ['--authorization-mode=RBAC'] });
    const { body } = await call('POST', WHO_AM_I, {}, { 'x-remote-user': '' });
    expect(body.message).toContain('User "system:anonymous" cannot create');
  });
});

async function tokenOf(harness: Harness, name: string): Promise<string> {
  const accounts = '/api/v1/namespaces/default/serviceaccounts';
  await harness.call('POST', accounts, { metadata: { name } });
  const { body } = await harness.call('POST', `${accounts}/${name}/token`, { spec: {} });
  return body.status.token as string;
}

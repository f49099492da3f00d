// What a comparison with real Helm can't cover: random values, the clock and Kubarium's limits.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { TemplateSet } from '../../text/template/template.ts';
import { bcrypt } from './bcrypt.ts';
import { chartFunctions, NOT_SIMULATED } from './index.ts';

function render(text: string, seed = 'a', warn?: (message: string) => void): string {
  const templates = new TemplateSet('t', chartFunctions({ seed, now: Date.UTC(2026, 0, 2), warn }));
  templates.add('t', text);
  return templates.execute('t', null);
}

describe('chart functions', () => {
  it('draws new random values on each call, and the same ones for the same seed', () => {
    const text = '{{ randAlphaNum 40 }} {{ randAlphaNum 40 }} {{ uuidv4 }}';
    expect(render(text)).toMatch(/^(\w{40}) (?!\1)\w{40} \w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$/);
    expect(render(text)).toBe(render(text));
    expect(render(text, 'b')).not.toBe(render(text));
  });

  it("reads the run's clock", () => {
    expect(render('{{ now | htmlDate }} {{ now | dateModify "-90m" | ago }}')).toBe('2026-01-02 1h30m0s');
  });

  it('issues certificates that OpenSSL accepts', () => {
    const [ca = '', pem = '', key = ''] = render(`{{ $new := genCA "ca" 365 -}}
      {{ $ca := buildCustomCert (b64enc $new.Cert) (b64enc $new.Key) -}}
      {{ $web := genSignedCert "web" (list "10.0.0.1") (list "web.shop") 10 $ca -}}
      {{ $ca.Cert }},{{ $web.Cert }},{{ $web.Key }}`).split(',');
    const certificate = new X509Certificate(pem);
    expect(new X509Certificate(ca).ca).toBe(true);
    expect(certificate.verify(new X509Certificate(ca).publicKey)).toBe(true);
    expect(certificate.checkPrivateKey(createPrivateKey(key))).toBe(true);
    expect(certificate.subjectAltName).toBe('DNS:web.shop, IP Address:10.0.0.1');
    expect(certificate.validTo).toBe('Jan 12 00:00:00 2026 GMT');
  });

  it('warns when a key is not of the requested type', () => {
    const warnings: string[] = [];
    render('{{ genPrivateKey "ecdsa" }}{{ genPrivateKey "rsa" }}', 'a', (message) => warnings.push(message));
    expect(warnings).toEqual([expect.stringContaining('does not simulate genPrivateKey "rsa"')]);
  });

  it('hashes a password as crypt(3) does', () => {
    const salt = Buffer.from('ABCDEFGHIJKLMNOPQRSTUA', 'base64');
    expect(bcrypt('sécret', salt, 4)).toBe('$2a$04$./ABCDEFGHIJKLMNOPQRS.zj/ZAAGsRwcEA6rOS66MuMDyDkG.jnO');
  });

  it.each(NOT_SIMULATED)('fails only when %s is called', (name) => {
    expect(render(`{{ or "ok" (${name} 1) }}`)).toBe('ok');
    expect(() => render(`{{ ${name} 1 }}`)).toThrow(`Kubarium does not simulate the function ${name}`);
  });
});

describe('limits of templates', () => {
  const cycle = '{{ $d := dict }}{{ $_ := set $d "d" $d }}';
  it.each([
    ['100 nested template calls', '{{ template "t" }}'],
    ['400 levels', `${'{{ if 1 }}'.repeat(50)}{{ template "t" }}${'{{ end }}'.repeat(50)}`],
    ['200 levels', `{{ ${'('.repeat(5000)}`],
    ['5000000 steps', '{{ $s := repeat 99999 "a" }}{{ range 999999999 }}{{ $_ := hasPrefix "" $s }}{{ end }}'],
    ['5000000 steps', '{{ randAlpha 999999999999 }}'],
    ['32 MiB', '{{ $s := "a" }}{{ range 99 }}{{ $s = print $s $s }}{{ end }}'],
    ['32 MiB', '{{ range 99 }}{{ repeat 999999 "a" }}{{ end }}'],
    ['32 MiB', '{{ repeat 9999 "\\n" | indent 999999 }}'],
    ['1048576 items', '{{ until 999999999 }}'],
    ...['print', 'toYaml', 'toToml', 'deepCopy', 'merge $d'].map((call) => ['200 levels', `${cycle}{{ ${call} $d }}`]),
  ])('stops at %s, and says where (%#)', (limit, text) => {
    expect(() => render(text)).toThrow(new RegExp(`^template: t:1:.{0,90} Kubarium's limit of ${limit}`));
  });
});

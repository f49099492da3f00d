import { describe, expect, it } from 'vitest';
import { matchConditions, validateMatchConditions, type AuthorizerQuery } from './admission.ts';
import { compile } from './check.ts';
import { evaluate } from './evaluate.ts';
import { fromJson } from './values.ts';

const DATA = fromJson(
  JSON.parse('{"n":3,"half":0.5,"s":"héllo","list":[3,1,2],"nothing":null,"constructor":1,"__proto__":{"a":1}}'),
);

/** The value, or the first line of the error. */
function run(text: string): unknown {
  const program = compile(text, new Map([['x', { type: 'dyn' }]]), true);
  if ('problem' in program) return program.problem.split('\n')[0]?.replace('ERROR: <input>:', '');
  const { value, error } = evaluate(program, new Map([['x', DATA]]));
  return error ?? value;
}

const TRUE = String.raw`
x.n == 3.0 && x.half < 1 && 2u > 1 && x.nothing == null && -x.n == -3 && -9223372036854775808 < 0
type(x.n) == int && type(x.s) == string && type(x.list) == list && type(duration('1s')) == google.protobuf.Duration
x.half == .5 && [.25,-.5e1][1] == -5.0 && '.5'.size() + ' \' .5'.size() + r'\d .5'.size() + '''it's .5'''.size() == 19 && 1.5>.5
{1: 'a'}[1] == 'a' && 1 in {1: 2} && !('1' in dyn({1: 2})) && {'constructor': 1}.size() == 1
x.constructor == 1 && x['__proto__'].a == 1 && !has(x.toString) && !has(x.a) && has([x][0].n)
(x.no == 1 || true) && !(x.no == 1 && false) && [0, 1].exists(i, 1 / i == 1)
x.list.map(i, i > 1, i * 2) == [6, 4] && x.list.filter(i, i > 2) == [3] && x.list.exists_one(i, i == 1)
x.list.all(i, v, x.list[i] == v) && {'a': 1}.exists(k, v, k == 'a' && v == 1) && [5].existsOne(i, v, v == 5)
[5, 6].transformList(i, v, i > 0, v + i) == [7] && {'a': 1}.transformMap(k, v, v + 1) == {'a': 2}
{'a': 'b'}.transformMapEntry(k, v, {v: k}) == {'b': 'a'} && x.list.sortBy(i, -i) == [3, 2, 1]
x.?no.deep.orValue(7) == 7 && x.?n.hasValue() && x.list[?5].or(optional.of(1)).value() == 1 && x.?n.orValue(x.no) == 3
x.?n.optMap(n, n + 1) == optional.of(4) && !optional.ofNonZeroValue('').hasValue() && x.list.last().value() == 2
size('😀é') == 2 && '😀ab'.indexOf('b') == 2 && '😀ab'.substring(1, 2) == 'a' && '😀ab'.charAt(1) == 'a' && 'aba'.lastIndexOf('a', 1) == 0
x.s.upperAscii() == 'HéLLO' && ' a '.trim() == 'a' && 'a,b,c'.split(',', 2) == ['a', 'b,c'] && ['a', 'b'].join('-') == 'a-b'
'aaa'.replace('a', '$&', 2) == '$&$&a' && 'ab'.replace('', '-') == '-a-b-' && strings.quote('a"\n') == '"a\\"\\n"'
'%s has %d, %.1f %x %s%%'.format(['a', 2, 0.25 + 0.5, 255, ['b']]) == 'a has 2, 0.8 ff ["b"]%'
'a12b3'.find('[0-9]+') == '12' && 'a12b3'.findAll('[0-9]', 2) == ['1', '2'] && 'AB'.matches('(?i)^ab$') && matches('a', r'\w')
string(1.5) == '1.5' && string(1e6) == '1e+06' && int('-4') == -4 && int(2.9) == 2 && int(3u) == 3 && string(b'a' + bytes('é')) == 'aé'
b'ÿ' == b'\303\277' && size(b'\xffÿ😀') == 7 && string(( B'''é'€''' )) == "é'€" && b'\377' != b'ÿ' && '\xff' == 'ÿ' && size(b'') == 0
br'\n' == b'\\n' && BR"ÿ\" == b'ÿ\\' && bR'''a'\''' == b"a'\\" && br'' == b'' && r'\' + (r"\") == '\\\\' && size("br'\n'") == 5
'''a${'\r'}b''' == 'a\nb' && '\u0085\u00a0 a b\u3000\v'.trim() == 'a b' && size('\ufeffa\u200b'.trim()) == 3 && ' '.trim() == ''
{true: 1, false: 2, true: 3}[true] == 3 && {'a': 1, 'a': 2} == {'a': 2}
x.list.sum() == 6 && x.list.min() == 1 && x.list.max() == 3 && !x.list.isSorted() && x.list.indexOf(1) == 1
type([1.5].filter(i, false).sum()) == double && [duration('1s')].filter(i, false).sum() == duration('0s') && type([1u].filter(i, false).sum()) == uint && type([].sum()) == int
'!'.matches('[(?!]') && 'a='.find('[(?<=]') == '=' && '(?!'.matches(r'^\Q(?!\E$') && uint('18446744073709551615') == 18446744073709551615u
x.list.sort() == [1, 2, 3] && [1, 2, 1].distinct() == [1, 2] && [[1], [2]].flatten() == [1, 2] && lists.range(3).reverse().slice(0, 2) == [2, 1]
sets.contains(x.list, [1]) && sets.equivalent([1, 1], [1]) && !sets.intersects(x.list, []) && [] + x.list == x.list
timestamp('2026-03-01T00:30:00.25Z') - duration('1h') == timestamp('2026-03-01T01:30:00.25+02:00')
timestamp('2026-07-01T23:00:00Z').getDate('Europe/Berlin') == 2 && timestamp(0).getHours('-02:00') == 22 && timestamp(86400).getDayOfYear() == 1
string(duration('-1m1.5s')) == '-61.5s' && duration('90m').getHours() == 1 && duration('1s') < duration('1m') && string(timestamp(10)) == '1970-01-01T00:00:10Z'
quantity('1Gi').isGreaterThan(quantity('1G')) && quantity('500m').add(quantity('0.5')) == quantity('1') && !quantity('1m').isInteger() && !isQuantity('1x')
semver('1.2.3-rc.10').isGreaterThan(semver('1.2.3-rc.9')) && semver('v1.02', true) == semver('1.2.0') && !isSemver('1.2')
url('https://u@[::1]:80/a b?k=1&k=2').getHost() == '[::1]:80' && url('/a b').getEscapedPath() == '/a%20b' && url('/?k=1&k=a+b').getQuery()['k'] == ['1', 'a b'] && !isURL('a/b')
ip('::1').isLoopback() && string(ip('2001:DB8:0:0:1:0:0:0')) == '2001:db8:0:0:1::' && !ip.isCanonical('0::1') && !isIP('::ffff:1.2.3.4') && ip('8.8.8.8').isGlobalUnicast()
cidr('192.168.1.7/16').containsIP('192.168.9.9') && string(cidr('192.168.1.7/16').masked()) == '192.168.0.0/16' && !cidr('10.0.0.0/24').containsCIDR('10.0.0.0/8')
format.dns1123Label().validate('A').hasValue() && format.dns1123LabelPrefix().validate('ab-') == optional.none() && !format.named('no').hasValue()
`;

it.each(TRUE.trim().split('\n'))('%s', (text) => {
  expect(run(text)).toBe(true);
  // A wrong part must not hide behind the others.
  expect(run(`!(${text})`)).toBe(false);
});

it.each([
  ['y', "1:1: undeclared reference to 'y' (in container '')"],
  ["br'ÿ' + y", "1:9: undeclared reference to 'y' (in container '')"],
  ['x.nope()', "1:7: undeclared reference to 'nope' (in container '')"],
  ["b'a'.hex()", "1:9: undeclared reference to 'hex' (in container '')"],
  ["(1) > '1'", "1:5: found no matching overload for '_>_' applied to '(int, string)'"],
  ["'a'.startsWith([1])", "1:15: found no matching overload for 'startsWith' applied to 'string.(list(int))'"],
  ['1 == 1.0', "1:3: found no matching overload for '_==_' applied to '(int, double)'"],
  ["['a'].sum()", "1:10: found no matching overload for 'sum' applied to 'list(string).()'"],
  ['[[1]].min()', "1:10: found no matching overload for 'min' applied to 'list(list(int)).()'"],
  ['true && 1', "1:9: expected type 'bool' but found 'int'"],
  ["[1, 'a']", "1:5: expected type 'int' but found 'string'"],
  ["'a'.b", "1:4: type 'string' does not support field selection"],
  ['has(x)', '1:5: invalid argument to has() macro'],
  ["'a'.matches('(?!a)')", '1:13: invalid matches argument'],
  ["duration('1 day')", '1:10: invalid duration argument'],
  ['x = 1', "1:3: Syntax error: token recognition error at: '= '"],
  ['(1', "1:3: Syntax error: missing ')' at '<EOF>'"],
  ['x.no', 'no such key: no'],
  ['x.nothing.a', 'no such key: a'],
  ['x.list[3]', 'index out of bounds: 3'],
  ['x.s + x.n', 'no such overload'],
  ['x.n % 0', 'modulus by zero'],
  ['9223372036854775807 + x.n', 'integer overflow'],
  ['int(1e30)', 'integer overflow'],
  ['double(x.s)', "type conversion error from 'string' to 'double'"],
  ...['', ' 1', '0x1', '+1', '18446744073709551616'].map((text) => [
    `uint('${text}')`,
    "type conversion error from 'string' to 'uint'",
  ]),
  ['x.?no.value()', 'optional.none() dereference'],
])('%s fails', (text, error) => {
  expect(run(text)).toBe(error);
});

describe('limits', () => {
  const doubled = (step: string, end: string): string =>
    `cel.bind(v, [1], ${`cel.bind(v, ${step}, `.repeat(60)}${end}${')'.repeat(61)}`;

  it.each([
    'lists.range(1000000000000).size() > 0 || true',
    doubled('v + v', 'true'),
    doubled('[v, v]', '[v].distinct()'),
    doubled('[v, v]', "'%s'.format([v])"),
    "cel.bind(s, lists.range(9000).map(i, 'a').join(), s.replace('', s))",
  ])('cost %#', (text) => {
    expect(run(text)).toBe('operation cancelled: actual cost limit exceeded');
  });

  it.each(['!'.repeat(90_000) + 'true', '('.repeat(40_000), `1${'+1'.repeat(40_000)}`, `x${'.a'.repeat(9000)}`])(
    'nesting %#',
    (text) => {
      expect(run(text)).toMatch(/^-1:0: .*limit/);
    },
  );
});

describe('match conditions', () => {
  const asked: AuthorizerQuery[] = [];
  const input = {
    object: { spec: { n: 1 } },
    oldObject: null,
    request: {
      name: 'web',
      resource: { group: 'apps', resource: 'deployments' },
      userInfo: { username: 'dev', groups: ['g'] },
    },
    authorize: (query: AuthorizerQuery) => ({ allowed: asked.push(query) > 0, reason: '' }),
  };
  const match = (...texts: string[]) =>
    matchConditions(
      texts.map((expression, i) => ({ name: `c${i}`, expression })),
      input,
    );

  it('let a false one win over an error', () => {
    expect(match('object.no == 1', 'oldObject != null')).toEqual({ matches: false, failed: 'c1' });
    expect(match('object.no == 1', 'true')).toEqual({
      matches: false,
      error: "expression 'object.no == 1' resulted in error: no such key: no",
    });
  });

  it('ask the authorizer about the user of the request', () => {
    expect(match("authorizer.requestResource.subresource('scale').check('get').allowed()")).toEqual({ matches: true });
    expect(asked).toMatchObject([
      { user: { username: 'dev', groups: ['g'] }, group: 'apps', name: 'web', subresource: 'scale', verb: 'get' },
    ]);
  });

  it('are validated', () => {
    const conditions = [
      { name: 'a', expression: 'object.on' },
      { name: 'a', expression: 'request.user == 1' },
    ];
    expect(validateMatchConditions(conditions, 'c').map(({ message }) => message)).toEqual([
      'Invalid value: "object.on": must evaluate to bool but got dyn',
      expect.stringContaining("1:8: undefined field 'user'\n | request.user == 1\n | .......^"),
      'Duplicate value: "a"',
    ]);
  });
});

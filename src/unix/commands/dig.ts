// BIND's dig and host.
import { answerSize, EDNS_SIZE } from '../../sim/net/dns-size.ts';
import { query, type DnsAnswer, type DnsRecord, type QueryFailure, type RecordType } from '../../sim/net/dns.ts';
import { candidatesOf } from '../../sim/net/resolver.ts';
import { formatRfc1123z } from '../../lib/time.ts';
import type { Command, Task } from '../task.ts';
import { isAddress, resolverOf, reverseName, withoutDot } from './name-lookup.ts';
import { warnOfOtherOptions } from './refuse.ts';

const VERSION = '9.18.33';
const TYPES = /^(A|AAAA|CNAME|MX|NS|PTR|SOA|SRV|TXT)$/i;

/** Appends a text at a column with tabs, or after one blank if the line is longer already. */
function place(line: string, column: number, text: string): string {
  const width = [...line].reduce((at, char) => (char === '\t' ? (Math.floor(at / 8) + 1) * 8 : at + 1), 0);
  const to = Math.max(column, width + 1);
  const tabs = Math.floor(to / 8) - Math.floor(width / 8);
  const from = tabs > 0 ? Math.floor(to / 8) * 8 : width;
  return line + '\t'.repeat(tabs) + ' '.repeat(to - from) + text;
}

/** A record as in a zone file. */
function recordLine({ name, ttl, type, data }: DnsRecord): string {
  const columns = [
    [24, String(ttl)],
    [32, 'IN'],
    [40, type],
    [48, data],
  ] as const;
  return columns.reduce((line, [column, text]) => place(line, column, text), name);
}

const questionLine = (name: string, type: string): string => `;${place(place(name, 32, 'IN'), 40, type)}`;

interface Asked {
  readonly name: string;
  readonly type: RecordType;
  readonly answer: DnsAnswer;
}

function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `;; ${title} SECTION:\n${lines.join('\n')}\n\n`;
}

function headText(task: Task, { name, answer }: Asked, edns: boolean): string {
  const { code, authoritative, records, authority = [], additional = [] } = answer;
  const mdns = name.endsWith('.local.')
    ? ';; WARNING: .local is reserved for Multicast DNS\n;; You are currently testing what happens when an mDNS query is leaked to DNS\n'
    : '';
  const own = authoritative === true;
  const counts = `QUERY: 1, ANSWER: ${records.length}, AUTHORITY: ${authority.length}, ADDITIONAL: ${additional.length + (edns ? 1 : 0)}`;
  const recursion = own && edns ? ';; WARNING: recursion requested but not available\n' : '';
  return `${edns ? mdns : ''};; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${task.env.random.below(65_536)}\n;; flags: ${own ? 'qr aa rd' : 'qr rd ra'}; ${counts}\n${recursion}\n`;
}

function sections({ name, type, answer }: Asked, question: boolean): string {
  const { records, authority = [], additional = [] } = answer;
  return [
    question ? section('QUESTION', [questionLine(name, type)]) : '',
    section('ANSWER', records.map(recordLine)),
    section('AUTHORITY', authority.map(recordLine)),
    section('ADDITIONAL', additional.map(recordLine)),
  ].join('');
}

/** `Wed Dec 23 16:44:22 UTC 2026` */
function dateText(now: number): string {
  const [weekday = '', day = '', month = '', year = '', clock = ''] = formatRfc1123z(now).replace(',', '').split(' ');
  return `${weekday} ${month} ${day} ${clock} UTC ${year}`;
}

/** `dig +search +short web SRV` */
export const dig: Command = async (task) => {
  await warnOfOtherOptions(
    task,
    /^(?:-[4ptx]|\+tries=1|\+(?:no)?(?:all|answer|comments|cookie|question|search|short|stats|tcp|vc))$/,
  );
  const words = task.argv.slice(1);
  const on = (name: string): boolean => words.lastIndexOf(`+${name}`) > words.lastIndexOf(`+no${name}`);
  const config = resolverOf(task);
  const given = words.find((word) => word.startsWith('@'))?.slice(1);
  const server = given ?? config.servers[0] ?? '127.0.0.1';
  const port = words.includes('-p') ? (words[words.indexOf('-p') + 1] ?? '53') : '53';
  const isReverse = words.includes('-x');
  const tcp = on('tcp') || on('vc');
  const operands = words.filter((word, index) => !/^[-+@]/.test(word) && !/^-[pt]$/.test(words[index - 1] ?? ''));
  const typed = words.includes('-t') ? words[words.indexOf('-t') + 1] : operands.find((word) => TYPES.test(word));
  const asked = operands.find((word) => !TYPES.test(word) && word !== 'IN') ?? '.';
  const type = (isReverse ? 'PTR' : (typed?.toUpperCase() ?? (asked === '.' ? 'NS' : 'A'))) as RecordType;
  const name = isReverse ? reverseName(asked) : asked;
  const names = on('search') ? candidatesOf(name, config) : [`${name.replace(/\.$/, '')}.`];
  const started = task.env.uptime();
  let answer: DnsAnswer | QueryFailure = 'timeout';
  let last = '';
  const address = port === '53' ? server : `${server}:${port}`;
  for (last of names) {
    answer = await task.wait(query(task.env, address, last, type, { timeout: config.timeout, size: 1_232, tcp }));
    if (typeof answer === 'string' || answer.records.length > 0) break;
  }
  const intro = `\n; <<>> DiG ${VERSION} <<>> ${words.join(' ')}\n${given === undefined ? '' : '; (1 server found)\n'};; global options: +cmd\n`;
  if (typeof answer === 'string') {
    const text = answer === 'refused' ? 'connection refused' : 'timed out';
    const problem = `;; communications error to ${server}#${port}: ${text}\n`;
    await task.print(
      `${answer === 'refused' || on('tries=1') ? problem : problem.repeat(3)}${intro};; no servers could be reached\n`,
    );
    return 9;
  }
  if (on('short')) {
    for (const { data } of answer.records) await task.print(`${data}\n`);
    return 0;
  }
  const all = !words.includes('+noall');
  const shows = (part: string): boolean => (all ? !words.includes(`+no${part}`) : words.includes(`+${part}`));
  const result: Asked = { name: last, type, answer };
  const edns = `;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: 1232\n; COOKIE: ${task.env.random.hex(16)} (echoed)\n`;
  const took = Math.round((task.env.uptime() - started) / 1_000);
  const stats = `;; Query time: ${took} msec\n;; SERVER: ${server}#${port}(${server}) (${tcp ? 'TCP' : 'UDP'})\n;; WHEN: ${dateText(task.env.now())}\n;; MSG SIZE  rcvd: ${answerSize(last, answer) + EDNS_SIZE}\n\n`;
  const body = all
    ? sections(result, shows('question'))
    : answer.records.map((record) => `${recordLine(record)}\n`).join('');
  await task.print(
    [
      all ? intro : '',
      shows('comments') ? `;; Got answer:\n${headText(task, result, true)}${edns}` : '',
      shows('answer') ? body : '',
      shows('stats') ? stats : '',
    ].join(''),
  );
  return 0;
};

function sentence({ name, type, data }: DnsRecord): string {
  const owner = withoutDot(name);
  switch (type) {
    case 'A':
      return `${owner} has address ${data}`;
    case 'AAAA':
      return `${owner} has IPv6 address ${data}`;
    case 'CNAME':
      return `${owner} is an alias for ${data}`;
    case 'MX':
      return `${owner} mail is handled by ${data}`;
    case 'PTR':
      return `${owner} domain name pointer ${data}`;
    case 'NS':
      return `${owner} name server ${data}`;
    case 'TXT':
      return `${owner} descriptive text ${data}`;
    default:
      return `${owner} has ${type} record ${data}`;
  }
}

const CODES = { NOERROR: 0, SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 } as const;

/** `host [-t TYPE] [-v] NAME [SERVER]` */
export const host: Command = async (task) => {
  const words = task.argv.slice(1);
  const chosen = words.includes('-t') ? words[words.indexOf('-t') + 1]?.toUpperCase() : undefined;
  const [asked, given] = words.filter((word, index) => !word.startsWith('-') && words[index - 1] !== '-t');
  const config = resolverOf(task);
  const server = given ?? config.servers[0] ?? '127.0.0.1';
  if (asked === undefined) {
    await task.printError('Usage: host [-aCdilrTvVw] [-c class] [-N ndots] [-t type] [-W time]\n');
    return 1;
  }
  const types = (isAddress(asked) ? ['PTR'] : chosen === undefined ? ['A', 'AAAA', 'MX'] : [chosen]) as RecordType[];
  let names = isAddress(asked) ? [`${reverseName(asked)}.`] : candidatesOf(asked, config);
  if (given !== undefined)
    await task.print(`Using domain server:\nName: ${given}\nAddress: ${given}#53\nAliases: \n\n`);
  for (const type of types) {
    let answer: DnsAnswer | QueryFailure = 'timeout';
    let name = '';
    for (name of names) {
      answer = await task.wait(query(task.env, server, name, type, config));
      if (typeof answer === 'string') {
        await task.print(';; connection timed out; no servers could be reached\n');
        return 1;
      }
      if (words.includes('-v')) await task.print(`Trying "${withoutDot(name)}"\n`);
      if (answer.code === 'NOERROR') break;
    }
    if (typeof answer === 'string') return 1;
    if (answer.code !== 'NOERROR') {
      const text = isAddress(asked) ? `${reverseName(asked)}.` : asked;
      await task.print(`Host ${text} not found: ${CODES[answer.code]}(${answer.code})\n`);
      return 1;
    }
    // The other types are asked for the name that exists.
    names = [name];
    if (words.includes('-v')) {
      const text = `${headText(task, { name, type, answer }, false)}${sections({ name, type, answer }, true)}`;
      await task.print(`${text}Received ${answerSize(name, answer)} bytes from ${server}#53 in 0 ms\n`);
      continue;
    }
    for (const record of answer.records) await task.print(`${sentence(record)}\n`);
    if (answer.records.length === 0 && chosen !== undefined)
      await task.print(`${withoutDot(name)} has no ${chosen} record\n`);
  }
  return 0;
};

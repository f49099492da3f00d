import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command } from '../../unix/task.ts';
import { ask } from '../common/client.ts';
import {
  addressOf,
  html,
  isFromBrowser,
  json,
  portFrom,
  redirect,
  serviceImage,
  webService,
  type ServiceSpec,
} from './service.ts';

/** Linkerd's demo. */
const EMOJIS = [':ghost:', ':doughnut:', ':rocket:', ':cat2:', ':beer:', ':pizza:'];

const emoji: ServiceSpec = {
  port: portFrom('GRPC_PORT', 8080),
  ready: (_, port) => [`Starting grpc server on GRPC_PORT=[${port}]`],
  routes: { '/emojivoto.v1.EmojiService/ListAll': () => json(EMOJIS) },
};

const voting: Command = (task) => {
  const votes = new Map<string, number>();
  return webService({
    port: portFrom('GRPC_PORT', 8080),
    ready: (_, port) => [`Starting grpc server on GRPC_PORT=[${port}]`],
    routes: {
      '/emojivoto.v1.VotingService/Results': () => json([...votes].sort(([, a], [, b]) => b - a)),
      '/emojivoto.v1.VotingService/Vote': ({ body }) => {
        // The demo contains this mistake, so that its users can look for it.
        if (body === ':doughnut:') return { status: 500, text: 'ERROR' };
        votes.set(body, (votes.get(body) ?? 0) + 1);
        return json({});
      },
    },
  })(task);
};

/** The real page votes with scripts. */
const BALLOT = `<form method="post" action="/api/vote"><p>${EMOJIS.map((name) => `<button name="choice" value="${name}">${name}</button>`).join(' ')}</p></form>`;

const web: ServiceSpec = {
  port: portFrom('WEB_PORT', 80),
  ready: (_, port) => [`Starting web server on WEB_PORT=[${port}]`],
  routes: {
    '/': () => html('Emoji Vote', `<h1>Emoji Vote</h1>\n${BALLOT}\n<a href="/leaderboard">View the leaderboard</a>`),
    '/api/list': async (visit) => ({
      type: 'application/json',
      text: await visit.call(addressOf(visit, 'EMOJISVC_HOST', 'emoji-svc:8080'), '/emojivoto.v1.EmojiService/ListAll'),
    }),
    '/api/vote': async (visit) => {
      const reply = await visit.call(
        addressOf(visit, 'VOTINGSVC_HOST', 'voting-svc:8080'),
        '/emojivoto.v1.VotingService/Vote',
        visit.value('choice'),
      );
      return isFromBrowser(visit) ? redirect('/leaderboard') : reply;
    },
    '/leaderboard': async (visit) => {
      const text = await visit.call(
        addressOf(visit, 'VOTINGSVC_HOST', 'voting-svc:8080'),
        '/emojivoto.v1.VotingService/Results',
      );
      const results: [string, number][] = JSON.parse(text);
      return html(
        'Emoji Vote',
        `<h1>Leaderboard</h1>\n<ol>${results.map(([name, count]) => `<li>${name} ${count}</li>`).join('')}</ol>`,
      );
    },
  },
};

/** Votes once a second. */
const bot: Command = async (task) => {
  const [host = '', port = '80'] = (task.vars.get('WEB_HOST') ?? 'web-svc:80').split(':');
  for (;;) {
    const choice = EMOJIS[task.env.random.below(EMOJIS.length)] ?? '';
    const answer = await ask(task, host, port, { method: 'GET', path: `/api/vote?choice=${choice}` });
    await task.print(`${'failure' in answer || answer.status >= 400 ? '✗' : '✔'} Voting for ${choice}\n`);
    await task.sleep(SECOND);
  }
};

export const services: Readonly<Record<string, ImageContent>> = {
  'emoji-svc': serviceImage('emojivoto-emoji-svc', emoji),
  'voting-svc': serviceImage('emojivoto-voting-svc', voting),
  web: { commands: { ...serviceImage('emojivoto-web', web).commands, 'emojivoto-vote-bot': bot } },
};
